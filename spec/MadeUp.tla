------------------------------- MODULE MadeUp -------------------------------
(***************************************************************************)
(* Made-up inputs for MCRules: one server, and one thing that happens to   *)
(* it. An input need not be reachable. It only has what a rule may rely    *)
(* on: terms rise along a log, logs match up to a shared entry, and a      *)
(* leader has all committed entries, and all entries of its term.          *)
(*                                                                         *)
(* The choices are pseudo-random, so every checker sees the same inputs.   *)
(***************************************************************************)
EXTENDS Raft, TLC

CONSTANTS Cases, Seed   \* The number of inputs, and a number that selects them.

VARIABLES
    case,               \* The number of this input.
    event,              \* An action, or the type of a message.
    size,               \* The scale of lengths and of gaps between terms.
    members             \* The highest server of any configuration.

Me   == 1               \* Servers are numbers. This one takes the step,
Peer == 2               \* and this one has sent the message.

Larger(a, b)  == IF a < b THEN b ELSE a
Smaller(a, b) == IF a < b THEN a ELSE b
UpTo(l, n)    == SubSeq(l, 1, n)
EndTerm(l)    == IF l = <<>> THEN 0 ELSE l[Len(l)].term

-----------------------------------------------------------------------------
(* Pseudo-random choices. Each has its own number, `key`.                  *)

\* The squares of these primes fit into the 32 bits of TLC.
Mix(x)    == ((((x * x) % 46309) + 1) * x) % 46327
Rand(key) == Mix((7919 * case + 10007 * key + Seed) % 46337)

OneIn(key, n) == Rand(key) % n = 0
Pick(key, options) == options[1 + (Rand(key) % Len(options))]

\* A number below `count`. Half of them are at an end or near one.
Skewed(roll, count) ==
    LET any  == (roll \div 8) % count
        near == (roll % 2) * (any % 3)
    IN  (IF roll % 8 < 4 THEN any ELSE IF roll % 8 < 6 THEN near ELSE (count - 1) - near) % count

\* A number of low..high.
Between(key, low, high) == low + Skewed(Rand(key), (high - low) + 1)

Length(key) == IF OneIn(key + 1, 8) THEN 0 ELSE Between(key, 0, size)
Gap(key)    == Between(key, 1, Pick(key + 1, <<1, 3, size, Smaller(size * size * size, 5000)>>))

-----------------------------------------------------------------------------
(* Logs                                                                    *)

\* A configuration, which may lack Me and Peer.
Cluster(key) ==
    LET first == Pick(key, <<1, 1, 1, 1, 2, 3>>)
    IN  first .. Larger(first, members - (Rand(key + 1) % 3))

ConfigPayload(key) == [kind |-> "config", servers |-> Cluster(key)]

\* Some entries. Their terms begin at `first` or above it, and rise by even numbers.
Stretch(key, length, first) ==
    LET rise   == Pick(key + 2, <<0, 2, 2 * Gap(key + 3)>>)
        run    == Between(key + 5, 1, length + 1)
        period == Between(key + 6, 1 + length \div 12, 2 * length + 1)
        phase  == Rand(key + 7) % period
        usual  == IF OneIn(key + 8, 4) THEN [kind |-> "noop"]
                  ELSE [kind |-> "command", command |-> CHOOSE v \in Value : TRUE]
    IN  UpTo([k \in 1..length |->
                [term    |-> first + rise * (k \div run),
                 payload |-> IF k % period = phase THEN ConfigPayload(100 * key + 5 * k) ELSE usual]],
             length)

\* The entries that both servers have.
Shared ==
    (IF OneIn(2, 8) THEN <<>> ELSE <<[term |-> 1, payload |-> ConfigPayload(3)]>>)
        \o Stretch(10, Rand(10) % size, Gap(8))

\* The log of Me or Peer. After the shared entries, one has even terms and the other odd ones.
Forked(shared, i) ==
    shared \o Stretch(10 + 10 * i, Length(10 + 10 * i), Larger(EndTerm(shared), 1) + ((Rand(40) + i) % 2))

\* The payload of the last configuration in a log.
LastConfig(l) ==
    LET configs == SelectSeq(l, LAMBDA entry : entry.payload.kind = "config")
    IN  IF configs = <<>> THEN [kind |-> "config", servers |-> InitialServers]
        ELSE configs[Len(configs)].payload

