package main

import "raft/contract"

// In Figure 8 (c), a majority has an entry of an older term, and a later leader still replaces it. So a leader counts
// replicas only for entries of its own term. Committing one of those commits all entries before it.
func (s *Server) commitIndexOfLeader() int {
	reached := make([]int, 0, 8)
	for _, server := range s.configuration() {
		if server == s.env.ID {
			reached = append(reached, s.lastIndex())
		} else {
			reached = append(reached, s.MatchIndex[server])
		}
	}
	if n := indexOfMajority(reached); n > s.CommitIndex && s.hasTermAt(n, s.CurrentTerm) {
		return n
	}
	return s.CommitIndex
}

func (s *Server) commitTo(commitIndex int) {
	s.CommitIndex = commitIndex
	for s.LastApplied < commitIndex {
		s.LastApplied++
		entry, _ := s.entryAt(s.LastApplied)
		s.apply(s.LastApplied, entry)
	}
}

func (s *Server) stepDown() {
	s.Role, s.LeaderID = contract.Follower, ""
	s.cancelTimer(contract.Heartbeat)
}
