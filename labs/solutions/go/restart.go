package main

import "raft/contract"

// Lab 2C: restart from the disk.
// Lab 2D: restart with a snapshot.
func restart(disk *contract.PersistentState, env *contract.Environment) *Server {
	s := &Server{env: env}
	s.Role = contract.Follower
	// Only the disk survives. A former leader restarts as a follower, because another server may lead by now. The end
	// of the log may be uncommitted, so the server applies its entries again only when a leader reports them as committed.
	if disk != nil { // lab 2C
		s.PersistentState = *disk
	}
	s.findConfiguration(s.baseIndex() + 1) // lab 2E
	// A snapshot covers only committed entries, so the state machine gets it without waiting for a leader.
	if s.Snapshot != nil { // lab 2D
		s.CommitIndex, s.LastApplied = s.baseIndex(), s.baseIndex()
		s.restore(*s.Snapshot)
	}
	s.armElectionTimer()
	return s
}
