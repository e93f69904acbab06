---------------------------- MODULE MCJointRivals ---------------------------
(***************************************************************************)
(* One leader uses ChangeServers, and the next one Reconfigure. A joint    *)
(* configuration needs no commit in the term of its leader.                *)
(***************************************************************************)
EXTENDS JointGuides, MCTwoRightChanges
=============================================================================
