------------------------------- MODULE MCDisk -------------------------------
(***************************************************************************)
(* Two servers with slow disks elect a leader, which gets two commands.    *)
(* A crash can come between any two steps. The model uses the budgets of   *)
(* MCRaft.tla, and a write is free.                                        *)
(***************************************************************************)
EXTENDS MCRaft, RaftDisk

allVars == <<mcVars, diskVars>>

\* A crash can take back a term, but none that has had a leader. It could get a second one.
TermsOfLeadersNeverFall == [][\A i \in Leaders : currentTerm'[i] >= currentTerm[i]]_allVars

\* The properties that a crash of all servers must preserve. So the early step fails, not the crash.
OnDisk == INSTANCE RaftProperties WITH
    currentTerm <- [i \in Server |-> stored[i].currentTerm], votedFor <- [i \in Server |-> stored[i].votedFor],
    log         <- [i \in Server |-> stored[i].log],         snapshot <- [i \in Server |-> stored[i].snapshot]

TermsAreStored == OnDisk!MessagesKnowTheirTerm /\ \A i \in Leaders : stored[i].currentTerm = currentTerm[i]
VotesAreStored == OnDisk!VotesAreKept

\* Each majority of the last committed configuration includes a disk with each committed entry.
\* CommittedIsOnQuorum demands too much: a crash can lose the configuration that committed an entry.
CommitsAreStored ==
    LET last == CommittedConfiguration(Len(committed))
    IN  \A n \in 1..Len(committed) : ~IsMajority({j \in last : ~OnDisk!Holds(j, n, committed[n])}, last)

\* As AnswersAreTrue, for the disk of the follower and the memory of the leader.
AnswersAreStored ==
    \A m \in MessagesOf("AppendEntriesResponse") \cup MessagesOf("InstallSnapshotResponse") :
        role[m.to] = Leader /\ currentTerm[m.to] = m.term /\ stored[m.from].currentTerm <= m.term =>
            \A n \in 1..m.matchIndex : OnDisk!Holds(m.from, n, EntryOf(m.to, n))

\* The model lists the actions again, with their budgets. DiskNext must have them, too.
StepsAreDisk == [][DiskNext]_<<vars, diskVars>>

DiskClaim(witness) ==
    CASE witness = "NothingIsCommitted"    -> NothingIsCommitted
      [] witness = "NoChangeIsCommitted"   -> NoChangeIsCommitted
      [] witness = "NoSnapshotIsInstalled" -> NoSnapshotIsInstalled
      [] witness = "NoEntryIsReplaced"     -> NoEntryIsReplaced
      [] witness = "NoWriteHasTwoEntries"  -> \A i \in Server : LastIndex(writing[i]) <= StoredIndex(i) + 1
      [] witness = "NoLeaderCommitsBeyondItsDisk" -> \A i \in Leaders : commitIndex[i] <= StoredIndex(i)
      [] witness = "NoLeaderLosesASentEntry" -> \A m \in MessagesOf("AppendEntriesRequest") :
             m.prevLogIndex + Len(m.entries) <= LastIndex(LogOf(m.from))

Free(action, i) == UNCHANGED budget /\ Did(action, i, Nil)

MCBeginWrite(i) == BeginWrite(i) /\ Free("BeginWrite", i)
MCStored(i)     == Stored(i) /\ Free("Stored", i)
MCCountAgain(i) == CountAgain(i) /\ State(i)' # State(i) /\ Free("CountAgain", i)
MCCrash(i)      == CanSpend("Restart") /\ Crash(i) /\ Paid("Restart", i, Nil)
MCHandle        == \E m \in messages : Handle(m) /\ Delivered("Handle" \o m.type, m.to, m)
MCWatchGoals    == WatchGoals /\ UNCHANGED diskVars

MCDiskNext ==
    \/ \E i \in MayStand : MCElectionTimeout(i)
    \/ \E i \in Server :
           \/ MCHeartbeatTimeout(i) \/ MCClientRequest(i) \/ MCTakeSnapshot(i) \/ MCChangeServers(i)
           \/ MCBeginWrite(i) \/ MCStored(i) \/ MCCountAgain(i) \/ MCCrash(i)
    \/ MCHandle
    \/ MCWatchGoals

MCDiskSpec == DiskInit /\ MCInit /\ [][MCDiskNext]_allVars  \* MCInit adds budget and lastStep.

DiskView == <<MCView, diskVars>>
=============================================================================
