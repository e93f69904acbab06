------------------------------ MODULE Specify ------------------------------
(***************************************************************************)
(* Lab 2S: twelve rules of Raft, and seven invariants. The handout,        *)
(* labs/2S/README.md, teaches the language. Sections and figures are those *)
(* of the Raft paper.                                                      *)
(*                                                                         *)
(* Replace each NotWrittenYet with a formula. Keep the names and the       *)
(* number of parameters. You may add definitions of your own above the     *)
(* place where you use them.                                               *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Server,  \* All servers that may ever be in the cluster.
    Nil      \* No server: the value of votedFor if there is no vote.

NotWrittenYet == CHOOSE nothing \in {} : TRUE

-----------------------------------------------------------------------------
(* GIVEN. The parameter s is the state of one server, as a record:         *)
(*                                                                         *)
(*   currentTerm, votedFor, role, commitIndex                              *)
(*   log           the entries after the snapshot: [term, payload]         *)
(*   snapshot      [lastIncludedIndex, lastIncludedTerm, servers, data]    *)
(*   applied       the entries that its state machine has got              *)
(*   votesGranted  a set of servers                                        *)
(*   nextIndex, matchIndex   functions from Server to indexes              *)
(*                                                                         *)
(* The parameter m is a message: a record with type, from, to and term,    *)
(* and with the fields of its type:                                        *)
(*                                                                         *)
(*   "RequestVoteRequest"       lastLogIndex, lastLogTerm                  *)
(*   "RequestVoteResponse"      voteGranted                                *)
(*   "AppendEntriesRequest"     prevLogIndex, prevLogTerm, entries,        *)
(*                              leaderCommit                               *)
(*   "AppendEntriesResponse"    success, matchIndex                        *)
(*   "InstallSnapshotRequest"   snapshot                                   *)
(*   "InstallSnapshotResponse"  matchIndex                                 *)

Follower  == "follower"
Candidate == "candidate"
Leader    == "leader"

Max(numbers) == CHOOSE n \in numbers : \A other \in numbers : other <= n
Min(numbers) == CHOOSE n \in numbers : \A other \in numbers : n <= other

\* The last index that the snapshot covers, or 0. The log starts after it.
BaseIndex(s) == s.snapshot.lastIncludedIndex
LastIndex(s) == BaseIndex(s) + Len(s.log)

\* The entry at an index from BaseIndex(s) + 1 to LastIndex(s).
EntryAt(s, index) == s.log[index - BaseIndex(s)]

\* The term at an index from BaseIndex(s) to LastIndex(s). The term at index 0 is 0.
\* At any other index, the value means nothing.
TermAt(s, index) ==
    IF index \in BaseIndex(s) + 1 .. LastIndex(s) THEN EntryAt(s, index).term
    ELSE s.snapshot.lastIncludedTerm

LastTerm(s) == TermAt(s, LastIndex(s))

\* The entries after the index `after`, up to the index `upTo`.
Entries(s, after, upTo) == SubSeq(s.log, after - BaseIndex(s) + 1, upTo - BaseIndex(s))

\* The servers of the cluster, as far as this server knows. Use it, and not Server, for majorities.
Configuration(s) ==
    LET changes == {k \in 1..Len(s.log) : s.log[k].payload.kind = "config"}
    IN  IF changes = {} THEN s.snapshot.servers ELSE s.log[Max(changes)].payload.servers

\* The server as a follower, without the state of a candidate or leader. Its term and vote stay.
BecomeFollower(s) ==
    [s EXCEPT !.role = Follower, !.votesGranted = {},
              !.nextIndex = [j \in Server |-> 0], !.matchIndex = [j \in Server |-> 0]]

-----------------------------------------------------------------------------
(* PART 1: RULES.                                                          *)

\* 2S.1. Whether more than half of `servers` are supporters. A supporter may be outside `servers`.
IsQuorum(supporters, servers) == 2 * Cardinality(supporters \cap servers) > Cardinality(servers)

\* 2S.2. Whether the server's vote is free for the sender of the RequestVoteRequest m, which is of
\* the server's term. A server has one vote per term, and may repeat it. Do not compare logs here.
VoteFree(s, m) == s.votedFor \in {Nil, m.from}

\* 2S.3. Whether the log of the sender of the RequestVoteRequest m is at least as up-to-date as the
\* server's (Section 5.4.1).
LogUpToDate(s, m) ==
    \/ m.lastLogTerm > LastTerm(s)
    \/ m.lastLogTerm = LastTerm(s) /\ m.lastLogIndex >= LastIndex(s)

\* 2S.4. The server after it has seen the term of any message m, and before it handles m
\* (Figure 2, "All Servers"). In a new term, it has not voted yet. Use BecomeFollower.
UpdateTerm(s, m) ==
    IF m.term > s.currentTerm
    THEN BecomeFollower([s EXCEPT !.currentTerm = m.term, !.votedFor = Nil])
    ELSE s

\* 2S.5. Whether the RequestVoteResponse m is a vote in an election that the server is still
\* running. UpdateTerm has been applied.
VoteCounts(s, m) == s.role = Candidate /\ m.term = s.currentTerm /\ m.voteGranted

\* 2S.6. The consistency check (Section 5.3): whether the server has an entry with this term at this
\* index. At BaseIndex(s), the snapshot's term counts. Every index below it agrees.
AgreesAt(s, index, term) ==
    \/ index < BaseIndex(s)
    \/ index <= LastIndex(s) /\ TermAt(s, index) = term

\* 2S.7. The new value of s.log after the AppendEntriesRequest m, which has passed the consistency
\* check (Figure 2, receiver 3 and 4). The request may be old, and may start inside the snapshot.
StoreEntries(s, m) ==
    LET Agrees(k) == AgreesAt(s, m.prevLogIndex + k, m.entries[k].term)
        present   == Max({n \in 0..Len(m.entries) : \A k \in 1..n : Agrees(k)})
        missing   == SubSeq(m.entries, present + 1, Len(m.entries))
    IN  IF missing = <<>> THEN s.log
        ELSE Entries(s, BaseIndex(s), m.prevLogIndex + present) \o missing

\* 2S.8. The follower's commitIndex after it has stored the entries of m (Figure 2, receiver 5).
\* A result below s.commitIndex counts as s.commitIndex.
FollowerCommit(s, m) == Min({m.leaderCommit, m.prevLogIndex + Len(m.entries)})

\* 2S.9. The members of Server that have the entry at this index, as far as leader i knows. Its
\* state is s. It has the entry itself, but does not keep s.matchIndex[i] up to date.
Holders(i, s, index) == {j \in Server : j = i \/ s.matchIndex[j] >= index}

\* 2S.10. The set of all indexes above s.commitIndex that leader i may commit by counting replicas
\* (the values of N in the last rule of Figure 2).
Committable(i, s) ==
    {n \in s.commitIndex + 1 .. LastIndex(s) :
        IsQuorum(Holders(i, s, n), Configuration(s)) /\ TermAt(s, n) = s.currentTerm}

\* 2S.11. The follower after it has installed m.snapshot, which reaches beyond s.commitIndex
\* (Figure 13, receiver 5 to 8). Only snapshot, log, applied and commitIndex change: the server
\* has then applied and committed exactly the entries of the snapshot.
InstalledSnapshot(s, m) ==
    LET index == m.snapshot.lastIncludedIndex
        keeps == AgreesAt(s, index, m.snapshot.lastIncludedTerm)
    IN  [s EXCEPT !.snapshot = m.snapshot, !.applied = m.snapshot.data, !.commitIndex = index,
                  !.log = IF keeps THEN Entries(s, index, LastIndex(s)) ELSE <<>>]

\* 2S.12. Whether the set `new` is the set `old` with exactly one server added or removed.
DiffersByOne(old, new) == Cardinality((old \ new) \cup (new \ old)) = 1

-----------------------------------------------------------------------------
(* GIVEN. An invariant is about the whole cluster. Each field of s is a    *)
(* variable, a function from Server: currentTerm[i] is the term of i.      *)

VARIABLES
    currentTerm, votedFor, log, snapshot,
    role, commitIndex, applied, votesGranted, nextIndex, matchIndex,
    messages,    \* The set of messages in the network.
    committed,   \* The longest sequence of entries that any server ever applied.
    committedIn  \* For each of these entries, the term in which it was first committed.

\* All entries of server i from index 1 on. The data of a snapshot is the entries that it replaces.
WholeLog(i) == snapshot[i].data \o log[i]

-----------------------------------------------------------------------------
(* PART 2: INVARIANTS. Each must be TRUE in every state of Raft, and FALSE *)
(* in the states that violate its sentence.                                *)

\* 2S.13. No two servers are leaders in the same term.
ElectionSafety ==
    \A i, j \in Server :
        role[i] = Leader /\ role[j] = Leader /\ currentTerm[i] = currentTerm[j] => i = j

\* 2S.14. If a granted vote is in the network, its sender is in a later term than the message, or
\* is in that term and still has that vote.
VotesAreKept ==
    \A m \in messages :
        m.type = "RequestVoteResponse" /\ m.voteGranted =>
            \/ currentTerm[m.from] > m.term
            \/ currentTerm[m.from] = m.term /\ votedFor[m.from] = m.to

\* 2S.15. Terms never decrease along a server's log, and none is higher than its current term.
TermsRise ==
    \A i \in Server : \A n \in 1..Len(WholeLog(i)) :
        /\ WholeLog(i)[n].term <= currentTerm[i]
        /\ n > 1 => WholeLog(i)[n - 1].term <= WholeLog(i)[n].term

\* 2S.16. If two logs have entries with the same index and term, they are identical up to there.
LogMatching ==
    \A i, j \in Server :
        LET one   == WholeLog(i)
            other == WholeLog(j)
        IN  \A n \in 1..Min({Len(one), Len(other)}) :
                one[n].term = other[n].term => SubSeq(one, 1, n) = SubSeq(other, 1, n)

\* 2S.17. Every other server has a leader's entries up to the matchIndex that this leader keeps for
\* it, unless that server is in a later term than the leader.
MatchIndexIsTrue ==
    \A i, j \in Server :
        role[i] = Leader /\ i # j /\ currentTerm[j] <= currentTerm[i] =>
            \A n \in 1..matchIndex[i][j] :
                /\ n <= Len(WholeLog(i))
                /\ n <= Len(WholeLog(j))
                /\ WholeLog(j)[n] = WholeLog(i)[n]

\* 2S.18. An entry that was committed in some term is in the log of every leader of a later term.
LeaderCompleteness ==
    \A i \in Server : \A n \in 1..Len(committed) :
        role[i] = Leader /\ committedIn[n] < currentTerm[i] =>
            n <= Len(WholeLog(i)) /\ WholeLog(i)[n] = committed[n]

\* 2S.19. No two servers have applied different entries at the same index.
StateMachineSafety ==
    \A i, j \in Server :
        \A n \in 1..Min({Len(applied[i]), Len(applied[j])}) : applied[i][n] = applied[j][n]
=============================================================================
