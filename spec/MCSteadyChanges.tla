--------------------------- MODULE MCSteadyChanges --------------------------
(***************************************************************************)
(* The steps of MCSteady.tla, with crashes, snapshots and changes of the   *)
(* configuration. A cluster of one server gets a second one.               *)
(***************************************************************************)
EXTENDS MCSteady

MCCrash(i)   == MCRestart(i) /\ Note(i, NoNotes, {})
MCCompact(i) == MCTakeSnapshot(i) /\ KeepNotes(i)
MCChange(i)  == MayAppend(i) /\ MCChangeServers(i) /\ KeepNotes(i)

ChangesNext == (\E i \in Server : MCCrash(i) \/ MCCompact(i) \/ MCChange(i)) \/ MCSteadyNext

ChangesSpec == MCInit /\ SteadyInit /\ [][ChangesNext]_allVars

\* The witnesses tell a crash from CheckQuorum, although both can lead to the same state.
ChangesView == <<SteadyView, {lastStep.action} \cap {"Restart", "CheckQuorum"}>>
=============================================================================
