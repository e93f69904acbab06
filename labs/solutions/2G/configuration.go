package main

// voters returns the lists of which a decision needs a majority.
func (s *Server) voters() [][]contract.ServerID { return s.votersAt(s.lastIndex()) }

func (s *Server) votersAt(index int) [][]contract.ServerID {
	if lists := s.storedVoters(index); lists != nil {
		return lists
	}
	return [][]contract.ServerID{s.configurationAt(index)}
}

// storedVoters returns the field Voters of the configuration at an index. It is nil if all servers vote.
func (s *Server) storedVoters(index int) [][]contract.ServerID {
	if entry, ok := s.entryAt(s.configurationIndex(index)); ok {
		return entry.Payload.Voters
	}
	if s.Snapshot != nil {
		return s.Snapshot.Voters
	}
	return nil
}

// hasQuorum is true if the supporters are a majority of each list.
func (s *Server) hasQuorum(supporters []contract.ServerID) bool {
	return !slices.ContainsFunc(s.voters(), func(list []contract.ServerID) bool { return !isQuorum(supporters, list) })
}
