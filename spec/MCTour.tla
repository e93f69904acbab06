------------------------------- MODULE MCTour -------------------------------
(***************************************************************************)
(* The models have their own next-state actions, bounded or random.        *)
(* This one takes each kind of step, even a loss, and checks that Spec of  *)
(* Raft.tla allows it.                                                     *)
(***************************************************************************)
EXTENDS Guides
=============================================================================
