package main

import "raft/contract"

func (s *Server) persist() { s.env.Do(contract.Persist{State: s.PersistentState}) }

func (s *Server) send(m contract.Message) { s.env.Do(contract.Send{Message: m}) }

func (s *Server) envelope(to contract.ServerID) contract.Envelope {
	return contract.Envelope{From: s.env.ID, To: to, Term: s.CurrentTerm}
}

func (s *Server) setTimer(timer contract.TimerName, ms int) {
	s.env.Do(contract.SetTimer{Timer: timer, Ms: ms})
}

func (s *Server) cancelTimer(timer contract.TimerName) { s.env.Do(contract.CancelTimer{Timer: timer}) }

func (s *Server) apply(index int, entry contract.LogEntry) {
	s.env.Do(contract.Apply{Index: index, Entry: entry})
}

func (s *Server) restore(snapshot contract.Snapshot) { s.env.Do(contract.Restore{Snapshot: snapshot}) }

func (s *Server) accepted(index, term int) { s.env.Do(contract.Accepted{Index: index, Term: term}) }

func (s *Server) rejected(leaderID contract.ServerID) {
	s.env.Do(contract.Rejected{LeaderID: leaderID})
}
