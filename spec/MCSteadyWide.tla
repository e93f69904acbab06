---------------------------- MODULE MCSteadyWide ----------------------------
(***************************************************************************)
(* Random walks through RaftSteady.tla, with crashes, snapshots, changes   *)
(* and partitions. The choices are those of MCRaft.tla, because            *)
(* RefinesRaft evaluates them again. TLC needs the option -simulate.       *)
(***************************************************************************)
EXTENDS MCWide, MCSteady

WhenLonely(i, perMille) == Chance(IF IsQuiet /\ ~HasLeader /\ i \in connected THEN perMille ELSE 10)

Asks(i)       == WhenLonely(i, 200) /\ RequestPreVotes(i) /\ Took("RequestPreVotes", i, Nil)
EndsLease(i)  == WhenLonely(i, 800) /\ EndLease(i) /\ Took("EndLease", i, Nil)
StepsDown(i)  == Chance(50) /\ CheckQuorum(i) /\ Took("CheckQuorum", i, Nil)
Aborts(i)     == Chance(200) /\ AbortTransfer(i) /\ Took("AbortTransfer", i, Nil)
HandsOver(i)  == Chance(500) /\ SendTimeoutNow(i) /\ Took("SendTimeoutNow", i, Nil)
Transfers(i)  ==
    Chance(60) /\ \E j \in OneOf(Server) : TransferLeadership(i, j) /\ Took("TransferLeadership", i, j)

\* Signals stay for ever, so most deliveries would change nothing.
TakesSignal(m) ==
    /\ Chance(IF m.term >= currentTerm[m.to] THEN 500 ELSE 20)
    /\ \/ HandleSignal(m) /\ <<vars, steadyVars>>' # <<vars, steadyVars>> /\ TookMessage(m)
       \/ LearnTerm(m.to, m) /\ Took("LearnTerm", m.to, m)

Beats(i)     == WideHeartbeatTimeout(i) /\ KeepNotes(i)
Compacts(i)  == WideTakeSnapshot(i) /\ KeepNotes(i)
Appends(i)   == MayAppend(i) /\ (WideClientRequest(i) \/ WideChangeServers(i)) /\ KeepNotes(i)
Crashes(i)   == WideRestart(i) /\ Note(i, NoNotes, {})
TakesMessage == WideHandle /\ RenewLease(lastStep'.server, lastStep'.input)
LosesMessage == WideLose /\ UNCHANGED steadyVars

\* Keeps a walk from ending in a quiet state.
Waits == IsQuiet /\ UNCHANGED <<vars, steadyVars>> /\ \E i \in OneOf(Server) : Took("Wait", i, Nil)

WideWatchGoals == MCWatchGoals /\ UNCHANGED connected

\* Like RequestsCanBeHandled of ModelChecks.tla.
PreVotesCanBeHandled ==
    \A m \in signals :
        m.type = "PreVoteRequest" /\ m.from \in LastStepServers => ENABLED HandleSignal(m)

SteadyWideNext ==
    \/ \E i \in Server :
           \/ Asks(i) \/ EndsLease(i) \/ StepsDown(i) \/ Transfers(i) \/ HandsOver(i) \/ Aborts(i)
           \/ Beats(i) \/ Compacts(i) \/ Appends(i) \/ Crashes(i)
    \/ \E m \in signals : TakesSignal(m)
    \/ TakesMessage \/ LosesMessage \/ Waits
    \/ WideNewAction
    \/ WideWatchGoals

SteadyWideSpec ==
    MCInit /\ SteadyInit /\ connected = Server /\ [][SteadyWideNext]_<<allVars, connected>>
=============================================================================
