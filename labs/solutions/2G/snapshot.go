package main

// The snapshot has the voters at index. Without them, this server would count learners after a restart.
func (s *Server) TakeSnapshot(index int, data contract.JSON) {
	// The state machine works at its own pace, so its snapshot can arrive after a newer one.
	if index <= s.baseIndex() || index > s.LastApplied {
		return
	}
	servers, voters := s.configurationAt(index), s.storedVoters(index)
	if len(servers) == 0 {
		return
	}
	term, _ := s.termAt(index)
	s.Log = s.entriesFrom(index+1, len(s.Log))
	s.Snapshot = &contract.Snapshot{LastIncludedIndex: index, LastIncludedTerm: term, Servers: servers, Data: data}
	s.Snapshot.Voters = voters
	// One write has the snapshot and the shorter log, so no crash can separate them.
	s.persist()
}
