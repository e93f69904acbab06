// Chapter 2: terms (§5.1), the logical clock that shows which leaders, votes and replies are old.
//
// Every message handler applies the same rule about terms first. That rule is updateTerm.

package main

import "raft/contract"

// updateTerm compares the server's term with a message's term. Call it as s.updateTerm(m.Envelope).
//
// Paper: §5.1; Figure 2 "All Servers: If RPC request or response contains term T > currentTerm: set
// currentTerm = T, convert to follower"
//
// Spec: UpdateTerm(s, m)
//
// Write this in lab 2A, for messages of every type. Leave the state unchanged, or make the server a follower in the
// newer term. If a leader becomes a follower, this function or the handler that called it must replace the heartbeat
// timer with an election timer.
func (s *Server) updateTerm(m contract.Envelope) {
	panic(contract.NotWrittenYet("updateTerm", "2A"))
}
