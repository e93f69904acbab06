package main

import "raft/contract"

func (s *Server) updateTerm(m contract.Envelope) {
	if m.Term > s.CurrentTerm {
		s.CurrentTerm, s.VotedFor, s.Role, s.LeaderID = m.Term, "", contract.Follower, ""
	}
}

func (s *Server) persistIfChanged(before contract.ServerState, logChanged bool) {
	if logChanged || s.CurrentTerm != before.CurrentTerm || s.VotedFor != before.VotedFor {
		s.persist()
	}
}

func (s *Server) timersAfter(before contract.ServerState, restart bool) {
	lostLead := before.Role == contract.Leader && s.Role != contract.Leader
	if lostLead {
		s.cancelTimer(contract.Heartbeat)
	}
	if lostLead || restart {
		s.armElectionTimer()
	}
}

// hearResponse applies the rule about terms to a response. It returns true if the server has the role in that term.
func (s *Server) hearResponse(m contract.Envelope, role contract.Role) bool {
	before := s.ServerState
	s.updateTerm(m)
	s.persistIfChanged(before, false)
	s.timersAfter(before, false)
	return s.Role == role && m.Term == s.CurrentTerm
}
