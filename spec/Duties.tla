------------------------------- MODULE Duties -------------------------------
(***************************************************************************)
(* What a server must do, so that the cluster makes progress.              *)
(*                                                                         *)
(* The properties of RaftProperties.tla only forbid things. A server that  *)
(* denies a good vote, or acknowledges one entry too few, violates none of *)
(* them. A liveness property fails only in a run that gets stuck, and only *)
(* TLC checks it. Each duty is about one state or one step instead, so a   *)
(* random walk can check it.                                               *)
(***************************************************************************)
EXTENDS MCRaft

(* VOCABULARY                                                              *)

\* The server that takes the step, its input, and the new messages.
Actor == lastStep'.server
Input == lastStep'.input
Sent  == messages' \ messages

Does(action) == lastStep'.action = action

\* Whether the server handles a message of this type that is not from an earlier term.
Handles(type) == Does("Handle" \o type) /\ Input.term >= currentTerm[Actor]

End(i) == LastIndex(LogOf(i))

TermOf(i, n) == IF n = 0 THEN 0 ELSE EntryOf(i, n).term

\* Whether a server is in the last configuration that it knows to be committed, or in a later one.
IsMember(i) ==
    \E n \in commitIndex[i] .. End(i) :
        i \in LastConfiguration(SubSeq(log[i], 1, n - BaseIndex(LogOf(i))), snapshot[i].servers)

-----------------------------------------------------------------------------
(* TERMS AND ELECTIONS                                                     *)

