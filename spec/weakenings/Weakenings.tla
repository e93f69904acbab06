----------------------------- MODULE Weakenings -----------------------------
(***************************************************************************)
(* Raft with mistakes on purpose. Each operator replaces one of Raft.tla   *)
(* and breaks its rule. For each weakening, weakenings.json has the        *)
(* replaced operators, the story, the source, the first violated property, *)
(* and the smallest model that violates it.                                *)
(*                                                                         *)
(* `npx raft-lab spec NAME` checks one weakening in its own model, and     *)
(* `npx raft-lab spec NAME --model MODEL` in any other model.              *)
(***************************************************************************)
EXTENDS MCRaft

-----------------------------------------------------------------------------
(* Terms and votes                                                         *)

ForgetsItsVote(i) ==
    [currentTerm |-> currentTerm[i], votedFor |-> Nil, log |-> log[i], snapshot |-> snapshot[i]]

ForgetsItsTerm(i) ==
    [currentTerm |-> 0, votedFor |-> Nil, log |-> log[i], snapshot |-> snapshot[i]]

VotesTwice(s, m) == TRUE

VotesBlindly(s, m) == TRUE

VotesByTerm(s, m) == m.lastLogTerm >= LastTerm(s)

CountsOldVotes(s, m) == s.role = Candidate /\ m.voteGranted

CountsRefusedVotes(s, m) == s.role = Candidate /\ m.term = s.currentTerm

HalfIsEnough(supporters, servers) ==
    2 * Cardinality(supporters \cap servers) >= Cardinality(servers)

KeepsItsVoteFree(i) == Nil

LeadsOn(s, m) == IF m.term > s.currentTerm THEN EnterTerm(s, m.term) ELSE s

GoesBackInTime(s, m) ==
    IF m.term # s.currentTerm THEN BecomeFollower(EnterTerm(s, m.term)) ELSE s

VotesByLength(s, m) == m.lastLogIndex >= LastIndex(s)

KeepsTheVoteOfLastTerm(s, term) == [s EXCEPT !.currentTerm = term]

-----------------------------------------------------------------------------
(* Replication and commit                                                  *)

ForgetsItsLog(i) ==
    [currentTerm |-> currentTerm[i], votedFor |-> votedFor[i], log |-> <<>>,
     snapshot |-> snapshot[i]]

ObeysOldLeaders(s, m) == FALSE

TruncatesAlways(s, m) == ReplaceAfter(s, m.prevLogIndex, m.entries)

StoresInReverse(s, m) ==
    LET present == Present(s, m)
        missing == [n \in 1..(Len(m.entries) - present) |-> m.entries[Len(m.entries) + 1 - n]]
    IN  IF missing = <<>> THEN s.log ELSE ReplaceAfter(s, m.prevLogIndex + present, missing)

NeverTruncates(s, m) ==
    s.log \o SubSeq(m.entries, Present(s, m) + 1, Len(m.entries))

KeepsConflicts(s, m) == Min({Len(m.entries), LastIndex(s) - m.prevLogIndex})

ChecksLengthOnly(s, m) == m.prevLogIndex <= LastIndex(s)

CommitsWhatItWasTold(s, m) == Min({m.leaderCommit, LastIndex(s)})

CandidateTakesRequests(s) == s.role # Follower

\* A leader may send an empty heartbeat, even if there are entries to send.
EmptyOnesToo(i, s) ==
    LET full     == MCReplications(i, s)
        requests == {m \in UNION full : m.type = "AppendEntriesRequest"}
    IN  full \cup {{[m EXCEPT !.entries = <<>>]} : m \in requests}

NeverLearns(s, m) == 0

CommitsAfterARefusal(s, m) == CommitTo(s, Min({m.leaderCommit, LastIndex(s)}))

