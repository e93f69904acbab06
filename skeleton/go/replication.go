// Chapter 4: how all logs become equal to the leader's (§5.3).
//
// The leader appends commands in ClientRequest, and sends lost entries again in HeartbeatTimeout. Followers store
// them in HandleAppendEntriesRequest. In HandleAppendEntriesResponse the leader learns which entries a follower
// has. The goal is Log Matching: if two logs contain an entry with the same index and term, then the logs are identical
// in all entries up through it.

package main

import "raft/contract"

// ClientRequest is called when a client proposes a command.
//
// Paper: §5.3; Figure 2 "Leaders: If command received from client: append entry to local log, respond after
// entry applied to state machine"; "If last log index >= nextIndex for a follower: send AppendEntries RPC
// with log entries starting at nextIndex"
//
// Spec: ClientRequest(i, v)
//
// Write this in lab 2B. As leader, call s.accepted exactly once, with the index and term of the entry. Otherwise call
// s.rejected exactly once. The entry's payload is contract.Payload{Kind: contract.Command, Command: command}.
func (s *Server) ClientRequest(command contract.JSON) {
	panic(contract.NotWrittenYet("ClientRequest", "2B"))
}

// HeartbeatTimeout is called when the heartbeat timer fires: a leader sends a message to every follower.
//
// Paper: §5.2; Figure 2 "Leaders: Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server;
// repeat during idle periods to prevent election timeouts"
//
// Spec: HeartbeatTimeout(i)
//
// Write this in lab 2A. Send one AppendEntriesRequest to each peer, and arm the timer again. In lab 2B, also resend
// lost entries.
func (s *Server) HeartbeatTimeout() {
	panic(contract.NotWrittenYet("HeartbeatTimeout", "2A"))
}

// HandleAppendEntriesRequest is called when a leader sends entries or a heartbeat.
//
// Paper: §5.2, §5.3; Figure 2 "Candidates: If AppendEntries RPC received from new leader: convert to follower";
// "AppendEntries RPC, Receiver implementation": 1. "Reply false if term < currentTerm"; 2. "Reply false if log
// doesn't contain an entry at prevLogIndex whose term matches prevLogTerm"; 3. "If an existing entry
// conflicts with a new one (same index but different terms), delete the existing entry and all that follow
// it"; 4. "Append any new entries not already in the log"; 5. "If leaderCommit > commitIndex, set
// commitIndex = min(leaderCommit, index of last new entry)"
//
// Spec: HandleAppendEntriesRequest(i, m)
//
// Lab 2A: follow rule 1, and update the role and the election timer. Lab 2B: the other rules. Lab 2C: persist before
// you reply. Lab 2D: accept a request whose PrevLogIndex your snapshot covers. Send one AppendEntriesResponse, and
// from lab 2B on, let s.commitTo apply the entries that are now committed.
func (s *Server) HandleAppendEntriesRequest(m contract.AppendEntriesRequest) {
	panic(contract.NotWrittenYet("HandleAppendEntriesRequest", "2A"))
}

// HandleAppendEntriesResponse is called when a follower replies to entries or to a heartbeat.
//
// Paper: §5.3; Figure 2 "Leaders: If successful: update nextIndex and matchIndex for follower; If AppendEntries
// fails because of log inconsistency: decrement nextIndex and retry"
//
// Spec: HandleAppendEntriesResponse(i, m)
//
// Lab 2A: look at the term of the message. Lab 2B: the rest. Replies can arrive late, twice, and out of order. Let
// s.commitTo apply the entries that are now committed, and perhaps send the next AppendEntriesRequest to this follower.
// If a rejection lacks ConflictIndex, that field is 0.
func (s *Server) HandleAppendEntriesResponse(m contract.AppendEntriesResponse) {
	panic(contract.NotWrittenYet("HandleAppendEntriesResponse", "2A"))
}
