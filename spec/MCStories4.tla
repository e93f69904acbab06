----------------------------- MODULE MCStories4 -----------------------------
\* Drawn stories in which the first configuration has four servers.
EXTENDS Stories
=============================================================================
