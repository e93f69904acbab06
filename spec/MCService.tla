------------------------------ MODULE MCService ------------------------------
(***************************************************************************)
(* A finite version of Service.tla. Each model MCService*.cfg sets its     *)
(* constants. This module only removes behaviours, so every counterexample *)
(* is real: see StepsAreService.                                           *)
(***************************************************************************)
EXTENDS Service, ModelGoals

CONSTANTS
    s1, s2, c1, c2,
    Plan,            \* For each client, the types of its calls, in order.
    MaxEntries,      \* The length of a log at which a leader accepts no more requests.
    MaxRounds,       \* The number of rounds that a leader starts.
    MayCrash,        \* The servers that may crash, any number of times.
    MaySnapshot      \* The servers that may take snapshots.

Plans(first, second) == (c1 :> first) @@ (c2 :> second)

OneWriteEach  == Plans(<<"append">>, <<"append">>)
TwoAndOne     == Plans(<<"append", "append">>, <<"append">>)
WriteAndReads == Plans(<<"append">>, <<"get", "get">>)

\* s1 leads the odd terms, and s2 the even ones. The other server only votes and confirms.
LeaderOf(t) == IF t % 2 = 1 THEN s1 ELSE s2
Active      == {s1, s2}

\* A leader starts its term without a no-op. ReceiveEarlyGet still proposes one.
NoFirstEntries(t) == {<<>>}

-----------------------------------------------------------------------------
(* Steps                                                                   *)

\* Terms are used in order. The old leader does not vote, so it leads on until it learns the term.
MCElect(t) ==
    /\ DOMAIN leaderLog = 1 .. t - 1
    /\ Elect(LeaderOf(t), t, Server \ {LeaderOf(t + 1)}) /\ OnlyTheLogChanges

MCCommit(i) == i \in leaders /\ \E n \in 1..Len(LogOf(i)) : Commit(i, n) /\ OnlyTheLogChanges

\* A server hears from the latest leader, and learns its term and all commits.
MCFollow(i) ==
    /\ leaderLog # <<>> /\ i # LeaderOf(Len(leaderLog)) /\ commitIndex[i] < Len(committed)
    /\ Follow(i, Len(leaderLog), Len(committed)) /\ OnlyTheLogChanges

\* Some steps only send. The checker need not look at them if the packet was sent before.
SendsNews == packets' # packets

HasRoom(i) == IF i \in leaders THEN Len(LogOf(i)) < MaxEntries ELSE TRUE

MCReceiveWrite(i)     == HasRoom(i) /\ \E r \in Writes : ReceiveWrite(i, r)
MCReceiveDuplicate(i) == \E r \in Writes : ReceiveDuplicate(i, r) /\ SendsNews
MCReceiveEarlyGet(i)  == HasRoom(i) /\ PacketsOf("get") # {} /\ ReceiveEarlyGet(i)

