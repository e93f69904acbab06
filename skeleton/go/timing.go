// The two timers of Raft (§5.2, §5.6): broadcastTime << electionTimeout << time between failures.
//
// The numbers below work well. In the labs a message takes 1 to 10 ms, and sometimes longer.

package main

import "raft/contract"

// electionTimeoutMinMs is the shortest election timeout, in milliseconds.
const electionTimeoutMinMs = 150

// electionTimeoutMaxMs is the longest election timeout, in milliseconds.
const electionTimeoutMaxMs = 300

// heartbeatIntervalMs is the time between two heartbeats, in milliseconds.
const heartbeatIntervalMs = 50

// armElectionTimer arms the election timer.
//
// Paper: §5.2 "election timeouts are chosen randomly from a fixed interval (e.g., 150-300ms)"
//
// Write this in lab 2A. Use s.env.Random(), and call s.setTimer once.
func (s *Server) armElectionTimer() {
	panic(contract.NotWrittenYet("armElectionTimer", "2A"))
}

// armHeartbeatTimer arms the heartbeat timer. It does not repeat, so each HeartbeatTimeout must arm it again. Complete.
func (s *Server) armHeartbeatTimer() {
	s.setTimer(contract.Heartbeat, heartbeatIntervalMs)
}
