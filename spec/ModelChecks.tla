----------------------------- MODULE ModelChecks -----------------------------
(***************************************************************************)
(* Checks of the models themselves. A model that adds a step blames a      *)
(* correct Raft, and one that lacks a step passes a stuck cluster.         *)
(***************************************************************************)
EXTENDS MCRaft

\* Raft without the replacements of a configuration.
Plain == INSTANCE Raft

\* A step changes one server, so it is enough to look at that one.
LastStepServers == {lastStep.server} \ {Nil}

\* Each replacement of a choice only narrows it, in every role.
ChoicesOnlyNarrow ==
    \A i \in LastStepServers :
        LET s == State(i)
        IN  /\ \A sent \in Replications(i, s) : sent \in Plain!Replications(i, s)
            /\ FirstEntries(s.currentTerm) \subseteq Plain!FirstEntries(s.currentTerm)
            /\ RestartIndexes(s, s.commitIndex) \subseteq Plain!RestartIndexes(s, s.commitIndex)
            /\ \A last \in {BaseIndex(s), LastIndex(s)} :
                   ReplyIndexes(s, last) \subseteq Plain!ReplyIndexes(s, last)
            /\ Leads(s) => \A j \in Server : RetryIndexes(s, j) \subseteq Plain!RetryIndexes(s, j)
            /\ \A m \in {n \in messages : n.to = i} :
                   /\ Remains(m) \subseteq Plain!Remains(m)
                   /\ Answers(m) \subseteq Plain!Answers(m)
                   /\ m.type = "RequestVoteRequest" /\ MayDisregard(s, m) => Plain!MayDisregard(s, m)
                   /\ m.type = "InstallSnapshotRequest" =>
                          Installs(s, m, IsNewSnapshot(s, m)) \subseteq Plain!Installs(s, m, IsNewSnapshot(s, m))

\* No guard keeps a server from handling a request. A property of steps cannot see a missing step.
\* ENABLED takes TLC most of a second in each state, so only the kit's checker adds this invariant.
RequestsCanBeHandled ==
    \A m \in messages :
        /\ m.type \in {"RequestVoteRequest", "AppendEntriesRequest", "InstallSnapshotRequest"}
        /\ m.from \in LastStepServers
        => ENABLED Handle(m)
=============================================================================
