package main

import "raft/contract"

func (s *Server) TakeSnapshot(index int, data contract.JSON) {
	if index <= s.baseIndex() || index > s.LastApplied {
		return
	}
	servers := s.configurationAt(index)
	if len(servers) == 0 {
		return
	}
	term, _ := s.termAt(index)
	s.Log = s.entriesFrom(index+1, len(s.Log))
	s.Snapshot = &contract.Snapshot{LastIncludedIndex: index, LastIncludedTerm: term, Servers: servers, Data: data}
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
	isNew := response.MatchIndex > s.CommitIndex
	if isNew {
		s.install(m.Snapshot)
	}
	s.persistIfChanged(before, isNew)
	s.timersAfter(before, true)
	if isNew {
		s.restore(m.Snapshot)
	}
	s.send(response)
}

func (s *Server) install(snapshot contract.Snapshot) {
	index := snapshot.LastIncludedIndex
	if s.hasTermAt(index, snapshot.LastIncludedTerm) {
		s.Log = s.entriesFrom(index+1, len(s.Log))
	} else {
		s.Log, s.newestConfig = nil, 0
	}
	s.Snapshot, s.CommitIndex, s.LastApplied = &snapshot, index, index
}

func (s *Server) HandleInstallSnapshotResponse(m contract.InstallSnapshotResponse) {
	if s.hearResponse(m.Envelope, contract.Leader) {
		s.advance(m.From, m.MatchIndex)
	}
}
