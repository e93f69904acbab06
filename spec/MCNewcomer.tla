----------------------------- MODULE MCNewcomer -----------------------------
(***************************************************************************)
(* A server is added, becomes leader, removes itself, and restarts.        *)
(*                                                                         *)
(* It then knows of no committed configuration that contains it, but it    *)
(* may be the only server that can win an election.                        *)
(***************************************************************************)
EXTENDS MCRaft

\* Some server may start an election, and can win it. This is a promise of progress in the form of
\* an invariant: if it fails without a leader, no timeout and no message ever brings one.
SomebodyCanLead == \E i \in Server : Belongs(i, State(i)) /\ Electable(i)
=============================================================================
