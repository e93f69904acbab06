----- MODULE MCElection -----
\* Three servers hold up to three elections, with a crash and a duplicated message.
EXTENDS MCRaft
=====
