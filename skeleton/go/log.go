// Chapter 1: the log (§5.3, Figure 6).
//
// Indexes are those of the paper: the first entry has index 1, and index 0, with term 0, is the position before it.
// Slices start at 0. Convert between the two only in this file. Then lab 2D, in which a snapshot replaces the first
// entries, changes only the arithmetic of this file.
//
// The other chapters need these functions first. Add more when you need them.

package main

import "raft/contract"

// A Position is an index and the term of the entry there. Servers compare these two numbers instead of whole logs.
type Position struct {
	Index int
	Term  int
}

// lastIndex returns the index of the last entry, or 0 if there is none. Write this in lab 2A.
func (s *Server) lastIndex() int {
	panic(contract.NotWrittenYet("lastIndex", "2A"))
}

// lastTerm returns the term of the last entry, or 0 if there is none. Write this in lab 2A.
func (s *Server) lastTerm() int {
	panic(contract.NotWrittenYet("lastTerm", "2A"))
}

// entryAt returns the entry at an index, and false if there is none. Write this in lab 2B.
func (s *Server) entryAt(index int) (contract.LogEntry, bool) {
	panic(contract.NotWrittenYet("entryAt", "2B"))
}

// termAt returns the term at an index, and false if there is no entry. For index 0, it returns 0 and true.
//
// Write this in lab 2B.
func (s *Server) termAt(index int) (int, bool) {
	panic(contract.NotWrittenYet("termAt", "2B"))
}

// entriesFrom returns the entries that start at index, but no more than most. After the last entry, it returns none.
//
// Write this in lab 2B. For a request, 100 is a good value of most.
func (s *Server) entriesFrom(index, most int) []contract.LogEntry {
	panic(contract.NotWrittenYet("entriesFrom", "2B"))
}

// isUpToDate reports whether a candidate's log, whose last entry is last, is at least as up-to-date as this log.
//
// Paper: §5.4.1 "If the logs have last entries with different terms, then the log with the later term is more
// up-to-date. If the logs end with the same term, then whichever log is longer is more up-to-date."
//
// Write this in lab 2B. In lab 2A all logs are empty, so they are equally up-to-date.
func (s *Server) isUpToDate(last Position) bool {
	panic(contract.NotWrittenYet("isUpToDate", "2B"))
}
