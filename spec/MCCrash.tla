----- MODULE MCCrash -----
\* A leader gets a command, and any server may crash at any moment.
EXTENDS MCRaft
=====
