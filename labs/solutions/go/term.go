package main

import "raft/contract"

// Afterwards, the message is of the server's term or of an older one.
func (s *Server) updateTerm(m contract.Envelope) {
	if m.Term > s.CurrentTerm {
		// A vote belongs to a term, not to a role. So no other code clears VotedFor.
		s.CurrentTerm, s.VotedFor, s.Role, s.LeaderID = m.Term, "", contract.Follower, ""
	}
}

// persistIfChanged persists if the handler has changed the term, the vote or the log. It comes before all other
// effects, so that no reply promises something that a crash can erase. A crash right after it looks like a lost reply.
func (s *Server) persistIfChanged(before contract.ServerState, logChanged bool) {
	if logChanged || s.CurrentTerm != before.CurrentTerm || s.VotedFor != before.VotedFor {
		s.persist()
	}
}

// timersAfter sets the timers after a message. With restart, it arms the election timer in any case.
//
// Any message can depose a leader, even one that the handler rejects. A leader has no election timer, so without a new
// one it would never start an election again.
func (s *Server) timersAfter(before contract.ServerState, restart bool) {
	lostLead := before.Role == contract.Leader && s.Role != contract.Leader
	if lostLead {
		s.cancelTimer(contract.Heartbeat)
	}
	if lostLead || restart {
		s.armElectionTimer()
	}
}

// hearResponse applies the rule about terms to a reply. It reports whether the server has the role in the reply's term.
func (s *Server) hearResponse(m contract.Envelope, role contract.Role) bool {
	before := s.ServerState
	s.updateTerm(m)
	s.persistIfChanged(before, false) // lab 2C
	s.timersAfter(before, false)
	return s.Role == role && m.Term == s.CurrentTerm
}