LogsAnotherCommand(term, v) ==
    [term |-> term, payload |-> [kind |-> "command", command |-> CHOOSE w \in Value : w # v]]

NeverGoesBack(s, j) == {s.nextIndex[j]}

AcknowledgesItsWholeLog(s, m) == LastIndex(s)

AcknowledgesNothing(s, m) == 0

CommitsOldTerms(s, index) == TRUE

CountsWhatWasSent(i, s, index) == {j \in Server : j = i \/ s.nextIndex[j] >= index}

CountsTheLogOfNow(s, m) ==
    [s EXCEPT !.matchIndex[m.from] = LastIndex(s), !.nextIndex[m.from] = LastIndex(s) + 1]

CountsOneTooMany(i, s, index) == {j \in Server : j = i \/ s.matchIndex[j] + 1 >= index}

TrustsNextIndex(i) ==
    [j \in Server |-> IF j = i THEN 0 ELSE Len(log[i]) + snapshot[i].lastIncludedIndex]

StepsDownWithIndexes(s) == [s EXCEPT !.role = Follower, !.votesGranted = {}]

KeepsMatchIndex(i) == matchIndex[i]

CountsOldAnswers(s, m) == s.role = Leader

MatchIndexGoesBack(s, m) == m.matchIndex

DropsUncommitted(i, s, firstEntries) ==
    [s EXCEPT !.role = Leader, !.votesGranted = {},
              !.nextIndex = [j \in Server |-> s.commitIndex + 1],
              !.matchIndex = NoIndexes,
              !.log = SubSeq(s.log, 1, s.commitIndex - BaseIndex(s))]

-----------------------------------------------------------------------------
(* Snapshots                                                               *)

ForgetsItsSnapshot(i) ==
    [currentTerm |-> currentTerm[i], votedFor |-> votedFor[i], log |-> log[i],
     snapshot |-> NoSnapshot(i)]

CompactsUncommitted(s, index) == BaseIndex(s) < index /\ index <= LastIndex(s)

DataOfTheWholeLog(s, index) == SubSeq(s.snapshot.data \o s.log, 1, index)

SnapshotDropsTheRest(s, index) == <<>>

SnapshotOfThisTerm(s, index) == s.currentTerm + 1

SnapshotOfTheFirstServers(s, index) == InitialServers

SnapshotOfTheNewestServers(s, index) == Configuration(s)

InstallDropsTheRest(s, m) == FALSE

InstallKeepsConflicts(s, m) == TRUE

SwallowedEntriesAreNew(s, index, term) ==
    \/ index = 0
    \/ BaseIndex(s) <= index /\ index <= LastIndex(s) /\ TermAt(s, index) = term

\* Below the server's own snapshot, InstalledSnapshot has no value.
InstallsOldSnapshots(s, m) == m.snapshot.lastIncludedIndex >= BaseIndex(s)

CountsItsWholeLogAsInstalled(s, m) == LastIndex(s)

NeverInstalls(s, m) == FALSE

CompactsWithoutServers(s, index) == TRUE

\* The voter's log is empty after its snapshot, and it takes 0 for its last term.
ForgetsTheTermOfItsSnapshot(s, m) ==
    LET lastTerm == IF s.log = <<>> THEN 0 ELSE LastTerm(s)
    IN  \/ m.lastLogTerm > lastTerm
        \/ m.lastLogTerm = lastTerm /\ m.lastLogIndex >= LastIndex(s)

\* The voter compares the candidate's index with the length of its own log after the snapshot.
ForgetsTheLengthOfItsSnapshot(s, m) ==
    \/ m.lastLogTerm > LastTerm(s)
    \/ m.lastLogTerm = LastTerm(s) /\ m.lastLogIndex >= Len(s.log)

InstallsOnlyLongerSnapshots(s, m) == m.snapshot.lastIncludedIndex > LastIndex(s)

\* The second snapshot cuts the log as if there were no first one.
CutsAsIfItWereTheFirst(s, index) == SubSeq(s.log, index + 1, Len(s.log))

ForgetsThatItInstalled(s, m) == 0

-----------------------------------------------------------------------------
(* Membership                                                              *)

ChangesManyServers(old, new) == old # new

TrustsNewServers(s, added) ==
    [s EXCEPT !.nextIndex  = [j \in Server |-> IF j \in added THEN LastIndex(s) + 1 ELSE @[j]],
              !.matchIndex = [j \in Server |-> IF j \in added THEN LastIndex(s) ELSE @[j]]]

ChangesWhileChanging(s) == TRUE

ChangesBeforeItsTerm(s) == TRUE

CountsStrangers(supporters, servers) == 2 * Cardinality(supporters) > Cardinality(servers)

\* A leader may also send to servers outside its configuration.
StrangersToo(i, s) ==
    IF s # State(i) THEN {{}}
    ELSE {{Request(i, s, j)} : j \in {k \in Server \ {i} :
            Cardinality(InFlightTo(i, k)) < InFlight /\ TellsNews(s, k)}}

UsesTheCommittedServers(s) == ConfigurationAt(s, s.commitIndex)

UsesTheFirstServers(s) == InitialServers

ForgetsThatItWasAdded(i, s) == i \in Configuration(s) \/ i \in ConfigurationAt(s, s.commitIndex)
=============================================================================
