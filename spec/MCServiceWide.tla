---------------------------- MODULE MCServiceWide ----------------------------
(***************************************************************************)
(* Random walks through all of Service.tla: any server leads, and crashes, *)
(* evictions, snapshots and reads mix. As in MCWide.tla, random guards     *)
(* make steps more or less likely. TLC needs the option -simulate.         *)
(***************************************************************************)
EXTENDS MCService

Chance(perMille) == RandomElement(1..1000) <= perMille
OneOf(set)       == IF set = {} THEN {} ELSE {RandomElement(set)}

\* At most one element of `set`, which usually passes the test.
Usually(set, Test(_)) == OneOf(IF Chance(150) THEN set ELSE {x \in set : Test(x)})

\* Two servers take most steps. Five would spend a walk on applying the same entries.
IsBusy(i) == IF i \in Active \cup leaders THEN TRUE ELSE Chance(30)

LastTerm      == Cardinality(DOMAIN leaderLog)
IsBehind(i)   == currentTerm[i] < LastTerm \/ commitIndex[i] < Len(committed)
IsWanted(r)   == IF r.type = "register" THEN session[r.client] = Nil ELSE IsAwaited(r.client, r)
IsNewTo(i, r) == IsWanted(r) /\ \A w \in waiting[i] : w.request # r
IsLatest(p)   == \E i \in leaders : read[i] # Nil /\ read[i].term = p.term /\ read[i].round = p.round

Plain == INSTANCE IdealLog

WideFirstEntries(t) == OneOf(Plain!FirstEntries(t))
WideInheritances(t) == OneOf(Plain!Inheritances(t))

-----------------------------------------------------------------------------
(* Steps                                                                   *)

\* The old leader usually notices nothing, and can already answer reads.
WideElect ==
    /\ Chance(IF \A i \in leaders : currentTerm[i] < LastTerm THEN 1000
              ELSE IF \A i \in leaders : KnowsAllCommits(i) THEN 300 ELSE 50)
    /\ \E t \in {LastTerm + 1} \cap Term, i \in Usually(Server, LAMBDA j : j \in Active \ leaders) :
           \E voters \in Usually({v \in SUBSET Server : i \in v /\ IsMajority(v)}, LAMBDA v : v \cap leaders = {}) :
               Elect(i, t, voters) /\ OnlyTheLogChanges

WideCommit(i) ==
    i \in leaders /\ \E n \in OneOf(commitIndex[i] + 1 .. Len(LogOf(i))) : Commit(i, n) /\ OnlyTheLogChanges

WideFollow(i) ==
    /\ IsBusy(i) /\ Chance(IF ~IsBehind(i) THEN 5 ELSE IF i \in leaders THEN 80 ELSE 300)
    /\ \E t \in OneOf({currentTerm[i], LastTerm}), n \in OneOf(commitIndex[i] .. Len(committed)) :
           Follow(i, t, n) /\ OnlyTheLogChanges

WideReceiveWrite(i)     == IsBusy(i) /\ \E r \in Usually(Writes, LAMBDA w : IsNewTo(i, w)) : ReceiveWrite(i, r)
WideReceiveDuplicate(i) == IsBusy(i) /\ \E r \in Usually(Writes, IsWanted) : ReceiveDuplicate(i, r) /\ SendsNews
WideApply(i)            == IsBusy(i) /\ Apply(i)
WideTakeSnapshot(i)     == Chance(40) /\ TakeSnapshot(i)
WideRestore(i)          == IsBusy(i) /\ \E snapshot \in OneOf(snapshots) : Restore(i, snapshot)
WideRestart(i)          == IsBusy(i) /\ Chance(20) /\ Restart(i)
WideReceiveEarlyGet(i)  == Chance(300) /\ PacketsOf("get") # {} /\ ReceiveEarlyGet(i)

WideReceiveGet(i) ==
    /\ IsBusy(i) /\ Chance(IF read[i] # Nil /\ IsWanted(read[i].request) THEN 50 ELSE 1000)
    /\ \E r \in Usually(PacketsOf("get"), IsWanted) : ReceiveGet(i, r)

WideReceiveProbe ==
    \E p \in Usually(PacketsOf("probe"), IsLatest), i \in Server : Chance(500) /\ ReceiveProbe(i, p) /\ SendsNews

\* The client without a session registers late, and c1 reads its replies late.
WideAskForSession(c)  == Chance(IF c \in Registered THEN 1000 ELSE 30) /\ AskForSession(c) /\ SendsNews
WideReceiveSession(c) == \E p \in Usually(PacketsOf("registered"), LAMBDA q : q.client = c) : ReceiveSession(c, p)
WideCall(c)           == \E type \in OneOf({"append", "get"}) : Call(c, type)
WideReturn(c)         == Chance(IF c = c1 THEN 200 ELSE 1000) /\ MCReturn(c)

\* Keeps a walk from ending in a quiet state.
WideWait == (\A i \in Active : lastApplied[i] >= commitIndex[i]) /\ UNCHANGED vars

WideNext ==
    \/ WideElect \/ WideReceiveProbe
    \/ \E i \in Server :
           \/ WideCommit(i) \/ WideFollow(i) \/ WideReceiveWrite(i) \/ WideReceiveDuplicate(i) \/ WideApply(i)
           \/ WideTakeSnapshot(i) \/ WideRestore(i) \/ WideRestart(i)
           \/ WideReceiveEarlyGet(i) \/ WideReceiveGet(i) \/ MCAnswerGet(i)
    \/ \E c \in Client : WideAskForSession(c) \/ WideReceiveSession(c) \/ WideCall(c) \/ WideReturn(c) \/ MCGiveUp(c)
    \/ WideWait
    \/ WatchGoals

ServiceWideSpec == Init /\ [][WideNext]_vars

\* Walks never end by themselves, so they leave the verdict on their goals to the command.
WideFailIfOver(open) == TRUE

-----------------------------------------------------------------------------
(* Smaller properties. They fail before a client sees the harm, which few  *)
(* walks would reach.                                                      *)

\* The configuration replaces Latest with Value. So a read must see each write that was committed
\* before its call, even one that has not returned.
IsCorrect(reply) ==
    LET call == CallOf(ItemOf(reply))
    IN  /\ IsPrefix(reply.output, Value) /\ IsPrefix(call.after, reply.output)
        /\ call.type = "append" => reply.output # <<>> /\ reply.output[Len(reply.output)] = ItemOf(reply)

RepliesAreCorrect == [][\A reply \in packets' \ packets : reply.type = "reply" => IsCorrect(reply)]_vars

\* No confirmation counts for a read that arrives later.
RoundsAreNew ==
    [][\A i \in Server : read'[i] \notin {read[i], Nil} => \A p \in PacketsOf("confirm") : ~Counts(p, read'[i])]_vars

\* A request belongs to at most one session. Two sessions could each execute it.
SessionsAreUnique ==
    \A i \in Server, c \in Client :
        session[c] # Nil => Cardinality(Find(replicated[i], [client |-> c, session |-> session[c]])) <= 1
=============================================================================
