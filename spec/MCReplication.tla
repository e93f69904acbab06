----- MODULE MCReplication -----
\* Two leaders replicate two commands, in every order of events.
EXTENDS MCRaft
=====
