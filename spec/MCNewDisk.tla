------------------------------ MODULE MCNewDisk ------------------------------
(****************************************************************************)
(* A server is removed, loses its log, and is added again in the same term. *)
(* Copies of its old acknowledgements can still arrive.                     *)
(*                                                                          *)
(* The server keeps its term and its vote. If it forgot these too, it could *)
(* vote twice in one term, and would need a new name (dissertation, 3.8).   *)
(****************************************************************************)
EXTENDS ModelChecks

\* The server restarts without its log. No other server may still count it.
LosesItsLog(i) ==
    /\ log[i] # <<>>
    /\ \A j \in Server \ {i} : i \notin Configuration(State(j))
    /\ Step(i, [BecomeFollower(State(i)) EXCEPT
                   !.log = <<>>, !.commitIndex = 0, !.applied = <<>>], {})
    /\ Did("Restart", i, Nil) /\ UNCHANGED budget

NewDiskSpec == MCInit /\ [][MCNext \/ \E i \in Server : LosesItsLog(i)]_mcVars

\* After a rejection, nextIndex decreases by one, also below matchIndex.
BackByOne(s, j) == NarrowChoice(Plain!RetryIndexes(s, j), Max({1, s.nextIndex[j] - 1}), 1 .. s.nextIndex[j])

\* After a rejection, a leader can go back further. This is a promise of progress in the form of an
\* invariant. Without it, the leader would repeat one request forever.
NobodyIsStuck ==
    \A i \in Leaders : \A j \in Configuration(State(i)) \ {i} :
        LET s == State(i)
            before == s.nextIndex[j] - 1
        IN  \/ AgreesAt(LogOf(j), before, TermAt(s, before))
            \/ \E index \in RetryIndexes(s, j) : index <= before
=============================================================================
