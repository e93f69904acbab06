------------------------------ MODULE Scripted ------------------------------
(***************************************************************************)
(* Raft, one given move at a time. stage.ts sets `move` before each step,  *)
(* and replaces each operator X of Raft.tla with ScriptedX if there is     *)
(* one. This leaves a single choice, so every run is a behaviour of Raft.  *)
(***************************************************************************)
EXTENDS Raft

VARIABLES
    move,      \* [action, server, input, isCopy, hasNoop, batch]
    lastStep   \* As in MCRaft.tla, for the picture of a run.

ScriptedInitialServers      == move.input
ScriptedRemains(m)          == {IF move.isCopy THEN {m} ELSE {}}
ScriptedAnswers(answer)     == {{answer}}
ScriptedRetryIndexes(s, j)  == {Max({s.matchIndex[j] + 1, s.nextIndex[j] - 1})}
ScriptedMayDisregard(s, m)  == FALSE
ScriptedFirstEntries(term)  == {IF move.hasNoop THEN <<NoopEntry(term)>> ELSE <<>>}

ScriptedReplyIndexes(s, last)      == {last}
ScriptedRestartIndexes(s, reached) == {BaseIndex(s)}
ScriptedInstalls(s, m, isNew)      == {isNew}

Request(i, s, j) ==
    LET after == s.nextIndex[j] - 1
    IN  IF after < BaseIndex(s) THEN InstallSnapshotRequest(i, s, j)
        ELSE AppendEntriesRequest(i, s, j, after, Min({after + move.batch, LastIndex(s)}))

\* A leader sends one request, in a step of its own.
ScriptedReplications(i, s) ==
    IF move.action # "HeartbeatTimeout" THEN {{}}
    ELSE {{Request(i, s, j)} : j \in {move.input} \cap (Configuration(s) \ {i})}

Did(input) == lastStep' = [action |-> move.action, server |-> move.server, input |-> input]

Move ==
    LET i       == move.server
        x       == move.input
        old     == Configuration(State(i))
        servers == (old \ x) \cup (x \ old)
        index   == commitIndex[i] - x
    IN  \/ move.action = "ElectionTimeout"  /\ ElectionTimeout(i)        /\ Did(Nil)
        \/ move.action = "HeartbeatTimeout" /\ HeartbeatTimeout(i)       /\ Did(Nil)
        \/ move.action = "ClientRequest"    /\ ClientRequest(i, x)       /\ Did(x)
        \/ move.action = "Restart"          /\ Restart(i)                /\ Did(Nil)
        \/ move.action = "TakeSnapshot"     /\ TakeSnapshot(i, index)    /\ Did(index)
        \/ move.action = "ChangeServers"    /\ ChangeServers(i, servers) /\ Did(servers)
        \/ move.action = "Handle"           /\ Handle(x)                 /\ Did(x)
        \/ move.action = "Lose"             /\ Lose(x)                   /\ Did(x)
=============================================================================