SnapshotOf(l) ==
    LET config == LastConfig(l)
    IN  [lastIncludedIndex |-> Len(l), lastIncludedTerm |-> EndTerm(l), data |-> l]
            @@ [field \in DOMAIN config \ {"kind"} |-> config[field]]

-----------------------------------------------------------------------------
(* Servers and messages                                                    *)

\* The actions and the types of messages. Those with more rules occur more often.
Events ==
    <<"ElectionTimeout", "HeartbeatTimeout", "ClientRequest", "Restart", "TakeSnapshot",
      "ChangeServers", "ChangeServers", "RequestVoteRequest", "RequestVoteRequest", "RequestVoteRequest",
      "RequestVoteResponse", "RequestVoteResponse", "AppendEntriesRequest", "AppendEntriesRequest",
      "AppendEntriesRequest", "AppendEntriesRequest", "AppendEntriesResponse", "AppendEntriesResponse",
      "AppendEntriesResponse", "InstallSnapshotRequest", "InstallSnapshotRequest", "InstallSnapshotResponse">>

\* The inputs grow, so the first one that breaks a rule is among the smallest.
Sizes == <<3, 6, 12, 12, 20, 20, 30, 30, 45, 45, 70, 140>>

ChooseCase ==
    /\ case \in 1..Cases
    /\ event = Events[1 + (case % Len(Events))]
    /\ size = Sizes[1 + (Len(Sizes) * (case - 1)) \div Cases]
    /\ members = 3 + (Rand(1) % (Smaller(size, Cardinality(Server)) - 2))

FromLeader == event \in {"AppendEntriesRequest", "InstallSnapshotRequest"}
IsRequest  == FromLeader \/ event = "RequestVoteRequest"
IsMessage  == IsRequest \/ event \in {"RequestVoteResponse", "AppendEntriesResponse", "InstallSnapshotResponse"}

\* Mostly the role in which the event has an effect.
MyRole ==
    IF OneIn(41, 4) \/ event \in {"ElectionTimeout", "Restart", "TakeSnapshot"}
    THEN Pick(42, <<Follower, Candidate, Leader>>)
    ELSE IF IsRequest THEN Follower
    ELSE IF event = "RequestVoteResponse" THEN Candidate ELSE Leader

\* The servers that have voted or acknowledged: often about half, and at times all outsiders too.
Supporters(servers) ==
    LET last == IF OneIn(43, 3) THEN Between(44, 1, members) ELSE members \div 2 + (Rand(44) % 3) - 1
    IN  ((1..last) \ Pick(45, <<{}, {Peer}>>)) \cup Pick(46, <<{}, {}, (1..members) \ servers, Server \ servers>>)

MadeUpServer(shared, mine, theirs) ==
    LET last    == Len(mine)
        seen    == Larger(EndTerm(mine), IF OneIn(47, 4) THEN 1 ELSE Larger(EndTerm(theirs), 1))
        done    == IF event = "ChangeServers" /\ OneIn(48, 3) THEN last
                   ELSE Between(49, 0, IF FromLeader THEN Len(shared) ELSE last)
        base    == IF OneIn(50, 3) THEN 0 ELSE Between(51, 0, done)
        backers == Supporters(LastConfig(mine).servers)
        high    == Between(52, done, last)
        low     == Pick(53, <<done, high>>)
        sentTo  == Between(58, 0, last)
        mode    == MyRole
        match   == [j \in Server |->
                       IF mode # Leader \/ j = Me THEN 0
                       ELSE IF j \in backers THEN Between(100 + j, high, last)
                       ELSE IF j <= members THEN Between(100 + j, 0, low) ELSE 0]
    IN  [currentTerm  |-> IF mode = Candidate \/ OneIn(54, IF mode = Leader THEN 4 ELSE 2)
                          THEN seen + Gap(55) ELSE seen,
         votedFor     |-> IF mode = Follower THEN Pick(57, <<Nil, Nil, Nil, Me, Peer, members>>) ELSE Me,
         log          |-> SubSeq(mine, base + 1, last),
         snapshot     |-> SnapshotOf(UpTo(mine, base)),
         role         |-> mode,
         commitIndex  |-> done,
         applied      |-> UpTo(mine, done),
         votesGranted |-> IF mode = Candidate THEN backers \cup {Me} ELSE {},
         nextIndex    |-> [j \in Server |-> IF mode = Leader THEN Larger(match[j], sentTo) + 1 ELSE 0],
         matchIndex   |-> match]

