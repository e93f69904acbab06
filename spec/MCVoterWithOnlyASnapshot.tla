---------------------- MODULE MCVoterWithOnlyASnapshot ----------------------
\* A voter that has compacted its whole log meets a candidate with an older entry.
EXTENDS Guides
=============================================================================
