------------------------------- MODULE MCLogs -------------------------------
(* The assumptions of the proof (Logs.tla), evaluated on all logs of up to *)
(* three entries and on all configurations of three servers.               *)
EXTENDS Logs

SmallEntry ==
    [term : 1..2, payload : {[kind |-> "noop"]}]
        \cup {[term |-> 2, payload |-> [kind |-> "config", servers |-> Server]]}
SmallLog == UNION {[1..n -> Entry] : n \in 0..3}
Small    == 0..4

VARIABLE chosen  \* A set of numbers, which stands for a property of them.

Spec == chosen \in SUBSET Small /\ [][UNCHANGED chosen]_chosen

InductionHolds == Induction(Small, LAMBDA n : n \in chosen)

ASSUME Facts
ASSUME MajoritiesMeet
=============================================================================
