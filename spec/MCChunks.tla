------------------------------ MODULE MCChunks ------------------------------
(***************************************************************************)
(* s3 needs a snapshot. During the transfer, its leader takes a newer one, *)
(* and s3 crashes. A guide orders these events, as in Guides.tla. Chunks   *)
(* need no budget: each can be lost, late or repeated any number of times. *)
(***************************************************************************)
EXTENDS Guides, ModelChecks, RaftChunks

allVars == <<mcVars, chunkVars>>

\* s3 begins as a candidate, so the first chunk also makes it a follower.
NewerSnapshot ==
    <<TimesOut(s3, {s3}), TimesOut(s1, {s1, s2}), IsAsked(s1, {s1}), IsAsked(s1, {s1, s2}),
      Compacts(s1, 1, {s1, s3}), Compacts(s1, 2, {s1, s3}), Boots(s3, {s1, s3})>>

\* s3 may get the entry, too. Then s2 becomes leader, with its own snapshot for the same index.
NewLeader ==
    <<TimesOut(s1, {s1, s2}), IsAsked(s1, {s1, s2, s3}),
      Compacts(s2, 1, {s2}), Compacts(s1, 1, {s1, s3}), TimesOut(s2, {s2, s3})>>

-----------------------------------------------------------------------------
(* PROPERTIES.                                                             *)

\* Raft.tla with the implied messages in its network.
Whole       == INSTANCE Raft WITH messages <- messages \cup implied
RefinesRaft == Whole!Spec

\* A finished buffer has the bytes of a snapshot that a leader has sent.
FinishedWasSent ==
    finished \subseteq {Bytes(m.from, m.snapshot) : m \in {n \in implied : n.type = "InstallSnapshotRequest"}}

\* The model lists the actions again, with their budgets. ChunksNext must have them, too.
StepsAreChunks == [][ChunksNext]_<<vars, chunkVars>>

\* Like RequestsCanBeHandled of ModelChecks.tla.
ChunksCanBeHandled == \A m \in chunks : m.from \in LastStepServers => ENABLED HandleChunkMessage(m)

-----------------------------------------------------------------------------
(* WITNESSES, as in MCRaft.tla.                                            *)

Responses      == {m \in chunks : m.type = "SnapshotChunkResponse"}
NoChunk(Is(_)) == \A m \in chunks \ Responses : ~Is(m)
IsNeeded(m)    == m.term >= currentTerm[m.to] /\ m.lastIncludedIndex > commitIndex[m.to]
Meets(m, name) == IsNeeded(m) /\ buffer[m.to].name = name

