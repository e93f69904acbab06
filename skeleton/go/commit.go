// Chapter 5: when an entry is committed and applied (§5.3, §5.4.2).
//
// The goal is State Machine Safety: no two servers ever apply different entries at the same index.

package main

import "raft/contract"

// commitIndexOfLeader returns the highest index that a leader can commit now. It is at least the current CommitIndex.
//
// Paper: §5.3, §5.4.2; Figure 2 "Leaders: If there exists an N such that N > commitIndex, a majority of
// matchIndex[i] >= N, and log[N].term == currentTerm: set commitIndex = N"
//
// Spec: AdvanceCommitIndex(i, s)
//
// Write this in lab 2B. Work through Figure 8 on paper first.
// Only the stubs of this file need its import, so delete it with the last of them.
func (s *Server) commitIndexOfLeader() int {
	panic(contract.NotWrittenYet("commitIndexOfLeader", "2B"))
}

// commitTo moves CommitIndex to the given index, and applies the entries up to that index.
//
// Paper: §5.3; Figure 2 "All Servers: If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to
// state machine"
//
// Spec: CommitTo(s, index)
//
// Write this in lab 2B. Call s.apply for each entry, once and in order, and update CommitIndex and LastApplied.
func (s *Server) commitTo(commitIndex int) {
	panic(contract.NotWrittenYet("commitTo", "2B"))
}
