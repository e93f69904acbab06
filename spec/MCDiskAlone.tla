---------------------------- MODULE MCDiskAlone -----------------------------
(* A server with a slow disk is alone, takes a snapshot, and adds another. *)
EXTENDS MCDisk
=============================================================================