\* A message to server s from Peer, whose log is `theirs`.
MadeUpMessage(s, shared, mine, theirs) ==
    LET now   == s.currentTerm
        older == now - Smaller(Gap(60), now - 1)
        newer == now + Gap(60)
        drawn == Larger(Pick(62, <<older, older, now, now, now, now, newer, IF IsRequest THEN newer ELSE now>>),
                        EndTerm(theirs) + (IF FromLeader THEN 0 ELSE 1))
        \* A leader has every entry of its term (LeaderHoldsItsTerm).
        term  == IF FromLeader /\ \E n \in Len(shared) + 1 .. Len(mine) : mine[n].term = drawn
                 THEN drawn + 1 ELSE drawn
        prev  == IF OneIn(63, 3) THEN Between(64, Len(shared), Len(theirs)) ELSE Between(64, 0, Len(shared))
        done  == IF OneIn(66, 4) THEN Between(65, 0, s.commitIndex)
                 ELSE Between(65, Pick(70, <<s.commitIndex, Len(shared)>>), Len(theirs))
        yes   == ~OneIn(67, 4)
        index == IF yes THEN Between(68, 0, Len(mine)) ELSE 0
    IN  [type |-> event, from |-> Peer, to |-> Me, term |-> term] @@
        CASE event = "RequestVoteRequest"      -> [lastLogIndex |-> Len(theirs), lastLogTerm |-> EndTerm(theirs)]
          [] event = "RequestVoteResponse"     -> [voteGranted |-> yes]
          [] event = "AppendEntriesResponse"   -> [success |-> yes, matchIndex |-> index]
          [] event = "InstallSnapshotRequest"  -> [snapshot |-> SnapshotOf(UpTo(theirs, done))]
          [] event = "InstallSnapshotResponse" -> [matchIndex |-> index]
          [] event = "AppendEntriesRequest"    ->
                 [prevLogIndex |-> prev, prevLogTerm |-> EndTerm(UpTo(theirs, prev)), leaderCommit |-> done,
                  entries |-> SubSeq(theirs, prev + 1, Between(69, prev, Len(theirs)))]

\* Completes such a message with the fields that you have added to its definition in Raft.tla.
WithAddedFields(m, s, theirs) ==
    LET peer == [s EXCEPT !.currentTerm = m.term, !.log = theirs, !.snapshot = NoSnapshot(Peer),
                          !.commitIndex = 0, !.applied = <<>>]
    IN  m @@ CASE m.type = "RequestVoteRequest"     -> RequestVoteRequest(Peer, peer, Me)
               [] m.type = "InstallSnapshotRequest" -> InstallSnapshotRequest(Peer, peer, Me)
               [] m.type = "AppendEntriesRequest"   ->
                      AppendEntriesRequest(Peer, peer, Me, m.prevLogIndex, m.prevLogIndex + Len(m.entries))
               [] m.type = "RequestVoteResponse"    ->
                      RequestVoteResponse(Peer, s, RequestVoteRequest(Me, s, Peer), m.voteGranted)
               [] m.type = "AppendEntriesResponse"  ->
                      AppendEntriesResponse(Peer, s, AppendEntriesRequest(Me, s, Peer, LastIndex(s), LastIndex(s)),
                                            m.success, m.matchIndex)
               [] OTHER -> InstallSnapshotResponse(Peer, s, InstallSnapshotRequest(Me, s, Peer), m.matchIndex)

\* Configurations that an administrator asks for: up to three servers join or leave.
Wishes(servers) ==
    LET order == [j \in Server |-> 1 + ((j + case) % Cardinality(Server))]
        Some(set, n) == LET line == SelectSeq(order, LAMBDA j : j \in set)
                        IN  {line[k] : k \in 1..Smaller(n, Len(line))}
    IN  {(servers \ Some(servers, n[1])) \cup Some(Server \ servers, n[2]) :
            n \in {pair \in (0..3) \X (0..3) : pair[1] + pair[2] <= 3}}
=============================================================================
