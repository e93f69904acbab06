----- MODULE MCServiceLeaders -----
\* Lab 3B: a second leader loses accepted entries, and uses their indexes again.
EXTENDS MCService
=====
