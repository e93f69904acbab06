// Commands, and the answer to a proposal.

package main

import "raft/contract"

func (s *Server) ClientRequest(command contract.JSON) {
	s.answer(s.node.Propose([]byte(command)))
}

// answer accepts or rejects a proposal. The library does not return its index, so the new entry must tell it.
func (s *Server) answer(err error) {
	if err != nil {
		s.env.Do(contract.Rejected{LeaderID: s.LeaderID})
		return
	}
	ready := s.node.Ready()
	// The library appends an empty entry in place of a change of servers that it refuses.
	if entry := ready.Entries[0]; len(entry.Data) == 0 {
		s.env.Do(contract.Rejected{LeaderID: s.LeaderID})
	} else {
		s.env.Do(contract.Accepted{Index: int(entry.GetIndex()), Term: int(entry.GetTerm())})
	}
	s.carryOut(ready, nil)
	s.settle(nil)
}
