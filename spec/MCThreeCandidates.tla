-------------------------- MODULE MCThreeCandidates -------------------------
(***************************************************************************)
(* Three elections and two client requests, in any order. Every server may *)
(* be elected. To keep the search short, the network holds only the        *)
(* messages of the last step, and loses all older ones. MCWide and the     *)
(* other models have late messages.                                        *)
(***************************************************************************)
EXTENDS MCRaft

StepAndLose(i, s, sent) == Becomes(i, s) /\ messages' = sent

ReceiveAndLose(i, s, m, sent) == StepAndLose(i, s, sent)
=============================================================================
