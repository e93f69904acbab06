package main

import "raft/contract"

const (
	electionTimeoutMinMs = 150
	electionTimeoutMaxMs = 300
	heartbeatIntervalMs  = 50
)

// A new timeout for each election keeps two servers from splitting the vote again and again.
func (s *Server) armElectionTimer() {
	const spreadMs = electionTimeoutMaxMs - electionTimeoutMinMs
	s.setTimer(contract.Election, electionTimeoutMinMs+int(s.env.Random()*spreadMs))
}

func (s *Server) armHeartbeatTimer() { s.setTimer(contract.Heartbeat, heartbeatIntervalMs) }
