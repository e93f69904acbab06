------------------------ MODULE MCSnapshotOverTwoLogs -----------------------
\* A snapshot replaces entries that another server still has.
EXTENDS Guides
=============================================================================
