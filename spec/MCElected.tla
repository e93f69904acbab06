----------------------------- MODULE MCElected ------------------------------
(***************************************************************************)
(* At most one leader can be elected in a given term, even if the first    *)
(* one is gone before the second one is elected.                           *)
(*                                                                         *)
(* To check this, a model must remember all leaders.                       *)
(* This increases its number of states, so only this model does it.        *)
(***************************************************************************)
EXTENDS MCRaft

VARIABLE elected    \* All leaders so far, as pairs of a term and a server.

DidAndElected(action, i, input) ==
    /\ lastStep' = [action |-> action, server |-> i, input |-> input]
    /\ elected' = IF role'[i] = Leader THEN elected \cup {<<currentTerm'[i], i>>} ELSE elected

OneLeaderATerm == \A one, other \in elected : one[1] = other[1] => one = other

ElectedInit == MCInit /\ elected = {}
ElectedSpec == ElectedInit /\ [][MCNext]_<<mcVars, elected>>
ElectedView == <<MCView, elected>>
=============================================================================
