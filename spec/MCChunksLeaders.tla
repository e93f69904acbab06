--------------------------- MODULE MCChunksLeaders --------------------------
\* A new leader takes over during a transfer. MCChunks.tla has the guide, NewLeader.
EXTENDS MCChunks
=============================================================================
