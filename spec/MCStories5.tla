----------------------------- MODULE MCStories5 -----------------------------
\* Drawn stories in which the first configuration has five servers.
EXTENDS Stories
=============================================================================
