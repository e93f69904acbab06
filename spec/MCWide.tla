------------------------------- MODULE MCWide -------------------------------
(***************************************************************************)
(* Random walks through all of Raft: five servers that may all be elected, *)
(* every feature, every choice of section 3 of Raft.tla, and the steps     *)
(* that grader/formal/conformance/Trace.tla accepts beyond Raft.tla.       *)
(*                                                                         *)
(* If all steps were equally likely, timeouts and crashes would leave no   *)
(* time for a commit. So this module has random guards (RandomElement).    *)
(* They make steps more or less likely, and rule none out.                 *)
(* Check it with walks only: TLC needs the option -simulate.               *)
(***************************************************************************)
EXTENDS ModelChecks

VARIABLE connected  \* Messages among these servers arrive soon. Others usually wait.

Chance(perMille) == RandomElement(1..1000) <= perMille

\* A set with one random element of `set`, if it has any.
OneOf(set) == IF set = {} THEN {} ELSE {RandomElement(set)}

-----------------------------------------------------------------------------
(* Choices. Each is drawn from the set that Raft.tla defines.              *)

Mostly(usual, choices) == IF usual \in choices /\ Chance(850) THEN {usual} ELSE OneOf(choices)

WideRemains(m) == Mostly({}, Plain!Remains(m))

WideAnswers(answer) == Mostly({answer}, Plain!Answers(answer))

WideRetryIndexes(s, j) == Mostly(s.matchIndex[j] + 1, Plain!RetryIndexes(s, j))

WideMayDisregard(s, m) == Plain!MayDisregard(s, m) /\ Chance(300)

WideFirstEntries(term) == OneOf(Plain!FirstEntries(term))

WideReplyIndexes(s, last) == OneOf(Plain!ReplyIndexes(s, last))

WideRestartIndexes(s, reached) == OneOf(Plain!RestartIndexes(s, reached))

WideInstalls(s, m, isNew) == OneOf(Plain!Installs(s, m, isNew))

\* The subsets of all requests are too many to list. A server draws some requests, and sends them
\* if Raft.tla allows it. Usually a leader sends the requests of the paper instead.
DrawnRequests(i, s) ==
    IF Chance(200)
    THEN LET all == ReplicationMessages(i, s)
         IN  {IF sent \in Plain!Replications(i, s) THEN sent ELSE {} :
                 sent \in {{m \in all : RandomElement(1..Cardinality(all)) <= 2}}}
    ELSE IF s.role # Leader THEN {{}}
    ELSE {{Request(i, s, j) : j \in {k \in Configuration(s) \ {i} :
              TellsNews(s, k) /\ Chance(IF InFlightTo(i, k) = {} THEN 700 ELSE 100)}}}

WideReplications(i, s) ==
    UNION {IF sent \in Plain!Replications(i, s) THEN {sent} ELSE OneOf(OtherSends(i, s, sent)) :
              sent \in DrawnRequests(i, s)}

-----------------------------------------------------------------------------
(* The seven steps of Trace.tla, which says what each of them is for.      *)

\* A candidate in a pre-vote has no votes, and counts none: the votes of its term are not for it.
InPreVote(i) == role[i] = Candidate /\ votesGranted[i] = {}
WideCampaigns(i) == role[i] = Candidate /\ ~InPreVote(i)
WideVoteCounts(s, m) == Plain!VoteCounts(s, m) /\ ~InPreVote(m.to)

VoteRequests(i, s) ==
    IF WideCampaigns(i) THEN {RequestVoteRequest(i, s, j) : j \in OneOf(Server \ {i})} ELSE {}

DoNothing(i) ==
    LET s == State(i)
    IN  \E sent \in Replications(i, s) : Step(i, s, sent \cup VoteRequests(i, s))

PreVote(i) ==
    LET s == State(i)
    IN  /\ ~Leads(s)
        /\ Step(i, [s EXCEPT !.role = Candidate, !.votesGranted = {}], {})

StepDown(i) == Step(i, BecomeFollower(State(i)), {})

AdoptTerm(i, m) == Receive(i, UpdateTerm(State(i), m), m, {})

FollowAndRefuse(i, m) ==
    LET s == UpdateTerm(State(i), m)
    IN  /\ ~FromOldLeader(s, m)
        /\ s.role # Leader
        /\ Receive(i, BecomeFollower(s), m, {AppendEntriesResponse(i, s, m, FALSE, 0)})

DropConflict(i, m) ==
    LET s == UpdateTerm(State(i), m)
        f == BecomeFollower(s)
    IN  /\ ~FromOldLeader(s, m)
        /\ s.role # Leader
        /\ ~LogOk(s, m)
        /\ HasEntry(s, m.prevLogIndex)
        /\ m.prevLogIndex > s.commitIndex
        /\ Receive(i, [f EXCEPT !.log = ReplaceAfter(f, m.prevLogIndex - 1, <<>>)], m,
                   {AppendEntriesResponse(i, s, m, FALSE, 0)})

KeepLog(i, m) ==
    LET s     == UpdateTerm(State(i), m)
        index == m.snapshot.lastIncludedIndex
        next  == IF IsNewSnapshot(s, m) THEN CommitTo(BecomeFollower(s), index)
                 ELSE BecomeFollower(s)
        known == {InstallSnapshotResponse(i, s, m, n) : n \in {index, Max({index, s.commitIndex})}}
    IN  /\ ~FromOldLeader(s, m)
        /\ s.role # Leader
        /\ ~IsNewSnapshot(s, m) \/ (HasEntry(s, index) /\ KeepsSuffix(s, m))
        /\ Receive(i, next, m, known)

