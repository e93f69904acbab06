------------------------------- MODULE Shadow -------------------------------
(* Raft.tla implements Core.tla. A handler of Raft.tla is several steps of *)
(* Core.tla, so Core runs beside Raft, and Raft waits until Core has       *)
(* caught up. Core's variables change only by Core's own actions. If none  *)
(* of them can do what Raft did, CoreKeepsUp fails.                        *)
(* The kit adds this module to a model: `raft-lab spec LinkedFigure8`.     *)
EXTENDS MCRaft

VARIABLES term, coreRole, coreLog, commit, requests, votes, appendsSent, acks
VARIABLES elections, written, changes, commits

C == INSTANCE Core WITH role <- coreRole, log <- coreLog, appends <- appendsSent

coreVars == <<term, coreRole, coreLog, commit, requests, votes, appendsSent, acks,
              elections, written, changes, commits>>

WholeLog(i) == snapshot[i].data \o log[i]
RoleOf(i)   == IF role[i] = Candidate /\ ~Campaigns(i) THEN Follower ELSE role[i]

Heard(i)      == {m \in appendsSent : m.term = term[i]}
Electors(i)   == {v.from : v \in {w \in votes : w.to = i /\ w.term = term[i]}}
Ackers(i, n)  == {a.from : a \in {b \in acks : b.index = n /\ b.term = term[i]}}
Common(a, b)  == SubSeq(a, 1, Max({n \in 0..Len(a) : IsPrefix(SubSeq(a, 1, n), b)}))
NewAcks(i)    == {n \in {m.matchIndex : m \in {r \in messages :
                     r.from = i /\ r.term = term[i] /\ "matchIndex" \in DOMAIN r}} : n > 0 /\ i \notin Ackers(i, n)}

\* The step that Core owes for server i.
Owes(i) ==
    LET sameLog == coreLog[i] = WholeLog(i) IN
    IF term[i] # currentTerm[i] THEN (IF votedFor[i] = i THEN "Campaign" ELSE "Follow")
    ELSE IF votedFor[i] # Nil /\ [from |-> i, term |-> term[i], to |-> votedFor[i]] \notin votes THEN "Vote"
    ELSE IF coreRole[i] # Leader /\ role[i] = Leader THEN "Win"
    \* A removed server can win, commit its removal and step down in one handler.
    ELSE IF coreRole[i] = Candidate /\ ~sameLog /\ Heard(i) = {} THEN "Win"
    ELSE IF coreRole[i] = Leader /\ ~sameLog THEN "Write"
    ELSE IF coreRole[i] = Leader /\ C!OfOwnTerm(i, coreLog[i]) /\ i \notin Ackers(i, Len(coreLog[i])) THEN "Store"
    ELSE IF coreRole[i] = Leader /\ ~IsPrefix(applied[i], commit[i]) THEN "Commit"
    ELSE IF coreRole[i] # RoleOf(i) \/ Len(applied[i]) < Len(commit[i]) THEN "Follow"
    ELSE IF ~IsPrefix(coreLog[i], WholeLog(i)) THEN "Truncate"
    ELSE IF ~sameLog THEN "Extend"
    ELSE IF commit[i] # applied[i] THEN "Learn"
    ELSE IF NewAcks(i) # {} THEN "Acknowledge"
    ELSE IF role[i] = Leader /\ [term |-> term[i], log |-> coreLog[i], commit |-> commit[i]] \notin appendsSent
         THEN "Send"
    ELSE "nothing"

\* Each of these steps must bring Core closer, or Raft could wait for ever without a failure.
Pays(i, step) ==
    \/ step = "Campaign" /\ C!Campaign(i, currentTerm[i])
    \/ step = "Follow"   /\ RoleOf(i) = Follower /\ C!Follow(i, currentTerm[i], Common(commit[i], applied[i]))
    \/ step = "Vote"     /\ \E r \in requests : r.from = votedFor[i] /\ C!Vote(i, r)
    \/ step = "Win"      /\ C!Win(i, Electors(i))
    \/ step = "Write"    /\ C!Write(i, WholeLog(i))
    \/ step = "Store"    /\ C!Store(i, coreLog[i])
    \/ step = "Commit"   /\ C!Commit(i, applied[i], Ackers(i, Len(applied[i])))
    \/ step = "Send"     /\ C!Send(i)
    \/ step = "Truncate" /\ \E m \in Heard(i) : C!Truncate(i, m, Common(coreLog[i], WholeLog(i)))
    \/ step = "Extend"   /\ \E m \in Heard(i) : C!Extend(i, m, coreLog[i], WholeLog(i))
    \/ step = "Learn"    /\ \E m \in Heard(i) : C!Learn(i, m, applied[i])
    \/ step = "Acknowledge" /\ Max(NewAcks(i)) <= Len(coreLog[i])
                            /\ \E m \in Heard(i) : C!Acknowledge(i, m, SubSeq(coreLog[i], 1, Max(NewAcks(i))))

Behind == {i \in Server : Owes(i) # "nothing"}

\* Raft takes its next step only then.
IsLevel == Behind = {}

CatchUp ==
    \/ \E i \in Behind : \E step \in {Owes(i)} : Pays(i, step)
    \/ WatchGoals /\ UNCHANGED coreVars

CoreKeepsUp == \A i \in Behind : \A step \in {Owes(i)} : ENABLED Pays(i, step)

\* No guard of Core reads its history.
CoreView == <<Behind, term, coreRole, coreLog, commit, C!network>>
=============================================================================
