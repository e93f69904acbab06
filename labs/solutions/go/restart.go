package main

import "raft/contract"

func restart(disk *contract.PersistentState, env *contract.Environment) *Server {
	s := &Server{env: env}
	s.Role = contract.Follower
	if disk != nil {
		s.PersistentState = *disk
	}
	s.findConfiguration(s.baseIndex() + 1)
	if s.Snapshot != nil {
		s.CommitIndex, s.LastApplied = s.baseIndex(), s.baseIndex()
		s.restore(*s.Snapshot)
	}
	s.armElectionTimer()
	return s
}
