------------------------------ MODULE MCChoices -----------------------------
(***************************************************************************)
(* Two servers, and section 3 of Raft.tla, CHOICES, as it is written: the  *)
(* configuration replaces no operator.                                     *)
(***************************************************************************)
EXTENDS MCRaft

\* A state with more messages or entries is checked, but the search does not continue from it.
OneOfEach == Cardinality(messages) <= 1 /\ \A i \in Server : LastIndex(LogOf(i)) <= 1

\* Copies and heartbeats are not limited here, so their budgets do not tell states apart.
ChoicesView == <<vars, [budget EXCEPT !.Duplicate = 0, !.Heartbeat = 0]>>
=============================================================================
