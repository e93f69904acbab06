------------------------ MODULE MCVoterWithAShortLog ------------------------
\* A voter with one entry in its snapshot and one in its log meets a candidate that has only the first.
EXTENDS Guides
=============================================================================
