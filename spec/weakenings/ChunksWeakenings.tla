-------------------------- MODULE ChunksWeakenings --------------------------
(***************************************************************************)
(* Wrong versions of the rules of RaftChunks.tla. extension-               *)
(* weakenings.json says which rule each one replaces, and which property   *)
(* then fails.                                                             *)
(***************************************************************************)
EXTENDS RaftChunks

MixesTwoSnapshots(m) == <<m.term>>

MixesTwoLeaders(m) == <<m.lastIncludedIndex>>

AppendsARepeat(bytes, m) == FALSE

AcceptsAGap(bytes, m) == FALSE

InstallsTheFirstChunk(m) == TRUE
=============================================================================
