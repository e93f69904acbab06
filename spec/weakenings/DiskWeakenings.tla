--------------------------- MODULE DiskWeakenings ---------------------------
(***************************************************************************)
(* Wrong versions of the rules of RaftDisk.tla. extension-weakenings.json  *)
(* says which rule each one replaces, and which property then fails.       *)
(***************************************************************************)
EXTENDS RaftDisk

AsksBeforeItsWrite(m) == m.type \in {"RequestVoteResponse", "AppendEntriesResponse", "InstallSnapshotResponse"}

VotesBeforeItsWrite(m) == m.type \notin {"AppendEntriesRequest", "InstallSnapshotRequest", "RequestVoteResponse"}

AcknowledgesBeforeItsWrite(m) == m.type \in {"RequestVoteRequest", "RequestVoteResponse"}

ReleasesAllThatWait(i) == From(i, covered \cup held)

CountsAWriteInFlight(i) == LastIndex(writing[i])

LeadsBeforeItsVote(i, s) == TRUE
=============================================================================
