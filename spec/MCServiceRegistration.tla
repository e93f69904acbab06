----- MODULE MCServiceRegistration -----
\* Lab 3C: c2 registers and writes, and then copies of both requests arrive.
EXTENDS MCService

OnlySecondWrites == Plans(<<>>, <<"append">>)
=====
