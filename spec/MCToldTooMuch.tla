---------------------------- MODULE MCToldTooMuch ---------------------------
\* A follower hears of a commit at an index where it has another entry.
EXTENDS Guides
=============================================================================
