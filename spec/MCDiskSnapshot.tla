--------------------------- MODULE MCDiskSnapshot ---------------------------
(* Three servers. A snapshot arrives while an earlier write is in flight.  *)
EXTENDS MCDisk

CONSTANT s3

\* s3 finishes no write until it has a snapshot. The others finish each before anything else happens.
OnlyS3IsSlow ==
    /\ stored'[s3] # stored[s3] => BaseIndex(State(s3)) > 0
    /\ \A i \in Server \ {s3} : Persistent(State(i)) # stored[i] => <<writing[i], stored[i]>>' # <<writing[i], stored[i]>>
=============================================================================
