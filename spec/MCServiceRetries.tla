----- MODULE MCServiceRetries -----
\* Lab 3A: one leader, and copies of requests in any order.
EXTENDS MCService
=====
