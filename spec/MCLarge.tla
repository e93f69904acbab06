------------------------------ MODULE MCLarge ------------------------------
(***************************************************************************)
(* Two elections and one client request.                                   *)
(* Every server may start an election.                                     *)
(*                                                                         *)
(* This model uses no SYMMETRY, no VIEW and no HideDead, so it also checks *)
(* all states that the other models merge. It takes long, and is checked   *)
(* only if it is named.                                                    *)
(***************************************************************************)
EXTENDS MCRaft
=============================================================================
