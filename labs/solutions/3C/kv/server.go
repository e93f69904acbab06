package main

// A snapshot has the state after its entry, with the sessions. Without them, a retry would not be recognized.
func (s *Server) Apply(index int, entry contract.LogEntry) {
	s.LastApplied = index
	if entry.Payload.Kind == contract.Command {
		request := contract.Decode[Body](entry.Payload.Command)
		if reply := s.Replicated.execute(request, s.env.Limits.Sessions); s.env.Raft.Role == contract.Leader && reply.kind != "" {
			s.env.Send(request.client, reply)
		}
	}
	if index%s.env.Limits.LogEntries == 0 {
		s.env.Snapshot(index, s.Replicated)
	}
}

// It replaces the state, and does not merge: a snapshot does not list deleted keys.
func (s *Server) Restore(index int, data contract.JSON) {
	s.Replicated, s.LastApplied = contract.Decode[Replicated](data), index
}
