------------------------- MODULE MCLongerIsNotNewer -------------------------
\* A candidate has a longer log than its voter, but an older last term.
EXTENDS Guides
=============================================================================
