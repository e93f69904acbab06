// The contract's timers as the library's ticks.
//
// The library draws its election timeout from crypto/rand, so a run could not be replayed. Therefore only a leader gets
// real ticks. Other servers set a timer whenever the library resets its election clock, and campaign when it fires.
// A follower's heartbeat timer gives it the ticks of the shortest election timeout, all at once.

package main

import (
	"go.etcd.io/raft/v3"

	"raft/contract"
)

const (
	tickMs        = 50
	electionTicks = 10
)

func (s *Server) ElectionTimeout() {
	if s.Role == contract.Leader {
		return
	}
	s.passShortestTimeout()
	must(s.node.Campaign())
	s.setElectionTimer()
	s.settle(nil)
}

func (s *Server) HeartbeatTimeout() {
	if s.Role != contract.Leader {
		s.passShortestTimeout()
		return
	}
	// The library pauses after a snapshot until the transport reports on it. It ignores a report without a snapshot.
	for _, name := range s.names {
		s.node.ReportSnapshot(s.number(name), raft.SnapshotFinish)
	}
	s.node.Tick()
	s.env.Do(contract.SetTimer{Timer: contract.Heartbeat, Ms: tickMs})
	s.settle(nil)
}

// passShortestTimeout moves the library's election clock, by which it ends the lease of the last leader.
func (s *Server) passShortestTimeout() {
	for range electionTicks {
		s.node.TickQuiesced()
	}
}

// setTimers follows a change of the role, and a reset of the library's election clock.
func (s *Server) setTimers(wasLeader bool) {
	isLeader := s.Role == contract.Leader
	if isLeader && !wasLeader {
		s.env.Do(contract.CancelTimer{Timer: contract.Election})
		s.env.Do(contract.SetTimer{Timer: contract.Heartbeat, Ms: tickMs})
	}
	if wasLeader && !isLeader {
		s.env.Do(contract.CancelTimer{Timer: contract.Heartbeat})
	}
	if !isLeader && s.private("electionElapsed").Int() == 0 {
		s.setElectionTimer()
		if s.LeaderID != "" {
			s.env.Do(contract.SetTimer{Timer: contract.Heartbeat, Ms: electionTicks * tickMs})
		}
		s.node.TickQuiesced() // Moves the clock to 1, so that the next reset shows.
	}
}

// setElectionTimer draws from the library's range: one to two times electionTicks.
func (s *Server) setElectionTimer() {
	s.env.Do(contract.SetTimer{Timer: contract.Election, Ms: int((1 + s.env.Random()) * electionTicks * tickMs)})
}
