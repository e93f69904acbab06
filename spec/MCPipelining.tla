----- MODULE MCPipelining -----
\* A leader has two requests in flight to a follower, and they may overtake each other.
EXTENDS MCRaft
=====
