-------------------------- MODULE MCTwoEarlyChanges -------------------------
\* Two leaders are asked for different changes before they have committed anything.
EXTENDS Guides
=============================================================================
