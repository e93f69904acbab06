----- MODULE MCServiceSnapshots -----
\* Lab 3C: s1 takes a snapshot and crashes, and both servers restore it.
EXTENDS MCService
=====
