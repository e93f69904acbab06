package main

import "raft/contract"

const entriesPerMessageMax = 64

func (s *Server) ClientRequest(command contract.JSON) {
	if s.Role != contract.Leader {
		s.rejected(s.LeaderID)
		return
	}
	s.appendEntry(contract.Payload{Kind: contract.Command, Command: command})
}

func (s *Server) appendEntry(payload contract.Payload) {
	index := s.lastIndex() + 1
	s.replaceFrom(index, contract.LogEntry{Term: s.CurrentTerm, Payload: payload})
	s.persist()
	s.replicateToAll()
	if payload.Kind != contract.Noop {
		s.accepted(index, s.CurrentTerm)
	}
	s.commitTo(s.commitIndexOfLeader())
}

func (s *Server) HeartbeatTimeout() {
	if s.Role == contract.Leader {
		s.replicateToAll()
		s.armHeartbeatTimer()
	}
}

func (s *Server) HandleAppendEntriesRequest(m contract.AppendEntriesRequest) {
	before := s.ServerState
	s.updateTerm(m.Envelope)
	response := contract.AppendEntriesResponse{Envelope: s.envelope(m.From)}
	if m.Term < s.CurrentTerm {
		s.send(response)
		return
	}
	if s.Role == contract.Leader {
		return
	}
	s.Role, s.LeaderID = contract.Follower, m.From
	logOk := s.agreesAt(m.PrevLogIndex, m.PrevLogTerm)
	logChanged := logOk && s.storeEntries(m)
	s.persistIfChanged(before, logChanged)
	s.timersAfter(before, true)
	if logOk {
		response.Success, response.MatchIndex = true, m.PrevLogIndex+len(m.Entries)
		s.commitTo(max(s.CommitIndex, min(m.LeaderCommit, response.MatchIndex)))
	} else {
		response.ConflictIndex, response.ConflictTerm = s.conflictAt(m.PrevLogIndex)
	}
	s.send(response)
}

// storeEntries returns true if the log has changed.
func (s *Server) storeEntries(m contract.AppendEntriesRequest) bool {
	for at, entry := range m.Entries {
		if index := m.PrevLogIndex + at + 1; !s.agreesAt(index, entry.Term) {
			s.replaceFrom(index, m.Entries[at:]...)
			return true
		}
	}
	return false
}

func (s *Server) conflictAt(index int) (conflictIndex, conflictTerm int) {
	if term, ok := s.termAt(index); ok {
		return s.firstIndexOfRun(index), term
	}
	return s.lastIndex() + 1, 0
}

func (s *Server) HandleAppendEntriesResponse(m contract.AppendEntriesResponse) {
	if !s.hearResponse(m.Envelope, contract.Leader) {
		return
	}
	if m.Success {
		s.advance(m.From, m.MatchIndex)
	} else {
		s.goBack(m)
	}
}

func (s *Server) advance(peer contract.ServerID, matchIndex int) {
	if matchIndex <= s.MatchIndex[peer] {
		return
	}
	oldNext := s.nextIndexOf(peer)
	s.NextIndex[peer], s.MatchIndex[peer] = max(oldNext, matchIndex+1), matchIndex
	s.commitTo(s.commitIndexOfLeader())
	if !s.belongs() {
		s.stepDown()
	} else if s.lastIndex() >= oldNext+entriesPerMessageMax {
		s.replicate(peer)
	}
}

func (s *Server) goBack(m contract.AppendEntriesResponse) {
	matched := s.MatchIndex[m.From]
	if s.hasChangedServers() {
		matched = 0
	}
	nextIndex := max(matched+1, s.retryIndex(m))
	if nextIndex >= s.nextIndexOf(m.From) {
		return
	}
	s.NextIndex[m.From], s.MatchIndex[m.From] = nextIndex, min(s.MatchIndex[m.From], nextIndex-1)
	s.replicate(m.From)
}

func (s *Server) retryIndex(m contract.AppendEntriesResponse) int {
	if m.ConflictTerm != 0 {
		if last, ok := s.lastIndexOfTerm(m.ConflictTerm); ok {
			return last + 1
		}
	}
	if m.ConflictIndex != 0 {
		return m.ConflictIndex
	}
	return s.nextIndexOf(m.From) - 1
}

func (s *Server) replicateToAll() {
	for _, peer := range s.peers() {
		s.replicate(peer)
	}
}

func (s *Server) replicate(to contract.ServerID) {
	nextIndex := s.nextIndexOf(to)
	if s.Snapshot != nil && nextIndex <= s.baseIndex() {
		s.send(contract.InstallSnapshotRequest{Envelope: s.envelope(to), Snapshot: *s.Snapshot})
		return
	}
	prevLogTerm, _ := s.termAt(nextIndex - 1)
	s.send(contract.AppendEntriesRequest{
		Envelope:     s.envelope(to),
		PrevLogIndex: nextIndex - 1,
		PrevLogTerm:  prevLogTerm,
		Entries:      s.entriesFrom(nextIndex, entriesPerMessageMax),
		LeaderCommit: s.CommitIndex,
	})
}

func (s *Server) nextIndexOf(peer contract.ServerID) int {
	if index, ok := s.NextIndex[peer]; ok {
		return index
	}
	return s.lastIndex() + 1
}
