----- MODULE MCMembership -----
\* A leader commits a no-op, and then adds a fourth server or removes one.
EXTENDS MCRaft
=====