\* Each message has the current term of its sender.
MessagesTellTheTerm == [][\A m \in Sent : m.term = currentTerm'[m.from]]_mcVars

\* A message from an earlier term changes no server.
OldMessagesChangeNothing ==
    [][\A m \in messages \ messages' :
        m.term < currentTerm[m.to] => UNCHANGED <<persistentVars, volatileVars>>]_mcVars

\* A restart changes nothing on the disk.
RestartKeepsTheDisk == [][Does("Restart") => UNCHANGED persistentVars]_mcVars

\* The guard of an election lets each member start one. (ENABLED would be far too slow in TLC.)
MembersMayStand == \A i \in {lastStep.server} \ {Nil} : IsMember(i) => Belongs(i, State(i))

\* Only a member that does not lead starts an election.
OnlyMembersStand == [][Does("ElectionTimeout") => role[Actor] # Leader /\ IsMember(Actor)]_mcVars

\* A candidate asks all other servers of its configuration, and tells them where its log ends.
CandidateAsksEverybody ==
    [][Does("ElectionTimeout") =>
        \A j \in NewestConfiguration(Actor) \ {Actor} : \E m \in Sent :
            /\ m.type = "RequestVoteRequest" /\ m.to = j
            /\ m.lastLogIndex = End(Actor) /\ m.lastLogTerm = TermOf(Actor, End(Actor))]_mcVars

\* A server denies a vote exactly if it has voted for another one, or if its own log is newer.
DenialsHaveAReason ==
    [][Handles("RequestVoteRequest") => \A m \in Sent :
        LET term == TermOf(Actor, End(Actor))
        IN  ~m.voteGranted <=>
                \/ Input.term = currentTerm[Actor] /\ votedFor[Actor] \notin {Nil, Input.from}
                \/ term > Input.lastLogTerm
                \/ term = Input.lastLogTerm /\ End(Actor) > Input.lastLogIndex]_mcVars

\* Only a candidate counts votes, and only a leader counts acknowledgements.
CountingFollowsTheRole ==
    \A i \in Server :
        /\ role[i] # Candidate => votesGranted[i] = {}
        /\ role[i] # Leader => \A j \in Server : matchIndex[i][j] = 0

\* No server stays a candidate with the votes of a majority.
MajorityElects ==
    \A i \in Server : role[i] = Candidate => ~IsMajority(votesGranted[i], NewestConfiguration(i))

-----------------------------------------------------------------------------
(* REPLICATION                                                             *)

\* A leader's new entries are of its own term. Otherwise it could not commit them.
LeaderWritesItsTerm ==
    [][\A i \in Server : role'[i] = Leader =>
        \A n \in End(i) + 1 .. End(i)' : TermOf(i, n)' = currentTerm'[i]]_mcVars

\* nextIndex is above matchIndex, and at most one beyond the end of the leader's log.
NextIndexIsInLog ==
    \A i \in Leaders, j \in Server : nextIndex[i][j] \in matchIndex[i][j] + 1 .. End(i) + 1

\* A request has the leader's commitIndex, and the term of the entry before its entries.
RequestsTellTheLog ==
    [][\A m \in Sent : m.type = "AppendEntriesRequest" =>
        /\ m.leaderCommit = commitIndex'[m.from]
        /\ m.prevLogTerm = TermOf(m.from, m.prevLogIndex)']_mcVars

\* A follower accepts a request exactly if its log matches.
\* It then acknowledges all entries, and beyond them only committed ones. It commits what it may.
MatchingRequestIsAccepted ==
    [][Handles("AppendEntriesRequest") =>
        LET last == Input.prevLogIndex + Len(Input.entries)
        IN  IF /\ Input.prevLogIndex <= End(Actor)
               /\ TermOf(Actor, Input.prevLogIndex) = Input.prevLogTerm
            THEN /\ \A m \in Sent :
                        m.success /\ m.matchIndex \in last .. Max({last, commitIndex[Actor]})
                 /\ commitIndex'[Actor] >= Min({Input.leaderCommit, last})
            ELSE \A m \in Sent : ~m.success]_mcVars

\* A follower commits all entries of its leader's snapshot, and acknowledges them. If its log has
\* them, it may leave the snapshot aside and commit them later (Installs).
\* It keeps its later entries exactly if its log matches the snapshot.
SnapshotIsAccepted ==
    [][Handles("InstallSnapshotRequest") => \A i \in {Actor} :
        LET last    == Input.snapshot.lastIncludedIndex
            matches == last <= End(i) /\ TermOf(i, last) = Input.snapshot.lastIncludedTerm
        IN  /\ commitIndex'[i] >= last \/ (matches /\ snapshot'[i] = snapshot[i] /\ log'[i] = log[i])
            /\ \A m \in Sent : m.matchIndex = last
            /\ End(i)' = IF matches THEN End(i) ELSE last]_mcVars

\* A leader records each acknowledgement of its term.
AcknowledgementsCount ==
    [][/\ \/ Handles("AppendEntriesResponse") /\ Input.success
          \/ Handles("InstallSnapshotResponse")
       /\ role'[Actor] = Leader
       => matchIndex'[Actor][Input.from] >= Input.matchIndex]_mcVars

\* A rejection never moves nextIndex forward.
RejectionsLeadBack ==
    [][Handles("AppendEntriesResponse") /\ ~Input.success =>
        nextIndex'[Actor][Input.from] <= nextIndex[Actor][Input.from]]_mcVars

\* A leader has committed each entry of its term that it knows to be on a majority.
MajorityCommits ==
    \A i \in Leaders : \A n \in commitIndex[i] + 1 .. End(i) :
        \/ TermOf(i, n) < currentTerm[i]
        \/ ~IsMajority({i} \cup {j \in Server : matchIndex[i][j] >= n}, NewestConfiguration(i))

-----------------------------------------------------------------------------
(* MEMBERSHIP                                                              *)

\* A leader steps down when its removal is committed, and never removes the last server.
LeadersAreMembers == \A i \in Leaders : IsMember(i) /\ NewestConfiguration(i) # {}

\* A leader assumes nothing about a server that it adds. The server may have a new disk.
AddedServerStartsAtZero ==
    [][Does("ChangeServers") =>
        \A i \in {Actor}, j \in Server :
            j \in NewestConfiguration(i)' \ NewestConfiguration(i) => matchIndex'[i][j] = 0]_mcVars
=============================================================================
