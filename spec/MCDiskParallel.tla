--------------------------- MODULE MCDiskParallel ---------------------------
(* Three servers. Two followers commit without the disk of their leader.   *)
EXTENDS MCDisk
=============================================================================
