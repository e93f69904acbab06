package main

// In a joint configuration, the majority that is further behind decides.
func (s *Server) commitIndexOfLeader() int {
	n := s.lastIndex()
	for _, list := range s.voters() {
		reached := make([]int, 0, 8)
		for _, server := range list {
			if server == s.env.ID {
				reached = append(reached, s.lastIndex())
			} else {
				reached = append(reached, s.MatchIndex[server])
			}
		}
		n = min(n, indexOfMajority(reached))
	}
	if n > s.CommitIndex && s.hasTermAt(n, s.CurrentTerm) {
		return n
	}
	return s.CommitIndex
}
