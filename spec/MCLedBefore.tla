----------------------------- MODULE MCLedBefore ----------------------------
\* A server leads again, after another leader has replaced an entry that was acknowledged to it.
EXTENDS Guides
=============================================================================
