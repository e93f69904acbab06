// Chapter 5: the state and the handlers of a server, with snapshots (§7, §8).
//
// A request takes this way: Receive proposes it, Proposed gets Raft's answer, and Apply executes it.

package main

import "raft/contract"

// A Server has everything that the service of one server knows. Its field Replicated follows from the log, and is the
// same on all servers. The rest belongs to this server. A crash erases both. If you need a timer, add a method Timeout.
//
// Lab 3B: add the fields that you need.
type Server struct {
	contract.ServiceState[Replicated]
	env *contract.ServiceEnvironment
}

// startService returns an empty server, also after a crash. Raft then restores its snapshot, and applies the rest.
func startService(env *contract.ServiceEnvironment) *Server {
	s := &Server{env: env}
	s.Replicated = Replicated{store: map[string]string{}}
	return s
}

// Receive handles a packet.
//
// Write this in lab 3A. Give the request to s.env.Propose as a command. Only Apply and Restore may change s.Replicated.
//
// Lab 3B: only a leader can append to the log.
// Lab 3D: a Get takes another way, see reads.go.
func (s *Server) Receive(from contract.ServerID, body contract.JSON) {
	panic(contract.NotWrittenYet("Server.Receive", "3A"))
}

// Proposed gets Raft's answer to a proposal. An accepted entry may still be replaced before it is committed.
//
// Lab 3B: tell the client if the proposal was rejected.
func (s *Server) Proposed(command contract.JSON, result contract.ProposalResult) {}

// Apply handles a committed entry.
//
// Paper: Figure 2 "If command received from client: append entry to local log, respond after entry applied to state
// machine"
//
// Write this in lab 3A. Decode entry.Payload.Command, execute it, send the reply, and set s.LastApplied. An entry may
// have no command.
//
// Lab 3B: every server applies every entry, whichever server proposed it.
// Lab 3C: call s.env.Snapshot after s.env.Limits.LogEntries entries, so that Raft can discard them.
func (s *Server) Apply(index int, entry contract.LogEntry) {
	panic(contract.NotWrittenYet("Apply", "3A"))
}

// Restore gets a snapshot, which replaces all entries up to index.
//
// Paper: Figure 13 "Reset state machine using snapshot contents"
//
// Write this in lab 3C. data is what this server or another one gave to s.env.Snapshot. Afterwards, the server must
// behave as if it had applied those entries.
func (s *Server) Restore(index int, data contract.JSON) {
	panic(contract.NotWrittenYet("Restore", "3C"))
}

// StatusChanged runs when the role or the term has changed.
//
// Lab 3B: the entries that this server has proposed may never be committed.
func (s *Server) StatusChanged() {}
