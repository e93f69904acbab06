---------------------------- MODULE ReplicatedLog ----------------------------
(***************************************************************************)
(* The guarantees for clients. There is one log, and it only grows.        *)
(* Every server applies a prefix of it.                                    *)
(*                                                                         *)
(* Raft.tla implements this module. The property Refinement in             *)
(* RaftProperties.tla says so, and MCRefinement checks it.                 *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANT Server

VARIABLES
    committed,   \* The log.
    applied      \* For each server, the entries that its state machine has received.

Beginning(short, long) ==
    /\ Len(short) <= Len(long)
    /\ \A k \in 1..Len(short) : short[k] = long[k]

Init ==
    /\ committed = <<>>
    /\ applied = [i \in Server |-> <<>>]

\* New entries are added at the end of the log. Existing entries never change.
Grow == Beginning(committed, committed')

\* One server applies more entries, or restarts from a snapshot. The other servers do not change.
Apply ==
    \E i \in Server :
        /\ applied' = [applied EXCEPT ![i] = applied'[i]]
        /\ Beginning(applied'[i], committed')

Next == Grow /\ Apply

Spec == Init /\ [][Next]_<<committed, applied>>
=============================================================================
