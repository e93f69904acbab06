------------------------- MODULE MCForgottenChanges -------------------------
\* A server restarts after two changes, and starts an election.
EXTENDS Guides
=============================================================================
