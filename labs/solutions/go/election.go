package main

import (
	"slices"

	"raft/contract"
)

// Lab 2C: call s.persist at the right place among the effects.
func (s *Server) ElectionTimeout() {
	if s.Role == contract.Leader {
		return
	}
	s.LeaderID = ""
	if !s.belongs() { // lab 2E
		return
	}
	s.CurrentTerm++
	s.Role, s.VotedFor, s.VotesGranted = contract.Candidate, s.env.ID, []contract.ServerID{s.env.ID}
	// Persist first: a candidate that forgot its own vote could vote for a rival in the same term.
	s.persist() // lab 2C
	s.armElectionTimer()
	for _, peer := range s.peers() {
		s.send(contract.RequestVoteRequest{
			Envelope:     s.envelope(peer),
			LastLogIndex: s.lastIndex(),
			LastLogTerm:  s.lastTerm(),
		})
	}
	// In a cluster of one, the server's own vote is a majority, and no reply will arrive.
	if isQuorum(s.VotesGranted, s.configuration()) {
		s.becomeLeader()
	}
}

// Lab 2B: add the comparison of the logs.
// Lab 2C: persist before you reply.
func (s *Server) HandleRequestVoteRequest(m contract.RequestVoteRequest) {
	if s.isDisregarded(m.From) { // lab 2E
		return
	}
	before := s.ServerState
	s.updateTerm(m.Envelope)
	// A server has one vote per term. The same candidate gets it again, because the first reply may have been lost.
	voteFree := s.VotedFor == "" || s.VotedFor == m.From
	grant := m.Term == s.CurrentTerm && voteFree
	// The majority that elects a leader and the majority that stored a committed entry have a server in common. So
	// with this comparison, every leader has that entry.
	grant = grant && s.isUpToDate(Position{Index: m.LastLogIndex, Term: m.LastLogTerm}) // lab 2B
	if grant {
		s.VotedFor = m.From
	}
	s.persistIfChanged(before, false) // lab 2C
	// A denied vote leaves the timer running. Otherwise a candidate that cannot win could delay all others forever.
	s.timersAfter(before, grant)
	s.send(contract.RequestVoteResponse{Envelope: s.envelope(m.From), VoteGranted: grant})
}

// A vote of an older term promises nothing for this one, and a vote that arrives twice counts once.
func (s *Server) HandleRequestVoteResponse(m contract.RequestVoteResponse) {
	if !s.hearResponse(m.Envelope, contract.Candidate) || !m.VoteGranted || slices.Contains(s.VotesGranted, m.From) {
		return
	}
	s.VotesGranted = append(s.VotesGranted, m.From)
	if isQuorum(s.VotesGranted, s.configuration()) {
		s.becomeLeader()
	}
}

// becomeLeader makes a candidate the leader. It keeps its vote, so that it cannot help a rival of the same term. Its
// first heartbeats keep the others from starting elections.
//
// Lab 2B: make the maps NextIndex and MatchIndex, and fill them.
func (s *Server) becomeLeader() {
	s.Role, s.LeaderID = contract.Leader, s.env.ID
	s.NextIndex, s.MatchIndex = map[contract.ServerID]int{}, map[contract.ServerID]int{} // lab 2B
	for _, peer := range s.peers() {                                                     // lab 2B
		s.meet(peer)
	}
	s.cancelTimer(contract.Election)
	s.replicateToAll()
	s.armHeartbeatTimer()
	s.finishChange() // lab 2E
}

// meet sets a leader's first indexes for a follower. NextIndex is a guess, which rejections correct. MatchIndex counts
// toward commits, so it starts at 0 even if this server has led before: another leader may since have replaced the
// entries that were acknowledged then.
func (s *Server) meet(peer contract.ServerID) {
	s.NextIndex[peer], s.MatchIndex[peer] = s.lastIndex()+1, 0
}
