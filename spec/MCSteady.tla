------------------------------ MODULE MCSteady ------------------------------
(***************************************************************************)
(* Two servers elect a leader by pre-vote. It gets a command, and hands    *)
(* over or steps down, in every order.                                     *)
(*                                                                         *)
(* The model uses the budgets of MCRaft.tla. A round of pre-votes counts   *)
(* as an election timeout, a transfer as a change, and CheckQuorum as a    *)
(* crash.                                                                  *)
(***************************************************************************)
EXTENDS MCRaft, RaftSteady

allVars == <<mcVars, steadyVars>>

-----------------------------------------------------------------------------
(* PROPERTIES. Like those of RaftProperties.tla, they use no rule.         *)

Grants(some)      == {m \in some : m.type = "PreVoteResponse" /\ m.granted}
TimeoutNows(some) == {m \in some : m.type = "TimeoutNow"}

\* Every step is a step of Raft.tla, or changes none of its variables, or only adopts a term.
AdoptsTerm(m) == m.term > currentTerm[m.to] /\ Step(m.to, UpdateTerm(State(m.to), m), {})
RefinesRaft   == [][(\E m \in signals : AdoptsTerm(m)) \/ Next]_vars

\* An election follows pre-votes from a majority, or a TimeoutNow, of the term before it.
ElectionIsInvited ==
    [][\A i \in Server :
        currentTerm'[i] > currentTerm[i] /\ votedFor'[i] = i =>
            LET mine == {m \in signals : m.to = i /\ m.term = currentTerm[i]}
            IN  \/ TimeoutNows(mine) # {}
                \/ IsMajority({i} \cup {m.from : m \in Grants(mine)}, NewestConfiguration(i))]_allVars

\* Neither a leader nor a follower with a lease grants a pre-vote.
LeaseIsKept ==
    [][\A m \in Grants(signals' \ signals) : role[m.from] # Leader /\ ~notes[m.from].lease]_allVars

\* A server that has applied an entry grants no pre-vote to a server that lacks it.
LaggardGetsNoPreVote ==
    [][\A m \in Grants(signals' \ signals) : HoldsUpTo(m.to, m.from, commitIndex[m.from])]_allVars

\* TimeoutNow goes to a server that has the leader's whole log, unless it is in a later term.
TargetIsUpToDate ==
    [][\A m \in TimeoutNows(signals' \ signals) :
        currentTerm[m.to] <= m.term => HoldsUpTo(m.to, m.from, LastIndex(LogOf(m.from)))]_allVars

\* The log of a leader does not grow during a transfer.
TransferStopsTheLog ==
    [][\A i \in Server : notes'[i].target # Nil => Len(log'[i]) <= Len(log[i])]_allVars

\* The model lists the actions again, with their budgets. SteadyNext must have them, too.
StepsAreSteady == [][SteadyNext]_<<vars, steadyVars>>

-----------------------------------------------------------------------------
(* WITNESSES, as in MCRaft.tla.                                            *)

HasSnapshot == snapshot[lastStep.server].lastIncludedIndex > 0

SteadyClaim(witness) ==
    CASE witness = "NothingIsCommitted" -> NothingIsCommitted
      [] witness = "NoSecondLeader"     -> NoSecondLeader
      [] witness = "NoLeaseIsTested"    -> \A m \in signals :
             m.type = "PreVoteRequest" /\ m.term = currentTerm[m.to] => ~notes[m.to].lease
      [] witness = "NoTargetLeads"      -> \A m \in TimeoutNows(signals) :
             role[m.to] = Leader => \E grant \in Grants(signals) : grant.to = m.to
      [] witness = "NoLeaderStepsDown"  -> \A i \in Server :
             role[i] = Follower /\ log[i] # <<>> => votedFor[i] # i
      [] witness = "NoChangeIsCommitted"   -> NoChangeIsCommitted
      [] witness = "NoSnapshotIsInstalled" -> NoSnapshotIsInstalled
      [] witness = "NoRestartFromASnapshot"  -> lastStep.action = "Restart" => ~HasSnapshot
      [] witness = "NoStepDownWithASnapshot" -> lastStep.action = "CheckQuorum" => ~HasSnapshot
      [] witness = "NoStepDownInAChange"     -> lastStep.action = "CheckQuorum" =>
             NoChangeUnderWay(State(lastStep.server))

-----------------------------------------------------------------------------
(* The model.                                                              *)

Pays(kind, action, i, input) == budget' = [budget EXCEPT ![kind] = @ - 1] /\ Did(action, i, input)
Free(action, i, input)       == UNCHANGED budget /\ Did(action, i, input)

MCRequestPreVotes(i) ==
    CanSpend("ElectionTimeout") /\ RequestPreVotes(i) /\ Pays("ElectionTimeout", "RequestPreVotes", i, Nil)

MCTransferLeadership(i, j) ==
    CanSpend("ChangeServers") /\ TransferLeadership(i, j) /\ Pays("ChangeServers", "TransferLeadership", i, j)

MCCheckQuorum(i)    == CanSpend("Restart") /\ CheckQuorum(i) /\ Pays("Restart", "CheckQuorum", i, Nil)
MCEndLease(i)       == EndLease(i) /\ Free("EndLease", i, Nil)
MCSendTimeoutNow(i) == SendTimeoutNow(i) /\ Free("SendTimeoutNow", i, Nil)
MCAbortTransfer(i)  == AbortTransfer(i) /\ Free("AbortTransfer", i, Nil)
MCLearnTerm         == \E m \in signals : LearnTerm(m.to, m) /\ Free("LearnTerm", m.to, m)
MCHandleSignal      == \E m \in signals : HandleSignal(m) /\ Free("Handle" \o m.type, m.to, m)
MCLead(i)           == (MCHeartbeatTimeout(i) \/ (MayAppend(i) /\ MCClientRequest(i))) /\ KeepNotes(i)

MCHandle ==
    \E m \in messages : Handle(m) /\ RenewLease(m.to, m) /\ Delivered("Handle" \o m.type, m.to, m)

\* Replaces NewActions: the actions of SteadyNext that the models do not list.
NewSteadyActions == FALSE

MCWatchGoals == WatchGoals /\ UNCHANGED steadyVars

MCSteadyNext ==
    \/ \E i \in MayStand : MCRequestPreVotes(i)
    \/ \E i, j \in Server : MCTransferLeadership(i, j)
    \/ \E i \in Server :
           MCCheckQuorum(i) \/ MCEndLease(i) \/ MCSendTimeoutNow(i) \/ MCAbortTransfer(i) \/ MCLead(i)
    \/ MCLearnTerm
    \/ MCHandleSignal
    \/ MCHandle
    \/ MCNewAction
    \/ MCWatchGoals

MCSteadySpec == MCInit /\ SteadyInit /\ [][MCSteadyNext]_allVars

\* A denial has no effect once its receiver knows its term.
SteadyView ==
    <<MCView, notes,
      {m \in signals : m.type # "PreVoteResponse" \/ m.granted \/ m.term > currentTerm[m.to]}>>
=============================================================================
