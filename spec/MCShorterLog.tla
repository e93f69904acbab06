---------------------------- MODULE MCShorterLog ----------------------------
EXTENDS MCAskedBefore

\* The first three leaders replicate to one server each. This keeps the model small.
OneFollowerATerm ==
    LET election == ElectionTimeouts - budget'.ElectionTimeout
    IN  \A m \in messages' \ messages : m.type = "AppendEntriesRequest" =>
            <<election, m.to, Len(log[m.from])>> \in {<<1, s2, 2>>, <<2, s1, 1>>, <<3, s4, 2>>}
=============================================================================
