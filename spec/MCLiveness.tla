----------------------------- MODULE MCLiveness -----------------------------
(***************************************************************************)
(* Liveness: the cluster makes progress.                                   *)
(*                                                                         *)
(* This model assumes that servers and network do not stop while there is  *)
(* something to do. No message is lost or duplicated, and no server        *)
(* crashes, because those budgets are 0. There is no SYMMETRY and no VIEW, *)
(* because TLC's check of liveness would not be sound with them.           *)
(***************************************************************************)
EXTENDS MCRaft

\* Whether there is something to do:
\* a message can arrive, a timer can go off, a client can send a request, or a leader can replicate.
Busy ==
    \/ messages # {}
    \/ budget.ElectionTimeout > 0 /\ \E i \in MayStand : role[i] # Leader
    \/ budget.ClientRequest > 0 /\ Leaders # {}
    \/ \E i \in Leaders : MCReplications(i, State(i)) # {}

\* The system does not stop while it is busy, and no server ignores its messages forever. This is
\* weak fairness, with the conditions of the steps written out. It is sufficient because every
\* budget is finite: the only possible cycle of a correct Raft is a leader that repeats a request
\* while the response is on its way. WF would say the same, but TLC evaluates ENABLED for it in every
\* state. With WF for the handlers of each server, TLC found 376 states a minute. WF of MCNext alone
\* is not enough, because it may ignore a server forever.
Fairness ==
    /\ []<>~Busy \/ []<><<TRUE>>_vars
    /\ \A i \in Server :
        \/ []<>(\A m \in messages : m.to # i)
        \/ []<><<lastStep'.server = i /\ lastStep'.action \notin {"HeartbeatTimeout",
                "ElectionTimeout", "ClientRequest"}>>_vars

\* Whether a response tells a leader nothing new, while it has nothing to send. MCReplications then
\* offers no step, and the response would stay in the network for ever.
IsOldNews(m) ==
    LET s == State(m.to)
    IN  /\ m.type \in {"AppendEntriesResponse", "InstallSnapshotResponse"}
        /\ Leads(s) /\ m.term = s.currentTerm /\ m.matchIndex <= s.matchIndex[m.from]
        /\ m.type = "AppendEntriesResponse" /\ ~m.success => s.nextIndex[m.from] = s.matchIndex[m.from] + 1
        /\ MCReplications(m.to, s) = {}

HearsOldNews == \E m \in messages : IsOldNews(m) /\ Lose(m) /\ Delivered("Handle" \o m.type, m.to, m)

MCLiveSpec == MCInit /\ [][MCNext \/ HearsOldNews]_mcVars /\ Fairness

\* Each step that Fairness demands is possible. Otherwise a run that is stuck would be unfair, and
\* TLC would leave it out. The kit's checker adds this invariant, also before `raft-lab spec tlc`.
FairnessHidesNothing ==
    /\ \A i \in {m.to : m \in messages} :
           \E m \in messages : m.to = i /\ (IsOldNews(m) \/ ENABLED Handle(m))
    /\ Busy /\ messages = {} => ENABLED (MCNext /\ vars' # vars)

\* A leader is elected.
LeaderComes == <>(Leaders # {})

\* A client's command is committed, and some server applies it.
RequestCommits == <>(\E n \in 1..Len(committed) : committed[n].payload.kind = "command")

\* In the end, every server has applied all committed entries.
EverybodyLearns == <>[](\A i \in Server : applied[i] = committed)

\* In the end, a leader knows that every server has its whole log. There need not be a leader, so this
\* also holds when the budgets are used up after an election or a crash.
EverybodyFollows ==
    <>[](\A i \in Leaders : \A j \in Server \ {i} : matchIndex[i][j] = LastIndex(LogOf(i)))
=============================================================================
