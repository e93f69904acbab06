----------------------------- MODULE MCStories3 -----------------------------
\* Drawn stories in which the first configuration has three servers.
EXTENDS Stories
=============================================================================
