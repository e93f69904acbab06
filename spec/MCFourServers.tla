---------------------------- MODULE MCFourServers ----------------------------
(***************************************************************************)
(* Elections in which one vote of another server is not enough. In a       *)
(* cluster of three, VotesAreReal says no more than VotesForItself.        *)
(***************************************************************************)
EXTENDS MCRaft
=============================================================================
