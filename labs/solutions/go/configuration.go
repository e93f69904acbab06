package main

import (
	"slices"

	"raft/contract"
)

func (s *Server) configuration() []contract.ServerID { return s.configurationAt(s.lastIndex()) }

func (s *Server) configurationAt(index int) []contract.ServerID {
	if entry, ok := s.entryAt(s.configurationIndex(index)); ok {
		return entry.Payload.Servers
	}
	if s.Snapshot != nil {
		return s.Snapshot.Servers
	}
	return s.env.Servers
}

func (s *Server) configurationIndex(index int) int {
	for index = min(index, s.newestConfig); index > s.baseIndex(); index-- {
		if entry, _ := s.entryAt(index); entry.Payload.Kind == contract.Config {
			return index
		}
	}
	return s.baseIndex()
}

// findConfiguration updates newestConfig after the log has changed from an index on.
func (s *Server) findConfiguration(from int) {
	s.newestConfig = s.configurationIndex(from - 1)
	for at, entry := range s.entriesFrom(from, len(s.Log)) {
		if entry.Payload.Kind == contract.Config {
			s.newestConfig = from + at
		}
	}
}

func (s *Server) hasChangedServers() bool {
	entry, ok := s.entryAt(s.newestConfig)
	return ok && entry.Term == s.CurrentTerm
}

func (s *Server) peers() []contract.ServerID {
	isSelf := func(server contract.ServerID) bool { return server == s.env.ID }
	return slices.DeleteFunc(slices.Clone(s.configuration()), isSelf)
}

// belongs is true if the server is in the committed configuration, or in a later one.
func (s *Server) belongs() bool {
	for index := s.lastIndex(); ; index = s.configurationIndex(index) - 1 {
		if slices.Contains(s.configurationAt(index), s.env.ID) {
			return true
		}
		if s.configurationIndex(index) <= s.CommitIndex {
			return false
		}
	}
}

func (s *Server) isDisregarded(candidate contract.ServerID) bool {
	return s.LeaderID != "" && !slices.Contains(s.configuration(), candidate)
}
