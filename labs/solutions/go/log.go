package main

import "raft/contract"

type Position struct{ Index, Term int }

// baseIndex returns the last index that the snapshot covers, or 0 without a snapshot. The slice begins after it.
func (s *Server) baseIndex() int {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.LastIncludedIndex
}

func (s *Server) lastIndex() int {
	// Entries in the snapshot count. Otherwise the server would vote for candidates that lack committed entries.
	if s.Snapshot != nil { // lab 2D
		return s.baseIndex() + len(s.Log)
	}
	return len(s.Log)
}

func (s *Server) lastTerm() int {
	if len(s.Log) > 0 {
		return s.Log[len(s.Log)-1].Term
	}
	if s.Snapshot != nil { // lab 2D
		return s.Snapshot.LastIncludedTerm
	}
	return 0
}

// offsetOf returns the place of an index in the slice.
func (s *Server) offsetOf(index int) int {
	index -= s.baseIndex() // lab 2D
	return index - 1
}

func (s *Server) entryAt(index int) (contract.LogEntry, bool) {
	if offset := s.offsetOf(index); offset >= 0 && offset < len(s.Log) {
		return s.Log[offset], true
	}
	return contract.LogEntry{}, false
}

func (s *Server) termAt(index int) (int, bool) {
	// Of the entries in the snapshot, only the last one has a known term.
	if s.Snapshot != nil && index <= s.baseIndex() { // lab 2D
		if index < s.baseIndex() {
			return 0, false
		}
		return s.Snapshot.LastIncludedTerm, true
	}
	entry, ok := s.entryAt(index)
	return entry.Term, ok || index == 0
}

// hasTermAt reports whether the term at an index is known, and is this one.
func (s *Server) hasTermAt(index, term int) bool {
	found, ok := s.termAt(index)
	return ok && found == term
}

func (s *Server) entriesFrom(index, most int) []contract.LogEntry {
	rest := s.Log[s.offsetOf(index):]
	return rest[:min(most, len(rest))]
}

// agreesAt reports whether the log has the leader's entry at an index. By Log Matching, it then has all before it.
func (s *Server) agreesAt(index, term int) bool {
	// An entry in the snapshot is committed, so the current leader has the same one.
	if index < s.baseIndex() { // lab 2D
		return true
	}
	return s.hasTermAt(index, term)
}

// replaceFrom deletes the entries from an index on, and appends others.
func (s *Server) replaceFrom(index int, entries ...contract.LogEntry) {
	s.Log = append(s.Log[:s.offsetOf(index)], entries...)
	s.findConfiguration(index) // lab 2E
}

// firstIndexOfRun returns the first index in the log that has the same term as this one.
func (s *Server) firstIndexOfRun(index int) int {
	term, _ := s.termAt(index)
	for s.offsetOf(index) > 0 && s.hasTermAt(index-1, term) {
		index--
	}
	return index
}

// lastIndexOfTerm returns the last index of a term, and false if no entry has that term.
func (s *Server) lastIndexOfTerm(term int) (int, bool) {
	for index := s.lastIndex(); ; index-- {
		if here, ok := s.termAt(index); !ok || here <= term {
			return index, ok && here == term
		}
	}
}

func (s *Server) isUpToDate(last Position) bool {
	return last.Term > s.lastTerm() || last.Term == s.lastTerm() && last.Index >= s.lastIndex()
}
