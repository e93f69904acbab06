---------------------------- MODULE TraceExtended ---------------------------
(***************************************************************************)
(* Trace.tla for a run of lab 2F or 2G, with the rules of RaftSteady.tla   *)
(* and RaftJoint.tla.                                                      *)
(*                                                                         *)
(* The contract has no fields for the `notes` of RaftSteady.tla. So a step *)
(* is allowed if some notes allow it: a lease or a transfer may just have  *)
(* ended, and every pre-vote that has arrived may have been counted.       *)
(* query.signals has the messages for that, see signals.ts.                *)
(***************************************************************************)
EXTENDS Trace, RaftSteady, RaftJoint

Joint == INSTANCE RaftJoint

-----------------------------------------------------------------------------
(* 1. OVERRIDES, as in Trace.tla.                                          *)

\* A leader that has become a learner may step down late. Its own log counts for no majority.
ExtendedBelongs(i, s) ==
    Tested("JointBelongs", JointBelongs(i, s) \/ (IsLate /\ s.role = Leader /\ Plain!Belongs(i, s)))

ExtendedHasQuorum(some, c)  == Tested("HasQuorum", Joint!HasQuorum(some, c))
ExtendedMayFollow(old, new) == Tested("MayFollow", Joint!MayFollow(old, new))
ExtendedMayReconfigure(s)   == Tested("MayReconfigure", Joint!MayReconfigure(s))
ExtendedAllVote(s)          == Tested("AllVote", Joint!AllVote(s))
ExtendedSnapshotVoters(s, index) ==
    Traced("SnapshotVoters", VotersOf(query.after.snapshot), Joint!SnapshotVoters(s, index))

ExtendedCommittable(i, s) == {n \in JointCommittable(i, s) : IsLate => n <= query.after.commitIndex}

-----------------------------------------------------------------------------
(* 2. SEVERAL STEPS IN ONE. After any handler, a leader may append no-ops  *)
(* and configurations, and step down. Each is judged as a step of its own, *)
(* so a joint configuration must be committed under its own voters.        *)

\* Server s after it has appended the next entries of the trace, as far as it may.
RECURSIVE Moved(_, _)
Moved(i, s) ==
    IF s.role # Leader \/ ~HasEntry(query.after, LastIndex(s) + 1) THEN s
    ELSE LET c == EntryAt(query.after, LastIndex(s) + 1).payload
             t == AdvanceCommitIndex(i, s)
         IN  IF c.kind = "noop" THEN Moved(i, AdvanceCommitIndex(i,
                                        [s EXCEPT !.log = Append(@, NoopEntry(s.currentTerm))]))
             ELSE IF c.kind = "config" /\ MayEnter(t, c.servers, VotersOf(c))
             THEN Moved(i, Reconfigured(i, t, c.servers, VotersOf(c)))
             ELSE s

ExtendedStep(i, s, sent) ==
    IF s.role # Leader THEN TraceStep(i, s, sent)
    ELSE \E t \in {Moved(i, s)} :
             TraceStep(i, IF query.after.role = Follower THEN SteppedDown(t) ELSE t,
                       sent \cup {m \in query.sent \ sent : MaySend(i, t, m)})

ExtendedReceive(i, s, m, sent) == ExtendedStep(i, s, sent)

\* Two steps may come before the handler's own: such moves before a command, and LearnTerm before
\* an election.
ExtendedState(i) ==
    LET s == TraceState(i)
    IN  IF query.signals.action = "ClientRequest" THEN Moved(i, s)
        ELSE IF query.signals.action = "HandleCustom" /\ query.after.currentTerm > query.input.term
        THEN UpdateTerm(s, query.input)
        ELSE s

-----------------------------------------------------------------------------
(* 3. THE STATE. In RaftSteady.tla, a timer or a message changes the       *)
(* variables of Raft.tla only by StartElection, LearnTerm or CheckQuorum.  *)

StartsElection(i) == query.after.currentTerm > query.before.currentTerm /\ query.after.votedFor = i

SteadyTimeout(i) ==
    IF query.after.currentTerm > query.before.currentTerm THEN ElectionTimeout(i) ELSE DoNothing(i)

HandleCustom(i, m) ==
    IF StartsElection(i) \/ query.after.currentTerm > Max({query.before.currentTerm, m.term})
    THEN ElectionTimeout(i)
    ELSE IF query.after.currentTerm > query.before.currentTerm THEN AdoptTerm(i, m) ELSE DoNothing(i)

-----------------------------------------------------------------------------
(* 4. THE GUARDS of RaftSteady.tla, in any handler. Each operator here is  *)
(* the set of the names of the rules that the step breaks.                 *)

Unless(holds, name) == IF holds THEN {} ELSE {name}

Arrived(type) == {m \in query.signals.arrived : m.type = type}

BrokenByElection(i, s) ==
    LET granted == {m.from : m \in {n \in Arrived("PreVoteResponse") : PreVoteCounts(s, n)}}
        isTold  == \E m \in Arrived("TimeoutNow") : TimeoutNowCounts(s, m)
    IN  Unless(isTold \/ Elects(granted \cup {i}, s), "StartElection")

\* A denial is as harmless as a lost message. A grant may have the term of its request.
BrokenByAnswer(s, m) ==
    LET requests == {r \in Arrived("PreVoteRequest") : r.from = m.to}
        hasTerm  == m.term <= s.currentTerm \/ \E r \in requests : m.term = r.term
    IN  IF ~hasTerm THEN {"PreVoteResponse"}
        ELSE IF ~m.granted THEN {}
        ELSE IF ~MissesLeader(s, FALSE) THEN {"MissesLeader"}
        ELSE Unless(\E r \in requests : WouldVote(s, r), "WouldVote")

\* The leader may have got the last acknowledgement in the step in which it steps down.
BrokenByTimeoutNow(i, s, m) ==
    LET known == [s EXCEPT !.matchIndex[m.to] = Max({@, query.acknowledged[m.to]})]
    IN  IF ~Leads(s) \/ m # TimeoutNow(i, s, m.to) THEN {"SendTimeoutNow"}
        ELSE IF ~IsVoter(m.to, s) THEN {"IsVoter"}
        ELSE Unless(HasWholeLog(known, m.to), "HasWholeLog")

BrokenBySignal(i, s, m) ==
    CASE m.type = "PreVoteResponse" -> BrokenByAnswer(s, m)
      [] m.type = "TimeoutNow"      -> BrokenByTimeoutNow(i, s, m)
      [] m.type = "PreVoteRequest"  ->
             IF MayAsk(i, s) THEN Unless(m = PreVoteRequest(i, s, m.to), "PreVoteRequest")
             ELSE {"MayAsk"}

\* A message may leave at the start of the step or at its end.
BrokenRules(i) ==
    (IF StartsElection(i) THEN BrokenByElection(i, State(i)) ELSE {})
        \cup UNION {IF BrokenBySignal(i, query.after, m) = {} THEN {}
                    ELSE BrokenBySignal(i, query.before, m) : m \in query.signals.sent}

\* Not a step: it answers with those names in the place of messages.
Guards(i) == outcome' = query.after /\ maySend' = BrokenRules(i)

-----------------------------------------------------------------------------
ExtendedNext ==
    \/ TraceNext
    \/ SteadyTimeout(query.me)
    \/ HandleCustom(query.me, query.input)
    \/ JointTakeSnapshot(query.me, query.input)
    \/ JointChangeServers(query.me, query.input)
    \/ Guards(query.me)
=============================================================================