\* A get that has returned gets no new round.
MCReceiveGet(i) ==
    /\ IF read[i] = Nil THEN TRUE ELSE read[i].round < MaxRounds
    /\ \E r \in PacketsOf("get") :
           /\ IsAwaited(r.client, r) /\ (IF read[i] = Nil THEN TRUE ELSE read[i].request # r)
           /\ ReceiveGet(i, r)

MCReceiveProbe(i)   == MaxRounds > 0 /\ \E p \in PacketsOf("probe") : ReceiveProbe(i, p) /\ SendsNews
MCAnswerGet(i)      == MaxRounds > 0 /\ AnswerGet(i) /\ SendsNews
MCRestart(i)        == i \in MayCrash /\ Restart(i)
MCRestore(i)        == MaySnapshot # {} /\ \E snapshot \in snapshots : Restore(i, snapshot)
MCTakeSnapshot(i)   == snapshots = {} /\ TakeSnapshot(i)
MCAskForSession(c)  == calls[c] = <<>> /\ AskForSession(c)
MCReceiveSession(c) == calls[c] = <<>> /\ \E p \in PacketsOf("registered") : ReceiveSession(c, p)
MCCall(c)           == Len(calls[c]) < Len(Plan[c]) /\ Call(c, Plan[c][Len(calls[c]) + 1])
MCReturn(c)         == \E p \in PacketsOf("reply") : Return(c, p)
MCGiveUp(c)         == Registered # Client /\ \E p \in PacketsOf("evicted") : GiveUp(c, p)

-----------------------------------------------------------------------------
(* WITNESSES. Each one claims that a kind of state is never reached.       *)
(* A model lists those that it must refute (see ModelGoals.tla).           *)

Payloads(log) == {log[n].payload : n \in 1..Len(log)}

NotAllReturn == \E c \in Client : Len(calls[c]) < Len(Plan[c]) \/ IsOpen(c)
NoCopyIsCommitted == Cardinality(Payloads(committed)) = Len(committed)
NoIndexIsReused ==
    \A i \in Server : \A w \in waiting[i] :
        w.index <= commitIndex[i] => committed[w.index].payload = w.request
NoSnapshotIsAhead ==
    \A i \in Server, snapshot \in snapshots : snapshot.index \notin lastApplied[i] + 1 .. commitIndex[i]
NoExecutedWriteIsGivenUp == \A k \in 1..Len(Value) : Value[k] \notin Items("append", "unknown")
NobodyRegistersAgain == \A c \in Registered : session[c] \in {0, Nil}
NoReadSeesAWrite == \A item \in Items("get", "returned") : CallOf(item).output = <<>>
NoOldLeaderReads == \A i \in leaders : read[i] # Nil => read[i].index >= Len(committed)

Claim(witness) ==
    CASE witness = "NotAllReturn"             -> NotAllReturn
      [] witness = "NoCopyIsCommitted"        -> NoCopyIsCommitted
      [] witness = "NoIndexIsReused"          -> NoIndexIsReused
      [] witness = "NoSnapshotIsAhead"        -> NoSnapshotIsAhead
      [] witness = "NoExecutedWriteIsGivenUp" -> NoExecutedWriteIsGivenUp
      [] witness = "NobodyRegistersAgain"     -> NobodyRegistersAgain
      [] witness = "NoReadSeesAWrite"         -> NoReadSeesAWrite
      [] witness = "NoOldLeaderReads"         -> NoOldLeaderReads

Goals == Witnesses

ASSUME StartWatching(Goals)

WatchGoals == IF Watches(Goals, Claim) THEN FALSE ELSE UNCHANGED vars

\* The actions that the constants allow. Only these are reported as never taken.
AllowedActions ==
    LET When(condition, actions) == IF condition THEN actions ELSE {}
    IN  {"Elect", "Commit", "Follow", "ReceiveWrite", "ReceiveDuplicate", "Call", "Return"}
            \cup When(MaxRounds > 0, {"ReceiveEarlyGet", "ReceiveGet", "ReceiveProbe", "AnswerGet"})
            \cup When(MaySnapshot # {}, {"TakeSnapshot", "Restore"})
            \cup When(MayCrash # {}, {"Restart"})
            \cup When(Registered # Client, {"AskForSession", "ReceiveSession", "GiveUp"})

-----------------------------------------------------------------------------
(* The model                                                               *)

MCNext ==
    \/ \E t \in Term : MCElect(t)
    \/ \E i \in Active : MCCommit(i)
    \/ \E i \in Active : MCFollow(i)
    \/ \E i \in Active : MCReceiveWrite(i)
    \/ \E i \in Active : MCReceiveDuplicate(i)
    \/ \E i \in Active : Apply(i)
    \/ \E i \in MaySnapshot : MCTakeSnapshot(i)
    \/ \E i \in Active : MCRestore(i)
    \/ \E i \in Active : MCRestart(i)
    \/ \E i \in Active : MCReceiveEarlyGet(i)
    \/ \E i \in Active : MCReceiveGet(i)
    \/ \E i \in Server \ Active : MCReceiveProbe(i)
    \/ \E i \in Active : MCAnswerGet(i)
    \/ \E c \in Client : MCAskForSession(c)
    \/ \E c \in Client : MCReceiveSession(c)
    \/ \E c \in Client : MCCall(c)
    \/ \E c \in Client : MCReturn(c)
    \/ \E c \in Client : MCGiveUp(c)
    \/ WatchGoals

MCSpec == Init /\ [][MCNext]_vars

\* MCNext lists the actions again, with their limits. Next of Service.tla must have them, too.
StepsAreService == [][Next]_vars

\* The state without the replies for which no client waits any more.
MCView ==
    <<logVars, serverVars, clientVars, snapshots,
      {p \in packets : p.type \in {"reply", "evicted"} => IsAwaited(p.client, p)}>>
=============================================================================
