// Chapter 3: how a leader is elected (§5.2, §5.4.1).
//
// ElectionTimeout asks for votes, HandleRequestVoteRequest grants them, HandleRequestVoteResponse counts them.
// The goal is Election Safety: at most one leader can be elected in a given term.

package main

import "raft/contract"

// ElectionTimeout is called when the election timer fires: a follower or candidate starts an election.
//
// Paper: §5.2; Figure 2 "Followers: If election timeout elapses without receiving AppendEntries RPC from current
// leader or granting vote to candidate: convert to candidate"; "Candidates: On conversion to candidate, start
// election: Increment currentTerm; Vote for self; Reset election timer; Send RequestVote RPCs to all other
// servers"; "If election timeout elapses: start new election"
//
// Spec: ElectionTimeout(i)
//
// Write this in lab 2A. Make the server a candidate, arm its election timer, and send one RequestVoteRequest to each
// peer. The server may have no peers. In lab 2C, call s.persist at the right place among the effects.
func (s *Server) ElectionTimeout() {
	panic(contract.NotWrittenYet("ElectionTimeout", "2A"))
}

// HandleRequestVoteRequest is called when a candidate asks for this server's vote.
//
// Paper: §5.2, §5.4.1; Figure 2 "RequestVote RPC, Receiver implementation": 1. "Reply false if term < currentTerm";
// 2. "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote"
//
// Spec: HandleRequestVoteRequest(i, m)
//
// Write this in lab 2A. Reply with a RequestVoteResponse that has this server's term. In lab 2B, add the comparison
// of the logs; in lab 2C, persist before you reply.
func (s *Server) HandleRequestVoteRequest(m contract.RequestVoteRequest) {
	panic(contract.NotWrittenYet("HandleRequestVoteRequest", "2A"))
}

// HandleRequestVoteResponse is called when a candidate gets a reply to its request for a vote.
//
// Paper: §5.2; Figure 2 "Candidates: If votes received from majority of servers: become leader"; "Leaders: Upon
// election: send initial empty AppendEntries RPCs (heartbeat) to each server"; "nextIndex: initialized to
// leader last log index + 1"; "matchIndex: initialized to 0"
//
// Spec: HandleRequestVoteResponse(i, m), BecomeLeader(i, s, firstEntries)
//
// Write this in lab 2A. The network can deliver a reply late, and more than once. When a vote completes the majority,
// make the server a leader, change its timers, and send one AppendEntriesRequest to each peer.
func (s *Server) HandleRequestVoteResponse(m contract.RequestVoteResponse) {
	panic(contract.NotWrittenYet("HandleRequestVoteResponse", "2A"))
}
