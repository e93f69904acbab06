package main

import (
	"slices"

	"raft/contract"
)

func (s *Server) ElectionTimeout() {
	if s.Role == contract.Leader {
		return
	}
	s.LeaderID = ""
	if !s.belongs() {
		return
	}
	s.CurrentTerm++
	s.Role, s.VotedFor, s.VotesGranted = contract.Candidate, s.env.ID, []contract.ServerID{s.env.ID}
	s.persist()
	s.armElectionTimer()
	for _, peer := range s.peers() {
		s.send(contract.RequestVoteRequest{
			Envelope:     s.envelope(peer),
			LastLogIndex: s.lastIndex(),
			LastLogTerm:  s.lastTerm(),
		})
	}
	if isQuorum(s.VotesGranted, s.configuration()) {
		s.becomeLeader()
	}
}

func (s *Server) HandleRequestVoteRequest(m contract.RequestVoteRequest) {
	if s.isDisregarded(m.From) {
		return
	}
	before := s.ServerState
	s.updateTerm(m.Envelope)
	voteFree := s.VotedFor == "" || s.VotedFor == m.From
	logOk := s.isUpToDate(Position{Index: m.LastLogIndex, Term: m.LastLogTerm})
	grant := m.Term == s.CurrentTerm && voteFree && logOk
	if grant {
		s.VotedFor = m.From
	}
	s.persistIfChanged(before, false)
	s.timersAfter(before, grant)
	s.send(contract.RequestVoteResponse{Envelope: s.envelope(m.From), VoteGranted: grant})
}

func (s *Server) HandleRequestVoteResponse(m contract.RequestVoteResponse) {
	if !s.hearResponse(m.Envelope, contract.Candidate) || !m.VoteGranted || slices.Contains(s.VotesGranted, m.From) {
		return
	}
	s.VotesGranted = append(s.VotesGranted, m.From)
	if isQuorum(s.VotesGranted, s.configuration()) {
		s.becomeLeader()
	}
}

func (s *Server) becomeLeader() {
	s.Role, s.LeaderID = contract.Leader, s.env.ID
	s.NextIndex, s.MatchIndex = map[contract.ServerID]int{}, map[contract.ServerID]int{}
	for _, peer := range s.peers() {
		s.meet(peer)
	}
	s.cancelTimer(contract.Election)
	s.replicateToAll()
	s.armHeartbeatTimer()
	s.finishChange()
}

func (s *Server) meet(peer contract.ServerID) {
	s.NextIndex[peer], s.MatchIndex[peer] = s.lastIndex()+1, 0
}
