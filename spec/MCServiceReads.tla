----- MODULE MCServiceReads -----
\* Lab 3D: reads at an old leader and at a new one.
EXTENDS MCService
=====
