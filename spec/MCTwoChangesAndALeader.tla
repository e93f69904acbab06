----------------------- MODULE MCTwoChangesAndALeader -----------------------
\* Two leaders are asked for different changes, and then the first one tries to lead again.
EXTENDS Guides
=============================================================================
