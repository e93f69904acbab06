------------------------------ MODULE TraceRun ------------------------------
(****************************************************************************)
(* A whole recorded run, for TLC: npx raft-lab spec tlc --trace <file>.     *)
(* The command writes the module RecordedSteps, and Trace.tla checks each   *)
(* step against Raft.tla. A forbidden step is a deadlock. Its number is the *)
(* number of the last state.                                                *)
(****************************************************************************)
EXTENDS RecordedSteps

VARIABLE at     \* The number of the current step.

Recorded == Steps[at]

\* A refusal has no other effect than its loss.
IsRefusal(m) ==
    /\ m.term <= query.after.currentTerm
    /\ \/ m.type = "RequestVoteResponse" /\ ~m.voteGranted
       \/ m.type = "AppendEntriesResponse" /\ ~m.success
       \/ m.type = "InstallSnapshotResponse" /\ m.matchIndex = 0

\* A candidate has voted for itself already.
AsksItself(m) == m.type = "RequestVoteRequest" /\ m.to = m.from

\* The trace has this outcome, or a part of it that is as safe: nextIndex is a guess, and a server may
\* learn, commit and apply later.
Fits(s, may) ==
    LET t == query.after
    IN  /\ \A name \in {"currentTerm", "votedFor", "log", "snapshot", "role"} : s[name] = t[name]
        /\ t.votesGranted \subseteq s.votesGranted
        /\ \/ t.commitIndex = s.commitIndex
           \/ t.commitIndex \in query.before.commitIndex .. s.commitIndex
        /\ \A j \in query.servers : t.matchIndex[j] <= s.matchIndex[j]
        /\ Recorded.crashed \/ IsPrefix(Recorded.applied, s.applied)
        /\ \A m \in query.sent : m \in may \/ IsRefusal(m) \/ AsksItself(m)

\* A custom message of a submission may have the effects of a timeout, or any other effects.
OwnMessage ==
    \/ ElectionTimeout(query.me)
    \/ HeartbeatTimeout(query.me)
    \/ outcome' = query.after /\ maySend' = query.sent

AnyInput ==
    \/ DoNothing(query.me)
    \/ StepDown(query.me)
    \/ /\ Recorded.action \in {"HandleRequestVoteRequest", "HandleAppendEntriesRequest",
                               "HandleInstallSnapshotRequest"}
       /\ AdoptTerm(query.me, query.input)

Taken ==
    CASE Recorded.action = "Restart" -> Restart(query.me)
      [] Recorded.action = "ElectionTimeout" ->
             ElectionTimeout(query.me) \/ PreVote(query.me) \/ AnyInput
      [] Recorded.action = "HeartbeatTimeout" ->
             HeartbeatTimeout(query.me) \/ ElectionTimeout(query.me) \/ AnyInput
      [] Recorded.action = "ClientRequest" -> ClientRequest(query.me, query.input) \/ AnyInput
      [] Recorded.action = "TakeSnapshot" -> TakeSnapshot(query.me, query.input) \/ AnyInput
      [] Recorded.action = "ChangeServers" -> ChangeServers(query.me, query.input) \/ AnyInput
      [] Recorded.action = "HandleRequestVoteRequest" ->
             HandleRequestVoteRequest(query.me, query.input) \/ AnyInput
      [] Recorded.action = "HandleRequestVoteResponse" ->
             HandleRequestVoteResponse(query.me, query.input) \/ AnyInput
      [] Recorded.action = "HandleAppendEntriesRequest" ->
             \/ HandleAppendEntriesRequest(query.me, query.input)
             \/ FollowAndRefuse(query.me, query.input)
             \/ DropConflict(query.me, query.input)
             \/ AnyInput
      [] Recorded.action = "HandleAppendEntriesResponse" ->
             HandleAppendEntriesResponse(query.me, query.input) \/ AnyInput
      [] Recorded.action = "HandleInstallSnapshotRequest" ->
             \/ HandleInstallSnapshotRequest(query.me, query.input)
             \/ FollowAndRefuse(query.me, query.input)
             \/ KeepLog(query.me, query.input)
             \/ AnyInput
      [] Recorded.action = "HandleInstallSnapshotResponse" ->
             HandleInstallSnapshotResponse(query.me, query.input) \/ AnyInput
      [] OTHER -> OwnMessage

RunInit ==
    /\ at = 1
    /\ query = Steps[1].query
    /\ outcome = Nil
    /\ maySend = {}
    \* The variables of Raft.tla are not used, because State and Step are replaced.
    /\ currentTerm = Nil
    /\ votedFor = Nil
    /\ log = Nil
    /\ snapshot = Nil
    /\ role = Nil
    /\ commitIndex = Nil
    /\ applied = Nil
    /\ votesGranted = Nil
    /\ nextIndex = Nil
    /\ matchIndex = Nil
    /\ messages = Nil
    /\ committed = Nil
    /\ committedIn = Nil

Advance ==
    /\ Fits(outcome', maySend')
    /\ at' = at + 1
    /\ query' = IF at < Len(Steps) THEN Steps[at + 1].query ELSE query
    /\ UNCHANGED vars

Done == at > Len(Steps) /\ UNCHANGED <<vars, query, outcome, maySend, at>>

RunNext == (at <= Len(Steps) /\ Taken /\ Advance) \/ Done
=============================================================================
