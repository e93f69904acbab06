--------------------------- MODULE RaftProperties ---------------------------
(***************************************************************************)
(* The properties of Raft, in three groups:                                *)
(*                                                                         *)
(* 1. The five properties of Figure 3.                                     *)
(* 2. Smaller properties on which those five depend. They are violated     *)
(*    earlier, so their counterexamples are shorter.                       *)
(* 3. Properties of steps.                                                 *)
(*                                                                         *)
(* Each property has one name and a short explanation.                     *)
(* The models, the weakenings and the README use the same names.           *)
(***************************************************************************)
EXTENDS Raft

ASSUME IsFiniteSet(Server) /\ Server # {} /\ InitialServers \subseteq Server /\ Nil \notin Server

(* VOCABULARY. These definitions use none of the protocol rules in         *)
(* Raft.tla. Otherwise, a weakening of a rule would also change the        *)
(* properties.                                                             *)

\* The part of a server's state that the operators in section 1 of Raft.tla need.
LogOf(i) == [log |-> log[i], snapshot |-> snapshot[i]]

InLog(i) == BaseIndex(LogOf(i)) + 1 .. LastIndex(LogOf(i))

\* Whether a server has this entry at this index, in its log or in its snapshot.
Holds(i, index, entry) ==
    LET base == snapshot[i].lastIncludedIndex
    IN  IF index <= base THEN snapshot[i].data[index] = entry
        ELSE index <= base + Len(log[i]) /\ log[i][index - base] = entry

Leaders == {i \in Server : role[i] = Leader}

\* Whether a server is a candidate that counts votes. MCWide also has candidates in a pre-vote.
Campaigns(i) == role[i] = Candidate

MessagesOf(type) == {m \in messages : m.type = type}

IsMajority(servers, configuration) ==
    2 * Cardinality(servers \cap configuration) > Cardinality(configuration)

\* Whether each majority of `one` shares a server with each majority of `other`. needs(c) is the
\* smallest number of common servers in a majority of c. If there are enough common servers for
\* both, the two majorities can be disjoint.
Overlap(one, other) ==
    LET common   == Cardinality(one \cap other)
        needs(c) == Max({0, Cardinality(c) \div 2 + 1 + common - Cardinality(c)})
    IN  one = other \/ needs(one) + needs(other) > common

LastConfiguration(entries, first) ==
    LET configs == {n \in 1..Len(entries) : entries[n].payload.kind = "config"}
    IN  IF configs = {} THEN first ELSE entries[Max(configs)].payload.servers

CommittedConfiguration(index) == LastConfiguration(SubSeq(committed, 1, index), InitialServers)

NewestConfiguration(i) == LastConfiguration(log[i], snapshot[i].servers)

\* Whether server i could win an election now.
\* Every server may vote for i, unless its own log is more up-to-date.
Electable(i) ==
    LET mine == LogOf(i)
        supporters == {j \in Server :
            \/ LastTerm(LogOf(j)) < LastTerm(mine)
            \/ LastTerm(LogOf(j)) = LastTerm(mine) /\ LastIndex(LogOf(j)) <= LastIndex(mine)}
    IN  IsMajority(supporters, NewestConfiguration(i))

-----------------------------------------------------------------------------
(* FIGURE 3                                                                *)

\* At most one leader can be elected in a given term.
\* This formula compares the leaders of one state. OneLeaderEver compares those of all states.
ElectionSafety ==
    \A i, j \in Leaders : currentTerm[i] = currentTerm[j] => i = j

\* Once a server has led a term, no other server ever leads it.
\* It is proved (proof.md). A model needs a history variable for it, as in MCElected.tla.
OneLeaderEver ==
    \A i \in Server, t \in Nat :
        [](i \in Leaders /\ currentTerm[i] = t => [](\A j \in Leaders : currentTerm[j] = t => j = i))

