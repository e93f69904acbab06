------------------------------ MODULE MCIdealLog ------------------------------
(***************************************************************************)
(* Raft.tla implements IdealLog.tla. Raft forgets the logs of old leaders, *)
(* so a history variable records them. Two models extend this module.      *)
(***************************************************************************)
EXTENDS MCRaft

VARIABLE leaderLog

\* Records the log of each leader after a step.
Record ==
    LET Leading(t) == {i \in Server : role'[i] = Leader /\ currentTerm'[i] = t}
    IN  leaderLog' =
            [t \in DOMAIN leaderLog \cup {currentTerm'[i] : i \in {i \in Server : role'[i] = Leader}} |->
                IF Leading(t) = {} THEN leaderLog[t]
                ELSE LET i == CHOOSE i \in Leading(t) : TRUE IN snapshot'[i].data \o log'[i]]

Ideal == INSTANCE IdealLog WITH
    Term <- 1..ElectionTimeouts, Noop <- [kind |-> "noop"], leaders <- Leaders

Payloads == {[kind |-> "command", command |-> v] : v \in Value}

RefinesIdealLog == Ideal!LogInit /\ [][Ideal!LogNext(Payloads)]_(Ideal!logVars)
=============================================================================