ChunksClaim(witness) ==
    CASE witness = "GuideNeverEnds"        -> GuideNeverEnds
      [] witness = "NoBufferIsFinished"    -> finished = {}
      [] witness = "NoChunkIsRepeated"     -> NoChunk(LAMBDA m : IsNeeded(m) /\ m.offset < Len(Collected(m.to, m)))
      [] witness = "NoChunkIsLate"         -> NoChunk(LAMBDA m : Meets(m, <<m.term, m.lastIncludedIndex + 1>>))
      [] witness = "NoLeaderMeetsABuffer"  -> NoChunk(LAMBDA m : Meets(m, <<m.term - 1, m.lastIncludedIndex>>))
      [] witness = "NoCrashLeavesAGap"     -> NoChunk(LAMBDA m : Meets(m, <<>>) /\ m.offset > 0 /\ finished = {})
      [] witness = "NoCandidateGetsAChunk" -> NoChunk(LAMBDA m : IsNeeded(m) /\ role[m.to] = Candidate)
      [] witness = "NoLogHasTheLastEntry"  -> NoChunk(LAMBDA m : IsNeeded(m) /\ m.lastIncludedIndex \in InLog(m.to))
      [] witness = "NoChunkTellsATerm"     -> NoChunk(LAMBDA m : m.term > currentTerm[m.to])
      [] witness = "NoRefusalTellsATerm"   -> \A m \in Responses : m.term <= currentTerm[m.to]
      [] witness = "NoChunkIsLost"         ->
             NoChunk(LAMBDA m : finished # {} /\ \A n \in Responses : n.to # m.from)
      [] witness = "NoSnapshotIsOvertaken" -> \A i, j \in Server :
             transfers[i][j] # Nil /\ transfers[i][j].offset > 0 => transfers[i][j].snapshot = snapshot[i]

-----------------------------------------------------------------------------
(* The model.                                                              *)

\* Replaces Replications. A replacement also applies to RefinesRaft, so this one has the implied
\* messages, and Remains, Answers and Installs have none. The actions below limit the steps instead.
FewReplications(i, s) ==
    LET To(j)       == IF s.nextIndex[j] <= BaseIndex(s) THEN Implies(i, s, j) ELSE {Request(i, s, j)}
        wantedSends == IF ~Leads(s) \/ s # State(i) THEN {} ELSE {To(j) : j \in Server \ {i}}
    IN  UNION {AllowedSends(i, s, sent) : sent \in {{}} \cup wantedSends}

Connected(i, j) == Events(budget) > 0 /\ {i, j} \subseteq Guide[Events(budget)].connected

\* Most repeats change nothing. The model leaves them out, so that no property is evaluated for them.
Free(action, i, input) == <<vars, chunkVars>>' # <<vars, chunkVars>> /\ UNCHANGED budget /\ Did(action, i, input)

\* A snapshot travels only in chunks.
IsChunked == \A m \in messages' : m.type # "InstallSnapshotRequest"

MCBeginTransfer(i, j) == Connected(i, j) /\ BeginTransfer(i, j) /\ Free("BeginTransfer", i, j)
MCEvent(i)            == (MCElectionTimeout(i) \/ MCClientRequest(i) \/ MCTakeSnapshot(i)) /\ KeepAll(i)
MCCrash(i)            == MCRestart(i) /\ LoseBuffer(i)
MCWatchGoals          == WatchGoals /\ UNCHANGED chunkVars

\* Whether server j needs a request: for entries, or for a commitIndex if it must take a snapshot next.
Lags(i, j) ==
    \/ matchIndex[i][j] < LastIndex(State(i))
    \/ IsNextEvent("TakeSnapshot") /\ Guide[Events(budget) + 1].server = j /\ commitIndex[j] < commitIndex[i]

MCReplicate(i) ==
    \E j \in Server \ {i} :
        /\ Connected(i, j) /\ Lags(i, j) /\ InFlightTo(i, j) = {}
        /\ MCHeartbeatTimeout(i) /\ j \in {m.to : m \in messages' \ messages} /\ IsChunked /\ KeepAll(i)

\* These messages can also arrive after the guide has partitioned their servers.
MCHandleChunkMessage == \E m \in chunks : HandleChunkMessage(m) /\ IsChunked /\ Free("Handle" \o m.type, m.to, m)

\* A message of Raft.tla arrives at most once. A request gets an answer, and a response causes none.
MCHandle ==
    \E m \in messages :
        /\ Connected(m.from, m.to) /\ Handle(m) /\ m \notin messages'
        /\ (messages' \subseteq messages) = (m.type \notin {"RequestVoteRequest", "AppendEntriesRequest"})
        /\ KeepAll(m.to) /\ Free("Handle" \o m.type, m.to, m)

MCChunksNext ==
    \/ \E i, j \in Server : MCBeginTransfer(i, j)
    \/ \E i \in Server : MCEvent(i) \/ MCReplicate(i) \/ MCCrash(i)
    \/ MCHandleChunkMessage
    \/ MCHandle
    \/ MCWatchGoals

MCChunksSpec == MCInit /\ ChunksInit /\ [][MCChunksNext]_allVars

\* A response has no effect once its receiver knows its term, and no longer sends that snapshot.
IsOver(m) ==
    LET t == transfers[m.to][m.from]
    IN  /\ m.type = "SnapshotChunkResponse" /\ m.term <= currentTerm[m.to]
        /\ \/ m.term < currentTerm[m.to] \/ role[m.to] = Follower
           \/ m.lastIncludedIndex < IF t = Nil THEN nextIndex[m.to][m.from] ELSE BaseIndex(t)

ChunksView == <<GuidedView, transfers, buffer, {m \in chunks : ~IsOver(m)}, implied, finished>>
=============================================================================
