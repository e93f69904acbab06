------------------------------ MODULE IdealLog ------------------------------
(***************************************************************************)
(* Raft as a service sees it: terms, leaders, accepted entries and commits.*)
(* There are no messages, no votes and no logs of followers.               *)
(*                                                                         *)
(* ReplicatedLog.tla is enough for a state machine. A service also talks   *)
(* to clients, so it must know what can go wrong before a commit: a leader *)
(* can be replaced without knowing it, an accepted entry can be lost, and  *)
(* its index can be used again.                                            *)
(*                                                                         *)
(* Raft.tla implements this module if the servers do not change, and there *)
(* are at least two. MCIdealLog checks that.                               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Server,
    Term,            \* The terms in which a leader can be elected.
    Noop             \* The payload of an entry without a command.

VARIABLES
    currentTerm,     \* For each server, the latest term that it has seen.
    leaders,         \* The servers that believe that they lead their term.
    commitIndex,     \* For each server, the highest index that it knows to be committed.
    leaderLog,       \* For each term that has had a leader, the log of this leader.
    committed,       \* The committed entries.
    committedIn      \* For each of these entries, the term in which it was first committed.

logVars == <<currentTerm, leaders, commitIndex, leaderLog, committed, committedIn>>

Prefix(sequence, n)   == SubSeq(sequence, 1, n)
IsPrefix(short, long) == Len(short) <= Len(long) /\ short = Prefix(long, Len(short))
IsMajority(servers)   == 2 * Cardinality(servers) > Cardinality(Server)

Entry(term, payload) == [term |-> term, payload |-> payload]

LogOf(i) == leaderLog[currentTerm[i]]

LogInit ==
    /\ currentTerm = [i \in Server |-> 0]
    /\ leaders = {}
    /\ commitIndex = [i \in Server |-> 0]
    /\ leaderLog = <<>>
    /\ committed = <<>>
    /\ committedIn = <<>>

\* The logs with which a server can win a term: any prefix of an earlier leader's log that has
\* all entries committed in earlier terms. The rest of that leader's log is lost.
Inheritances(t) ==
    LET earlier  == {leaderLog[u] : u \in {u \in DOMAIN leaderLog : u < t}} \cup {<<>>}
        prefixes == UNION {{Prefix(log, n) : n \in 0..Len(log)} : log \in earlier}
        safe     == Cardinality({n \in 1..Len(committed) : committedIn[n] < t})
    IN  {log \in prefixes : IsPrefix(Prefix(committed, safe), log)}

\* The first entries of a leader's term: none, or a no-op.
FirstEntries(t) == {<<>>, <<Entry(t, Noop)>>}

\* Server i becomes the only leader of term t. A majority has reached this term, or does so now.
\* An older leader outside this majority notices nothing.
Elect(i, t, voters) ==
    /\ t \notin DOMAIN leaderLog /\ currentTerm[i] <= t
    /\ i \in voters /\ IsMajority(voters)
    /\ LET moved == {j \in voters : currentTerm[j] < t}
       IN  /\ currentTerm' = [j \in Server |-> IF j \in moved THEN t ELSE currentTerm[j]]
           /\ leaders' = (leaders \ moved) \cup {i}
    /\ \E log \in Inheritances(t), first \in FirstEntries(t) :
           leaderLog' = [u \in DOMAIN leaderLog \cup {t} |->
                            IF u = t THEN log \o first ELSE leaderLog[u]]
    /\ UNCHANGED <<commitIndex, committed, committedIn>>

\* A leader accepts an entry, even if it has been replaced.
Propose(i, payload) ==
    /\ i \in leaders
    /\ leaderLog' = [leaderLog EXCEPT ![currentTerm[i]] = Append(@, Entry(currentTerm[i], payload))]
    /\ UNCHANGED <<currentTerm, leaders, commitIndex, committed, committedIn>>

\* A leader commits its log up to an entry of its own term, if all later leaders have this entry.
Commit(i, n) ==
    /\ i \in leaders /\ n \in commitIndex[i] + 1 .. Len(LogOf(i))
    /\ LogOf(i)[n].term = currentTerm[i]
    /\ \A u \in DOMAIN leaderLog : u > currentTerm[i] => IsPrefix(Prefix(LogOf(i), n), leaderLog[u])
    /\ commitIndex' = [commitIndex EXCEPT ![i] = n]
    /\ committed' = IF n > Len(committed) THEN Prefix(LogOf(i), n) ELSE committed
    /\ committedIn' = committedIn \o [k \in 1 .. n - Len(committed) |-> currentTerm[i]]
    /\ UNCHANGED <<currentTerm, leaders, leaderLog>>

\* Server i is now a follower or a candidate in term t, and knows of n committed entries.
\* It has learned a term or a commit, or it has restarted. Only a restart lowers commitIndex.
Follow(i, t, n) ==
    /\ t >= currentTerm[i] /\ n <= Len(committed)
    /\ currentTerm' = [currentTerm EXCEPT ![i] = t]
    /\ leaders' = leaders \ {i}
    /\ commitIndex' = [commitIndex EXCEPT ![i] = n]
    /\ UNCHANGED <<leaderLog, committed, committedIn>>

\* The steps that the log takes by itself.
LogStep(i) ==
    \/ \E t \in Term, voters \in SUBSET Server : Elect(i, t, voters)
    \/ i \in leaders /\ \E n \in 1..Len(LogOf(i)) : Commit(i, n)
    \/ \E t \in Term \cup {0}, n \in 0..Len(committed) : Follow(i, t, n)

LogNext(payloads) == \E i \in Server : LogStep(i) \/ \E payload \in payloads : Propose(i, payload)

\* Committed entries never change.
CommittedOnlyGrows == [][IsPrefix(committed, committed')]_logVars
=============================================================================
