// A short method for each effect. The machine carries out the effects in the order of these calls.

package main

import "raft/contract"

// persist writes the persistent state, as it is now, to disk. It comes before every send that relies on it.
func (s *Server) persist() { s.env.Do(contract.Persist{State: s.PersistentState}) }

// send sends a message.
func (s *Server) send(m contract.Message) { s.env.Do(contract.Send{Message: m}) }

// envelope returns the fields of every message from this server, in its current term.
func (s *Server) envelope(to contract.ServerID) contract.Envelope {
	return contract.Envelope{From: s.env.ID, To: to, Term: s.CurrentTerm}
}

// setTimer arms a timer. An earlier setting is replaced.
func (s *Server) setTimer(timer contract.TimerName, ms int) {
	s.env.Do(contract.SetTimer{Timer: timer, Ms: ms})
}

// cancelTimer disarms a timer.
func (s *Server) cancelTimer(timer contract.TimerName) { s.env.Do(contract.CancelTimer{Timer: timer}) }

// apply gives a committed entry to the state machine.
func (s *Server) apply(index int, entry contract.LogEntry) {
	s.env.Do(contract.Apply{Index: index, Entry: entry})
}

// restore starts the state machine again from a snapshot.
func (s *Server) restore(snapshot contract.Snapshot) { s.env.Do(contract.Restore{Snapshot: snapshot}) }

// accepted tells the client the index and term of its command. The command can still be lost until it is applied.
func (s *Server) accepted(index, term int) { s.env.Do(contract.Accepted{Index: index, Term: term}) }

// note adds a remark to traces and reports, under the step that made it.
func (s *Server) note(text string) { s.env.Do(contract.Note{Text: text}) }

// rejected rejects a proposal, and names the leader if it is known.
func (s *Server) rejected(leaderID contract.ServerID) {
	s.env.Do(contract.Rejected{LeaderID: leaderID})
}
