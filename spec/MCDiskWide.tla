----------------------------- MODULE MCDiskWide -----------------------------
(***************************************************************************)
(* Random walks through RaftDisk.tla, with rival leaders, snapshots,       *)
(* changes and partitions. TLC needs the option -simulate.                 *)
(***************************************************************************)
EXTENDS MCWide, MCDisk

Begins(i)   == BeginWrite(i) /\ Took("BeginWrite", i, Nil)
Finishes(i) == Chance(IF Arriving = {} THEN 1000 ELSE 400) /\ Stored(i) /\ Took("Stored", i, Nil)
Counts(i)   == CountAgain(i) /\ State(i)' # State(i) /\ Took("CountAgain", i, Nil)

\* A crash is more likely when it can lose something.
Crashes(i) == Chance(IF Persistent(State(i)) = stored[i] THEN 5 ELSE 40) /\ Crash(i) /\ Took("Restart", i, Nil)

\* A cluster is not quiet while its servers write.
DiskIsQuiet == Arriving = {} /\ \A i \in Server : Persistent(State(i)) = stored[i] /\ writing[i] = stored[i]

\* Keeps a walk from ending in a quiet state.
Waits == IsQuiet /\ UNCHANGED <<vars, diskVars>> /\ \E i \in OneOf(Server) : Took("Wait", i, Nil)

\* These choices are not drawn at random, because StepsAreDisk would draw them again.
AnyFirstEntries(term) == Plain!FirstEntries(term)
Handles == WideHandle /\ (lastStep'.input \in messages' => Chance(150))

LosesMessage   == WideLose /\ UNCHANGED diskVars
WideWatchGoals == MCWatchGoals /\ UNCHANGED connected

DiskWideNext ==
    \/ \E i \in Server :
           \/ Begins(i) \/ Finishes(i) \/ Counts(i) \/ Crashes(i) \/ WideElectionTimeout(i)
           \/ WideHeartbeatTimeout(i) \/ WideClientRequest(i) \/ WideTakeSnapshot(i) \/ WideChangeServers(i)
    \/ Handles \/ LosesMessage \/ Waits
    \/ WideWatchGoals

DiskWideSpec == MCInit /\ EmptyDisks /\ connected = Server /\ [][DiskWideNext]_<<allVars, connected>>
=============================================================================
