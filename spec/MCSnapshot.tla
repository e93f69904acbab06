----- MODULE MCSnapshot -----
\* A server compacts its log, and a follower gets the snapshot in place of the entry.
EXTENDS MCRaft
=====
