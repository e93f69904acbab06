package main

import "raft/contract"

type Position struct{ Index, Term int }

func (s *Server) baseIndex() int {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.LastIncludedIndex
}

func (s *Server) lastIndex() int { return s.baseIndex() + len(s.Log) }

func (s *Server) lastTerm() int {
	term, _ := s.termAt(s.lastIndex())
	return term
}

func (s *Server) entryAt(index int) (contract.LogEntry, bool) {
	if index <= s.baseIndex() || index > s.lastIndex() {
		return contract.LogEntry{}, false
	}
	return s.Log[index-s.baseIndex()-1], true
}

func (s *Server) termAt(index int) (int, bool) {
	if s.Snapshot != nil && index == s.baseIndex() {
		return s.Snapshot.LastIncludedTerm, true
	}
	entry, ok := s.entryAt(index)
	return entry.Term, ok || index == s.baseIndex()
}

func (s *Server) hasTermAt(index, term int) bool {
	found, ok := s.termAt(index)
	return ok && found == term
}

func (s *Server) entriesFrom(index, most int) []contract.LogEntry {
	rest := s.Log[index-s.baseIndex()-1:]
	return rest[:min(most, len(rest))]
}

func (s *Server) agreesAt(index, term int) bool {
	return index < s.baseIndex() || s.hasTermAt(index, term)
}

func (s *Server) replaceFrom(index int, entries ...contract.LogEntry) {
	s.Log = append(s.Log[:index-s.baseIndex()-1], entries...)
	s.findConfiguration(index)
}

func (s *Server) firstIndexOfRun(index int) int {
	term, _ := s.termAt(index)
	for index-1 > s.baseIndex() && s.hasTermAt(index-1, term) {
		index--
	}
	return index
}

func (s *Server) lastIndexOfTerm(term int) (int, bool) {
	for index := s.lastIndex(); index >= s.baseIndex(); index-- {
		if here, _ := s.termAt(index); here <= term {
			return index, here == term
		}
	}
	return 0, false
}

func (s *Server) isUpToDate(last Position) bool {
	return last.Term > s.lastTerm() || last.Term == s.lastTerm() && last.Index >= s.lastIndex()
}