-----------------------------------------------------------------------------
(* Steps. Each state enables a few at random, and the walk takes one.      *)

Arriving == {m \in messages : m.from \in connected /\ m.to \in connected}

IsQuiet == Arriving = {}

HasLeader == \E i \in Leaders \cap connected : \A j \in connected : currentTerm[j] <= currentTerm[i]

\* Records a step, which costs nothing. Now and then the partition changes with it.
Took(action, i, input) ==
    /\ Did(action, i, input)
    /\ UNCHANGED budget
    /\ connected' = IF Chance(IF IsQuiet THEN 200 ELSE 40) THEN {j \in Server : Chance(750)}
                    ELSE connected

\* Records a step of Trace.tla under the handler in which an implementation would take it.
TookMessage(m) == Took("Handle" \o m.type, m.to, m)

WideElectionTimeout(i) ==
    /\ Chance(IF IsQuiet /\ ~HasLeader /\ i \in connected THEN 600 ELSE 8)
    /\ ElectionTimeout(i) /\ Took("ElectionTimeout", i, Nil)

WideHeartbeatTimeout(i) ==
    /\ Chance(IF IsQuiet THEN 800 ELSE 50)
    /\ HeartbeatTimeout(i) /\ Took("HeartbeatTimeout", i, Nil)

WideClientRequest(i) ==
    /\ Chance(IF LastIndex(LogOf(i)) < commitIndex[i] + 2 THEN 200 ELSE 40)
    /\ \E v \in OneOf(Value) : ClientRequest(i, v) /\ Took("ClientRequest", i, v)

WideRestart(i) == Chance(5) /\ Restart(i) /\ Took("Restart", i, Nil)

WideTakeSnapshot(i) ==
    /\ Chance(120)
    /\ \E index \in OneOf(1..LastIndex(LogOf(i))) :
           TakeSnapshot(i, index) /\ Took("TakeSnapshot", i, index)

WideChangeServers(i) ==
    /\ Chance(IF role[i] = Leader THEN 250 ELSE 10)
    /\ \E servers \in {c \in SUBSET Server : Chance(200)} :
           ChangeServers(i, servers) /\ Took("ChangeServers", i, servers)

WideHandle == \E m \in OneOf(IF Chance(30) THEN messages ELSE Arriving) : Handle(m) /\ TookMessage(m)

WideLose ==
    /\ Chance(IF Cardinality(messages) > 12 THEN 500 ELSE 10)
    /\ \E m \in OneOf(messages) : Lose(m) /\ Took("Lose", m.to, m)

\* Offered in every quiet state, so that a walk does not end there.
WideDoNothing ==
    /\ IsQuiet \/ Chance(30)
    /\ \E i \in OneOf(Server) : DoNothing(i) /\ Took("HeartbeatTimeout", i, Nil)

WidePreVote(i) == Chance(3) /\ PreVote(i) /\ Took("ElectionTimeout", i, Nil)

WideStepDown(i) == Chance(4) /\ StepDown(i) /\ Took("HeartbeatTimeout", i, Nil)

WideAdoptTerm == Chance(20) /\ \E m \in OneOf(Arriving) : AdoptTerm(m.to, m) /\ TookMessage(m)

ArrivingOf(type) == OneOf({m \in Arriving : m.type = type})

WideFollowAndRefuse ==
    /\ Chance(30)
    /\ \E m \in ArrivingOf("AppendEntriesRequest") : FollowAndRefuse(m.to, m) /\ TookMessage(m)

WideDropConflict ==
    /\ Chance(500)
    /\ \E m \in ArrivingOf("AppendEntriesRequest") : DropConflict(m.to, m) /\ TookMessage(m)

WideKeepLog ==
    /\ Chance(150)
    /\ \E m \in ArrivingOf("InstallSnapshotRequest") : KeepLog(m.to, m) /\ TookMessage(m)

\* A walk takes the new actions of Next only now and then, because they may always be enabled.
OffersNewAction == Chance(20)
WideNewAction == NewActions /\ OffersNewAction /\ UNCHANGED <<budget, connected>>

\* The kit's checker offers and checks them in every state, and adds this action constraint.
\* TLC would end a walk at a step that the constraint forbids.
FewNewActions == lastStep'.action = "NewAction" => Chance(20)

WideNext ==
    \/ \E i \in MayStand : WideElectionTimeout(i)
    \/ \E i \in Server : WideHeartbeatTimeout(i)
    \/ \E i \in Server : WideClientRequest(i)
    \/ \E i \in Server : WideRestart(i)
    \/ \E i \in Server : WideTakeSnapshot(i)
    \/ \E i \in Server : WideChangeServers(i)
    \/ WideHandle
    \/ WideLose
    \/ WideDoNothing
    \/ \E i \in Server : WidePreVote(i)
    \/ \E i \in Server : WideStepDown(i)
    \/ WideAdoptTerm
    \/ WideFollowAndRefuse
    \/ WideDropConflict
    \/ WideKeepLog
    \/ WideNewAction
    \/ WatchGoals

WideSpec == MCInit /\ connected = Server /\ [][WideNext]_<<mcVars, connected>>

\* Walks never end by themselves, so they leave the verdict on their goals to the command.
WideFailIfOver(open) == TRUE

WideActions ==
    {"ElectionTimeout", "HeartbeatTimeout", "ClientRequest", "Restart", "TakeSnapshot",
     "ChangeServers", "Handle", "Lose", "DoNothing", "PreVote", "StepDown", "AdoptTerm",
     "FollowAndRefuse", "DropConflict", "KeepLog"}
=============================================================================
