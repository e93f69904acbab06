--------------------------- MODULE MCAnotherEntry ---------------------------
\* Two servers have different entries at index 1, and one sends a request that follows its own.
EXTENDS Guides
=============================================================================
