----- MODULE MCRefinement -----
\* Raft implements ReplicatedLog.tla, through an election, a commit and a crash.
EXTENDS MCRaft
=====
