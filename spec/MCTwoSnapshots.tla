--------------------------- MODULE MCTwoSnapshots ---------------------------
\* A leader appends three entries, and compacts its log twice.
EXTENDS Guides
=============================================================================
