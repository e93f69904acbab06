package main

// The snapshot has the voters at index. Without them, this server would count learners after a restart.
func (s *Server) TakeSnapshot(index int, data contract.JSON) {
	// The state machine works at its own pace, so its snapshot can arrive after a newer one.
	if index <= s.baseIndex() || index > s.LastApplied || len(s.configurationAt(index)) == 0 {
		return
	}
	snapshot := contract.Snapshot{LastIncludedIndex: index, Data: data}
	snapshot.LastIncludedTerm, _ = s.termAt(index)
	snapshot.Servers, snapshot.Voters = s.configurationAt(index), s.storedVoters(index)
	s.Log, s.Snapshot = s.entriesFrom(index+1, len(s.Log)), &snapshot
	// One write has the snapshot and the shorter log, so no crash can separate them.
	s.persist()
}
