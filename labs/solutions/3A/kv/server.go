package main

func startService(env *contract.ServiceEnvironment) *Server {
	s := &Server{env: env}
	s.Replicated = Replicated{store: map[string]string{}, sessions: map[contract.ServerID]Session{}}
	return s
}

// Every copy of a request goes into the log. Only Apply can tell a duplicate: the first copy may be on its way.
//
// Lab 3B: only a leader can append to the log.
// Lab 3D: a Get takes another way, see reads.go.
func (s *Server) Receive(from contract.ServerID, body contract.JSON) {
	s.env.Propose(contract.Decode[Body](body))
}

// An entry without a command has an index too, so it counts for LastApplied.
//
// Lab 3B: every server applies every entry, whichever server proposed it.
// Lab 3C: call s.env.Snapshot after s.env.Limits.LogEntries entries, so that Raft can discard them.
func (s *Server) Apply(index int, entry contract.LogEntry) {
	s.LastApplied = index
	if entry.Payload.Kind == contract.Command {
		request := contract.Decode[Body](entry.Payload.Command)
		if reply := s.Replicated.execute(request); reply.kind != "" {
			s.env.Send(request.client, reply)
		}
	}
}