\* A leader never overwrites or deletes entries in its log; it only appends new entries.
LeaderAppendOnly ==
    [][\A i \in Server :
        role[i] = Leader /\ role'[i] = Leader =>
            \A n \in InLog(i) :
                n > snapshot'[i].lastIncludedIndex =>
                    /\ n - snapshot'[i].lastIncludedIndex <= Len(log'[i])
                    /\ log'[i][n - snapshot'[i].lastIncludedIndex] = EntryAt(LogOf(i), n)]_vars

\* If two logs contain an entry with the same index and term, they are identical up to this entry.
LogMatching ==
    \A i, j \in Server : \A n \in InLog(i) \cap InLog(j) :
        EntryAt(LogOf(i), n).term = EntryAt(LogOf(j), n).term =>
            \A k \in InLog(i) \cap InLog(j) :
                k <= n => EntryAt(LogOf(i), k) = EntryAt(LogOf(j), k)

\* The same for the last entry of a snapshot, of which a log keeps only the term.
LogMatchingAtSnapshots ==
    \A i, j \in Server : \A n \in InLog(i) \cap InLog(j) :
        TermAt(LogOf(i), n) = TermAt(LogOf(j), n) => TermAt(LogOf(i), n - 1) = TermAt(LogOf(j), n - 1)

\* An entry that was committed in some term is in the log of every leader of a later term.
LeaderCompleteness ==
    \A i \in Leaders : \A n \in 1..Len(committed) :
        committedIn[n] < currentTerm[i] => Holds(i, n, committed[n])

\* No two servers ever apply different entries at the same index.
StateMachineSafety == \A i \in Server : IsPrefix(applied[i], committed)

-----------------------------------------------------------------------------
(* SMALLER PROPERTIES: terms and votes                                     *)

Entry ==
    [term : Nat,
     payload : [kind : {"command"}, command : Value] \cup [kind : {"config"}, servers : SUBSET Server]
                   \cup [kind : {"noop"}]]

Snapshot ==
    [lastIncludedIndex : Nat, lastIncludedTerm : Nat, servers : SUBSET Server, data : Seq(Entry)]

\* Every variable has a value of the right type, and each server has applied its committed entries.
TypeOK ==
    /\ currentTerm \in [Server -> Nat]
    /\ votedFor \in [Server -> Server \cup {Nil}]
    /\ log \in [Server -> Seq(Entry)]
    /\ snapshot \in [Server -> Snapshot]
    /\ role \in [Server -> {Follower, Candidate, Leader}]
    /\ applied \in [Server -> Seq(Entry)]
    /\ commitIndex = [i \in Server |-> Len(applied[i])]
    /\ votesGranted \in [Server -> SUBSET Server]
    /\ nextIndex \in [Server -> [Server -> Nat]]
    /\ matchIndex \in [Server -> [Server -> Nat]]
    /\ \A m \in messages : m.from \in Server /\ m.to \in Server \ {m.from} /\ m.term \in Nat
    /\ committed \in Seq(Entry)
    /\ committedIn \in [1..Len(committed) -> Nat]

\* Candidates and leaders have voted for themselves.
VotesForItself == \A i \in Server : role[i] = Leader \/ Campaigns(i) => votedFor[i] = i

\* Each vote that a candidate counts was granted to this candidate, or the voter is in a later term.
VotesAreReal ==
    \A i \in Server : \A j \in votesGranted[i] :
        \/ currentTerm[j] > currentTerm[i]
        \/ currentTerm[j] = currentTerm[i] /\ votedFor[j] = i

\* A server that has sent a vote remembers it, or is in a later term.
VotesAreKept ==
    \A m \in MessagesOf("RequestVoteResponse") :
        m.voteGranted =>
            \/ currentTerm[m.from] > m.term
            \/ currentTerm[m.from] = m.term /\ votedFor[m.from] = m.to

\* The term of a message is never higher than the current term of its sender.
MessagesKnowTheirTerm == \A m \in messages : m.term <= currentTerm[m.from]

