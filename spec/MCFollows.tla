------------------------------ MODULE MCFollows ------------------------------
(***************************************************************************)
(* Liveness after a crash, a second election and a snapshot.               *)
(*                                                                         *)
(* MCLiveness has one election and no crash. Here, s1 can be elected       *)
(* again, and must then find out which entries its follower has.           *)
(***************************************************************************)
EXTENDS MCLiveness
=============================================================================
