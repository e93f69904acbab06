----- MODULE MCServiceEviction -----
\* Lab 3C: c2 registers, and evicts the session of c1.
EXTENDS MCService
=====