\* All leader requests in one term come from the same server, even if it is no longer leader.
OneVoiceATerm ==
    LET requests == MessagesOf("AppendEntriesRequest") \cup MessagesOf("InstallSnapshotRequest")
    IN  \A one, other \in requests : one.term = other.term => one.from = other.from

\* All entries in a candidate's log are from earlier terms.
CandidateTermIsNew == \A i \in Server : Campaigns(i) => LastTerm(LogOf(i)) < currentTerm[i]

-----------------------------------------------------------------------------
(* SMALLER PROPERTIES: logs                                                *)

\* Terms never decrease along a log, and none is higher than the current term of the server.
TermsRise ==
    \A i \in Server :
        /\ LastTerm(LogOf(i)) <= currentTerm[i]
        /\ \A k \in 1..Len(log[i]) :
               log[i][k].term >= IF k = 1 THEN snapshot[i].lastIncludedTerm ELSE log[i][k - 1].term

\* A leader has every entry of its term that any server has.
LeaderHoldsItsTerm ==
    \A i \in Leaders : \A j \in Server \ {i} : \A n \in InLog(j) :
        LET entry == EntryAt(LogOf(j), n)
        IN  entry.term = currentTerm[i] => Holds(i, n, entry)

\* A server's entry at an index, from its log or from its snapshot.
EntryOf(i, n) ==
    LET base == snapshot[i].lastIncludedIndex
    IN  IF n <= base THEN snapshot[i].data[n] ELSE log[i][n - base]

\* Whether server j has the same entries as server i up to an index.
HoldsUpTo(j, i, index) ==
    /\ index <= LastIndex(LogOf(i))
    /\ \A n \in 1..index : Holds(j, n, EntryOf(i, n))

\* A server has the leader's entries up to its matchIndex, unless it is in a later term.
MatchIndexIsTrue ==
    \A i \in Leaders : \A j \in Server \ {i} :
        currentTerm[j] <= currentTerm[i] => HoldsUpTo(j, i, matchIndex[i][j])

\* A follower has the leader's entries up to the index that it has acknowledged,
\* unless the follower or the leader has moved to a later term.
AnswersAreTrue ==
    \A m \in MessagesOf("AppendEntriesResponse") \cup MessagesOf("InstallSnapshotResponse") :
        role[m.to] = Leader /\ currentTerm[m.to] = m.term /\ currentTerm[m.from] <= m.term =>
            HoldsUpTo(m.from, m.to, m.matchIndex)

\* The terms in a request never decrease, and none is higher than the term of the request.
RequestsAreSound ==
    \A m \in MessagesOf("AppendEntriesRequest") : \A k \in 1..Len(m.entries) :
        /\ m.entries[k].term <= m.term
        /\ m.entries[k].term >= IF k = 1 THEN m.prevLogTerm ELSE m.entries[k - 1].term

-----------------------------------------------------------------------------
(* SMALLER PROPERTIES: commitment and snapshots                            *)

\* The commitIndex of a server is between the end of its snapshot and the end of its log.
CommitIndexIsInLog ==
    \A i \in Server :
        /\ BaseIndex(LogOf(i)) <= commitIndex[i]
        /\ commitIndex[i] <= LastIndex(LogOf(i))

\* The state machine has received the entries of the log, in the same order.
AppliedIsLog == \A i \in Server : \A n \in 1..Len(applied[i]) : Holds(i, n, applied[i][n])

