package main

import (
	"slices"

	"raft/contract"
)

func (s *Server) ChangeServers(servers []contract.ServerID) {
	current := s.configuration()
	if s.Role != contract.Leader || !isOneStep(current, servers) || s.isUnderWay() {
		s.rejected(s.LeaderID)
		return
	}
	if !s.hasTermAt(s.CommitIndex, s.CurrentTerm) {
		if s.lastTerm() != s.CurrentTerm {
			s.appendEntry(contract.Payload{Kind: contract.Noop})
		}
		s.rejected(s.env.ID)
		return
	}
	for _, added := range without(servers, current) {
		s.meet(added)
	}
	s.appendEntry(contract.Payload{Kind: contract.Config, Servers: servers})
}

func isOneStep(current, next []contract.ServerID) bool {
	eachOnce := len(slices.Compact(slices.Sorted(slices.Values(next)))) == len(next)
	return eachOnce && len(next) > 0 && len(without(next, current))+len(without(current, next)) == 1
}

func without(servers, others []contract.ServerID) []contract.ServerID {
	isOther := func(server contract.ServerID) bool { return slices.Contains(others, server) }
	return slices.DeleteFunc(slices.Clone(servers), isOther)
}

func (s *Server) finishChange() {
	if s.isUnderWay() {
		s.appendEntry(contract.Payload{Kind: contract.Noop})
	}
}

func (s *Server) isUnderWay() bool { return s.newestConfig > s.CommitIndex }
