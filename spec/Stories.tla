------------------------------- MODULE Stories ------------------------------
(***************************************************************************)
(* Each random walk draws one story, of the kind that Guides.tla lists.    *)
(* An event names a server and its peers. Their new messages then arrive   *)
(* until none is left. All others wait, and arrive only as an event of     *)
(* their own. As in Twins (Bano and others, OPODIS 2021), a story chooses  *)
(* leaders and partitions, and not single messages.                        *)
(*                                                                         *)
(* Every step is a step of Raft.tla. The drawing asks some of its rules    *)
(* who can win and what can commit, but only to choose among steps.        *)
(* Check it with walks only: TLC needs the option -simulate.               *)
(***************************************************************************)
EXTENDS MCElected

VARIABLES
    scene,     \* The server of the last event, its peers, and what it still has to do.
    heldBack,  \* The messages that do not arrive in this scene.
    themes     \* The optional kinds of events in this story.

storyVars == <<scene, heldBack, themes>>

Chance(percent) == RandomElement(1..100) <= percent

\* A set with one random element of `set`, if it has any.
OneOf(set) == IF set = {} THEN {} ELSE {RandomElement(set)}

Mostly(usual, choices) == IF usual \in choices /\ Chance(85) THEN {usual} ELSE OneOf(choices)

\* A set with one subset. Its size is drawn first, so that "nobody" is as likely as "two of them".
SomeOf(set) == UNION {OneOf({c \in SUBSET set : Cardinality(c) = n}) : n \in OneOf(0..Cardinality(set))}

SmallestSets(sets) == {c \in sets : \A other \in sets : Cardinality(c) <= Cardinality(other)}

\* The server times out until it is in `term`, and sends one request to each of `unsent`.
Scene(i, peers, term, unsent) == [server |-> i, peers |-> peers, term |-> term, unsent |-> unsent]

-----------------------------------------------------------------------------
(* Choices. Each is drawn from the set that Raft.tla defines.              *)

StoryRemains(m) == IF "late" \in themes THEN Mostly({}, AsWritten!Remains(m)) ELSE MCRemains(m)
StoryFirstEntries(term) == Mostly(<<>>, AsWritten!FirstEntries(term))
StoryRetryIndexes(s, j) == Mostly(s.matchIndex[j] + 1, AsWritten!RetryIndexes(s, j))
StoryReplyIndexes(s, last) == Mostly(last, AsWritten!ReplyIndexes(s, last))
StoryRestartIndexes(s, reached) == Mostly(BaseIndex(s), AsWritten!RestartIndexes(s, reached))
StoryInstalls(s, m, isNew) == Mostly(isNew, AsWritten!Installs(s, m, isNew))

\* The request of the paper. In some stories it may end early.
StoryRequest(i, s, j) ==
    IF "short" \in themes /\ s.nextIndex[j] \in BaseIndex(s) + 1 .. LastIndex(s) /\ Chance(40)
    THEN AppendEntriesRequest(i, s, j, s.nextIndex[j] - 1, RandomElement(s.nextIndex[j] - 1 .. LastIndex(s)))
    ELSE Request(i, s, j)

\* A leader sends once after an event, and again after a rejection.
StoryReplications(i, s) ==
    LET receivers == IF s.role # Leader THEN {}
                     ELSE scene.unsent \cup {j \in scene.peers : s.nextIndex[j] < nextIndex[i][j]}
    IN  UNION {AllowedSends(i, s, sent) : sent \in {{StoryRequest(i, s, j) : j \in receivers \ {i}}}}

-----------------------------------------------------------------------------
(* Who can win and what can commit, by the rules of Raft.tla. If you       *)
(* rename a rule, or give it other parameters, do the same here.           *)

LikelyVoters(i) ==
    {j \in Configuration(State(i)) \ {i} : LogUpToDate(State(j), RequestVoteRequest(i, State(i), j))}

WinsWith(i, voters) ==
    LET s == [BecomeFollower(State(i)) EXCEPT !.role = Candidate, !.votesGranted = voters \cup {i}]
    IN  CountVotes(i, s, <<>>).role # Candidate

CanBeElected(i) == Belongs(i, State(i)) /\ WinsWith(i, LikelyVoters(i))

CommitsWith(i, s, peers) ==
    LET t == [s EXCEPT !.matchIndex = [j \in Server |-> IF j \in peers THEN LastIndex(s) ELSE @[j]]]
    IN  AdvanceCommitIndex(i, t).commitIndex > s.commitIndex

