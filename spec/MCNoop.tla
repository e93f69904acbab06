----- MODULE MCNoop -----
\* Two leaders follow each other, and each begins its term with a no-op.
EXTENDS MCRaft
=====