\* Every committed entry is on a majority of a configuration. This is a configuration that some
\* server uses, or the last committed one. The second case occurs if a leader is alone and adds a
\* server: then no server uses the committed configuration any more.
\* A leader of a later term can overwrite the uncommitted configuration under which an entry was
\* committed. Half of the last committed one then has the entry, so each majority still includes it.
CommittedIsOnQuorum ==
    LET last           == CommittedConfiguration(Len(committed))
        configurations == {NewestConfiguration(i) : i \in Server} \cup {last}
        isLaterTerm    == \E i \in Server : currentTerm[i] > committedIn[Len(committed)]
    IN  \A n \in 1..Len(committed) :
            LET holders == {j \in Server : Holds(j, n, committed[n])}
            IN  \/ \E servers \in configurations : IsMajority(holders, servers)
                \/ isLaterTerm /\ ~IsMajority(Server \ holders, last)

\* A snapshot covers only committed entries, and has the term and the configuration of the last one.
SnapshotIsCommitted ==
    \A i \in Server :
        LET index == snapshot[i].lastIncludedIndex
        IN  /\ Len(snapshot[i].data) = index
            /\ IsPrefix(snapshot[i].data, committed)
            /\ index > 0 => /\ snapshot[i].lastIncludedTerm = committed[index].term
                            /\ snapshot[i].servers = CommittedConfiguration(index)

-----------------------------------------------------------------------------
(* SMALLER PROPERTIES: membership                                          *)

\* A leader has at most one uncommitted configuration in its log. Its own commitIndex does not tell
\* which those are: after a restart, it can be below several committed changes.
OneChangeAtATime ==
    \A i \in Leaders :
        Cardinality({n \in InLog(i) :
            n > Len(committed) /\ EntryAt(LogOf(i), n).payload.kind = "config"}) <= 1

\* If a server can still be elected, each majority of its configuration shares a server with each
\* majority of the last committed configuration.
ConfigurationsOverlap ==
    \A i \in Server :
        Electable(i) => Overlap(NewestConfiguration(i), CommittedConfiguration(Len(committed)))

-----------------------------------------------------------------------------
(* STEPS                                                                   *)

\* Terms never decrease, not even in a crash.
TermsNeverFall == [][\A i \in Server : currentTerm'[i] >= currentTerm[i]]_vars

\* A server votes at most once per term, and never takes back its vote.
OneVoteATerm ==
    [][\A i \in Server :
        currentTerm'[i] = currentTerm[i] /\ votedFor[i] # Nil => votedFor'[i] = votedFor[i]]_vars

\* commitIndex never decreases while a server runs. A crash can set it back.
\* The property recognizes a crash by its result: a follower, with its snapshot and the network
\* unchanged.
CommitIndexNeverFalls ==
    [][\A i \in Server :
        \/ commitIndex'[i] >= commitIndex[i]
        \/ role'[i] = Follower /\ snapshot'[i] = snapshot[i] /\ messages' = messages]_vars

\* A new snapshot always covers more entries than the old one.
SnapshotsNeverGoBack ==
    [][\A i \in Server :
        snapshot'[i] # snapshot[i] =>
            snapshot'[i].lastIncludedIndex > snapshot[i].lastIncludedIndex]_vars

\* matchIndex never decreases while a server leads, except together with nextIndex or for a server
\* outside the leader's configuration.
MatchIndexNeverFalls ==
    [][\A i, j \in Server :
        role[i] = Leader /\ role'[i] = Leader =>
            \/ matchIndex'[i][j] >= matchIndex[i][j]
            \/ nextIndex'[i][j] <= matchIndex[i][j]
            \/ j \notin NewestConfiguration(i)]_vars

\* A leader moves its commitIndex only to entries of its own term.
LeaderCommitsItsTerm ==
    [][\A i \in Server :
        role[i] = Leader /\ currentTerm'[i] = currentTerm[i] /\ commitIndex'[i] > commitIndex[i] =>
            log'[i][commitIndex'[i] - snapshot'[i].lastIncludedIndex].term = currentTerm[i]]_vars

-----------------------------------------------------------------------------
(* REFINEMENT                                                              *)

Abstract == INSTANCE ReplicatedLog

\* Raft implements the replicated log.
Refinement == Abstract!Spec
=============================================================================