NextConfigurations(servers) == {c \in SUBSET Server : c # {} /\ DiffersByOne(servers, c)}

LackingACommit == {i \in Server : \E n \in 1..Len(committed) : ~Holds(i, n, committed[n])}

\* Raft has no such server. If there is one, the story ends with its election.
Threats == {i \in LackingACommit : CanBeElected(i)}

\* The servers that can still vote for i in a term.
FreeVoters(i, term) ==
    {j \in LikelyVoters(i) :
        \/ currentTerm[j] < term
        \/ currentTerm[j] = term /\ VoteFree(State(j), [RequestVoteRequest(i, State(i), j) EXCEPT !.term = term])}

\* Nor does Raft have a server that can still win a term which has had a leader.
Usurpers(term) ==
    {i \in Server :
        /\ currentTerm[i] < term /\ \E pair \in elected : pair[1] = term
        /\ Belongs(i, State(i)) /\ WinsWith(i, FreeVoters(i, term))}

-----------------------------------------------------------------------------
(* Events                                                                  *)

Begins(next) == scene' = next /\ heldBack' = messages

Quietly == Begins(Scene(scene.server, {}, 0, {}))

\* A leader cannot start an election, so it restarts first.
TimesOutSoon(i) ==
    IF role[i] = Leader THEN Restart(i) /\ Did("Restart", i, Nil)
    ELSE ElectionTimeout(i) /\ Did("ElectionTimeout", i, Nil)

LatestTerm(servers) == Max({currentTerm[j] : j \in servers})

AsksForVotes(i, voters, term) == TimesOutSoon(i) /\ Begins(Scene(i, voters, term, {}))

Finale ==
    \/ \E i \in OneOf(Threats) : AsksForVotes(i, LikelyVoters(i), LatestTerm(Server) + 1)
    \/ \E term \in {LatestTerm(Server)} : \E i \in OneOf(Usurpers(term)) : AsksForVotes(i, FreeVoters(i, term), term)

\* A server wins, usually with no spare voter. Each log is as likely as any other.
LikelyElection ==
    \E winners \in {{i \in Server : CanBeElected(i)}} :
      \E among \in {IF winners # {scene.server} /\ Chance(90) THEN winners \ {scene.server} ELSE winners} :
        \E drawn \in OneOf({LogOf(j) : j \in among}) : \E i \in OneOf({j \in among : LogOf(j) = drawn}) :
            LET enough == {c \in SUBSET LikelyVoters(i) : WinsWith(i, c)}
            IN  \E voters \in OneOf(IF Chance(80) THEN SmallestSets(enough) ELSE enough) :
                    AsksForVotes(i, voters, LatestTerm(voters \cup {i}) + 1)

\* The next four elections ask no rule, so they also find an edit inside a handler.
BlindElection ==
    \E i \in OneOf(Server) : \E voters \in OneOf(SUBSET (Server \ {i})) :
        AsksForVotes(i, voters, IF Chance(50) THEN 0 ELSE LatestTerm(voters \cup {i}) + 1)

LaggardRuns == \E i \in OneOf(LackingACommit) : AsksForVotes(i, Server \ Leaders, LatestTerm(Server) + 1)

\* A server asks for votes in a term that already has a candidate.
RivalRuns ==
    \E i \in OneOf({j \in Server : currentTerm[j] < LatestTerm(Server)}) : AsksForVotes(i, Server, LatestTerm(Server))

\* A server gets one vote. If that is not enough, it often tries again, with another voter.
SmallElection ==
    \E i \in IF role[scene.server] = Candidate THEN {scene.server} ELSE OneOf(Server \ Leaders) :
        \E j \in OneOf(Server \ {i}) : AsksForVotes(i, {j}, LatestTerm({i, j}) + 1)

\* After its event, a leader reaches nobody, or just enough servers to commit, or any.
Audience(i, s) ==
    LET others == Configuration(s) \ {i}
        enough == {c \in SUBSET others : CommitsWith(i, s, c)}
    IN  IF s # State(i) /\ Chance(35) THEN {{}}
        ELSE IF Chance(60) /\ enough # {} THEN OneOf(SmallestSets(enough)) ELSE SomeOf(others)

Tells(i) == \E s \in {State(i)'} : \E peers \in Audience(i, s) : Begins(Scene(i, peers, 0, peers))

RequestEvent(i) == \E v \in OneOf(Value) : ClientRequest(i, v) /\ Did("ClientRequest", i, v) /\ Tells(i)

ChangeEvent(i) ==
    \E servers \in OneOf(IF Chance(15) THEN SUBSET Server ELSE NextConfigurations(Configuration(State(i)))) :
        ChangeServers(i, servers) /\ Did("ChangeServers", i, servers) /\ Tells(i)

HeartbeatEvent(i) == HeartbeatTimeout(i) /\ Did("HeartbeatTimeout", i, Nil) /\ Tells(i)

\* Usually it is the server of the last event. A leader then sends to some servers.
SnapshotEvent ==
    \E i \in IF Chance(60) THEN {scene.server} ELSE OneOf(Server) :
        \E index \in OneOf({n \in InLog(i) : n <= commitIndex[i] \/ Chance(20)}) :
            /\ TakeSnapshot(i, index) /\ Did("TakeSnapshot", i, index)
            /\ IF role[i] = Leader THEN Tells(i) ELSE Quietly

CrashEvent ==
    \E i \in OneOf({j \in Server : commitIndex[j] > 0 \/ j \in scene.peers \/ Chance(30)}) :
        Restart(i) /\ Did("Restart", i, Nil) /\ Quietly

Arrives(m) == Handle(m) /\ Did("Handle" \o m.type, m.to, m)

\* An old message arrives, and so does its answer. Often it is one to the server of the last event.
OldMessageArrives ==
    \E pool \in {IF Chance(50) THEN {m \in messages : m.to = scene.server} ELSE messages} :
        \E type \in OneOf({m.type : m \in pool}) : \E m \in OneOf({n \in pool : n.type = type}) :
            Arrives(m) /\ Begins(Scene(scene.server, {m.from, m.to}, 0, {}))

\* One server takes an action that you have added to Next, and some servers hear of it.
NewActionEvent ==
    \E i \in IF Chance(50) THEN {scene.server} ELSE OneOf(Server) : \E peers \in SomeOf(Server \ {i}) :
        /\ NewActions /\ lastStep'.server = i
        /\ Begins(Scene(i, peers, 0, IF Chance(50) THEN peers ELSE {}))

\* The walk takes one of the events on offer. A new leader usually acts before the next election.
DrawnEvent ==
    \/ (scene.term > 0 /\ scene.server \in Leaders => Chance(10)) /\ LikelyElection
    \/ "blind" \in themes /\ Chance(30) /\ (BlindElection \/ LaggardRuns \/ RivalRuns)
    \/ "blind" \in themes /\ Chance(IF role[scene.server] = Candidate THEN 80 ELSE 20) /\ SmallElection
    \/ \E i \in IF scene.server \in Leaders /\ Chance(90) THEN {scene.server} ELSE OneOf(Leaders) :
           \/ ("changes" \in themes /\ CommittedInOwnTerm(State(i)) => Chance(30)) /\ RequestEvent(i)
           \/ "changes" \in themes /\ ChangeEvent(i)
           \/ Chance(40) /\ HeartbeatEvent(i)
    \/ "snapshots" \in themes /\ SnapshotEvent
    \/ "crashes" \in themes /\ Chance(60) /\ CrashEvent
    \/ "late" \in themes /\ OldMessageArrives
    \/ Chance(50) /\ NewActionEvent

-----------------------------------------------------------------------------
(* Between two events                                                      *)

Arriving == {m \in messages \ heldBack : {m.from, m.to} \subseteq scene.peers \cup {scene.server}}

\* A copy waits. In a story with late messages, so do some of those that would arrive next.
Delivers(arriving) ==
    \E m \in OneOf(arriving) :
        /\ Arrives(m)
        /\ heldBack' = heldBack \cup (messages' \cap {m})
                          \cup (IF "late" \in themes /\ Chance(25) THEN messages' \ messages ELSE {})
        /\ UNCHANGED scene

StoryStep ==
    LET i == scene.server
    IN  IF currentTerm[i] < scene.term /\ role[i] # Leader
        THEN TimesOutSoon(i) /\ Begins(scene)
        ELSE IF scene.unsent # {} /\ role[i] = Leader
        THEN /\ HeartbeatTimeout(i) /\ Did("HeartbeatTimeout", i, Nil)
             /\ scene' = [scene EXCEPT !.unsent = {}]
             /\ heldBack' = heldBack \ {Request(i, State(i), j) : j \in scene.unsent}
        ELSE IF Arriving # {} THEN Delivers(Arriving)
        ELSE IF Threats \cup Usurpers(LatestTerm(Server)) # {} /\ Chance(90) THEN Finale ELSE DrawnEvent

\* The percentage of stories with each theme.
Odds == [changes |-> 60, snapshots |-> 30, crashes |-> 30, late |-> 30, short |-> 30, blind |-> 30]

\* The first step draws the themes, because TLC computes the initial states only once.
DrawnStep ==
    /\ StoryStep
    /\ themes' = IF lastStep.action = "Init" THEN {t \in DOMAIN Odds : Chance(Odds[t])} ELSE themes
    /\ UNCHANGED budget

StoryInit ==
    /\ ElectedInit
    /\ scene = Scene(CHOOSE i \in InitialServers : TRUE, {}, 0, {})
    /\ heldBack = {}
    /\ themes = {}

StoryNext == DrawnStep \/ WatchGoals

StorySpec == StoryInit /\ [][StoryNext]_<<mcVars, elected, storyVars>>

\* Walks never end by themselves, so they leave the verdict on their goals to the command.
StoryFailIfOver(open) == TRUE
=============================================================================
