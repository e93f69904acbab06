------------------------------ MODULE MCChunks ------------------------------
(***************************************************************************)
(* s3 needs a snapshot. During the transfer, its leader takes a newer one, *)
(* and s3 crashes. A guide orders these events, as in Guides.tla. Chunks   *)
(* need no budget: each can be lost, late or repeated any number of times. *)
(***************************************************************************)
EXTENDS Guides, ModelChecks, RaftChunks

allVars == <<mcVars, chunkVars>>

NewerSnapshot ==
    <<TimesOut(s1, {s1, s2}), IsAsked(s1, {s1}), IsAsked(s1, {s1, s2}),
      Compacts(s1, 1, {s1, s3}), Compacts(s1, 2, {s1, s3}), Boots(s3, {s1, s3})>>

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

Connected(i, j) == Events(budget) > 0 /\ {i, j} \subseteq Guide[Events(budget)].connected
Arriving(type)  == {m \in chunks : m.type = type /\ Connected(m.from, m.to)}

ChunksClaim(witness) ==
    LET some == Arriving("SnapshotChunk")
    IN  CASE witness = "GuideNeverEnds"     -> GuideNeverEnds
          [] witness = "NoBufferIsFinished" -> finished = {}

-----------------------------------------------------------------------------
(* The model.                                                              *)

\* Replaces Replications. A replacement also applies to RefinesRaft, so this one has the implied
\* messages, and Remains, Answers and Installs have none. The actions below limit the steps instead.
FewReplications(i, s) ==
    {{}} \cup IF ~Leads(s) \/ s # State(i) THEN {}
              ELSE UNION {{IF s.nextIndex[j] <= BaseIndex(s) THEN Implies(i, s, j) ELSE {Request(i, s, j)}} :
                              j \in Server \ {i}}

Free(action, i, input) == UNCHANGED budget /\ Did(action, i, input)

\* A snapshot travels only in chunks.
IsChunked == \A m \in messages' : m.type # "InstallSnapshotRequest"

MCBeginTransfer(i, j) == Connected(i, j) /\ BeginTransfer(i, j) /\ Free("BeginTransfer", i, j)
MCEvent(i)            == (MCElectionTimeout(i) \/ MCClientRequest(i) \/ MCTakeSnapshot(i)) /\ KeepAll(i)
MCCrash(i)            == MCRestart(i) /\ LoseBuffer(i)
MCWatchGoals          == WatchGoals /\ UNCHANGED chunkVars

MCReplicate(i) ==
    MCHeartbeatTimeout(i) /\ messages' \ messages \in MCReplications(i, State(i)) /\ IsChunked /\ KeepAll(i)

MCHandleChunk(type) ==
    \E m \in Arriving(type) : HandleChunkMessage(m) /\ IsChunked /\ Free("Handle" \o type, m.to, m)

\* A message of Raft.tla arrives at most once. A request gets an answer, and a response causes none.
MCHandle ==
    \E m \in messages :
        /\ Connected(m.from, m.to) /\ Handle(m) /\ m \notin messages'
        /\ (messages' \subseteq messages) = (m.type \notin {"RequestVoteRequest", "AppendEntriesRequest"})
        /\ KeepAll(m.to) /\ Free("Handle" \o m.type, m.to, m)

MCChunksNext ==
    \/ \E i, j \in Server : MCBeginTransfer(i, j)
    \/ MCHandleChunk("SnapshotChunk") \/ MCHandleChunk("SnapshotChunkResponse")
    \/ \E i \in Server : MCEvent(i) \/ MCReplicate(i) \/ MCCrash(i)
    \/ MCHandle
    \/ MCWatchGoals

MCChunksSpec == MCInit /\ ChunksInit /\ [][MCChunksNext]_allVars

\* A response has no effect once its receiver knows its term, and has left its snapshot behind.
IsOver(m) ==
    LET t == transfers[m.to][m.from]
    IN  /\ m.type = "SnapshotChunkResponse" /\ m.term <= currentTerm[m.to]
        /\ m.lastIncludedIndex < BaseIndex(IF t = Nil THEN State(m.to) ELSE t)

ChunksView == <<GuidedView, transfers, buffer, {m \in chunks : ~IsOver(m)}, implied, finished>>
=============================================================================
