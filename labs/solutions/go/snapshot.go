package main

import "raft/contract"

// Lab 2E: the snapshot needs the configuration at index, which may not be the latest one.
func (s *Server) TakeSnapshot(index int, data contract.JSON) {
	// The state machine works at its own pace, so its snapshot can arrive after a newer one.
	if index <= s.baseIndex() || index > s.LastApplied {
		return
	}
	servers := s.configuration()
	if index < s.newestConfig { // lab 2E
		servers = s.configurationAt(index)
	}
	if len(servers) == 0 { // lab 2E
		return
	}
	term, _ := s.termAt(index)
	s.Log = s.entriesFrom(index+1, len(s.Log))
	s.Snapshot = &contract.Snapshot{LastIncludedIndex: index, LastIncludedTerm: term, Servers: servers, Data: data}
	// One write has the snapshot and the shorter log, so no crash can separate them.
	s.persist()
}

func (s *Server) HandleInstallSnapshotRequest(m contract.InstallSnapshotRequest) {
	before := s.ServerState
	s.updateTerm(m.Envelope)
	response := contract.InstallSnapshotResponse{Envelope: s.envelope(m.From)}
	if m.Term < s.CurrentTerm {
		s.send(response)
		return
	}
	if s.Role == contract.Leader {
		return
	}
	s.Role, s.LeaderID = contract.Follower, m.From
	response.MatchIndex = m.Snapshot.LastIncludedIndex
	// A late snapshot would undo commands that the state machine has applied since.
	isNew := response.MatchIndex > s.CommitIndex
	if isNew {
		s.install(m.Snapshot)
	}
	s.persistIfChanged(before, isNew)
	s.timersAfter(before, true)
	if isNew {
		s.restore(m.Snapshot)
	}
	// Reply even to a snapshot that changes nothing, or the leader would send it forever.
	s.send(response)
}

// install follows steps 6 and 7 of Figure 13. All entries that the snapshot covers are committed, and count as applied.
func (s *Server) install(snapshot contract.Snapshot) {
	index := snapshot.LastIncludedIndex
	// The leader may have counted the entries after a matching one. The entries after a conflict are an old leader's.
	if s.hasTermAt(index, snapshot.LastIncludedTerm) {
		s.Log = s.entriesFrom(index+1, len(s.Log))
	} else {
		s.Log = nil
		s.newestConfig = 0 // lab 2E
	}
	s.Snapshot, s.CommitIndex, s.LastApplied = &snapshot, index, index
}

// The leader may have a newer snapshot by now. So only the reply's MatchIndex says how far the follower is.
func (s *Server) HandleInstallSnapshotResponse(m contract.InstallSnapshotResponse) {
	if s.hearResponse(m.Envelope, contract.Leader) {
		s.advance(m.From, m.MatchIndex)
	}
}
