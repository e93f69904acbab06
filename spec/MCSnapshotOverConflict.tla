----------------------- MODULE MCSnapshotOverConflict -----------------------
\* A snapshot reaches a follower whose longer log conflicts with it.
EXTENDS Guides
=============================================================================
