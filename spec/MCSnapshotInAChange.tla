------------------------- MODULE MCSnapshotInAChange ------------------------
\* A leader compacts its log during a change that is later overwritten.
EXTENDS MCTwoRightChanges
=============================================================================
