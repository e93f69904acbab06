-------------------------- MODULE TraceRunExtended --------------------------
(***************************************************************************)
(* TraceRun.tla for a run of lab 2F or 2G.                                 *)
(***************************************************************************)
EXTENDS TraceRun

ExtendedTaken ==
    /\ BrokenRules(query.me) = {}
    /\ CASE Recorded.action = "HandleCustom" ->
                HandleCustom(query.me, query.input) \/ PreVote(query.me) \/ AnyInput
         [] Recorded.action = "HeartbeatTimeout" -> Taken \/ PreVote(query.me)
         [] Recorded.action = "TakeSnapshot" -> JointTakeSnapshot(query.me, query.input) \/ AnyInput
         [] Recorded.action = "ChangeServers" -> JointChangeServers(query.me, query.input) \/ AnyInput
         [] OTHER -> Taken

ExtendedRunInit == RunInit /\ notes = Nil /\ signals = Nil

ExtendedRunNext == ((at <= Len(Steps) /\ ExtendedTaken /\ Advance) \/ Done) /\ UNCHANGED steadyVars
=============================================================================
