package main

type Server struct {
	contract.ServiceState[Replicated]
	env *contract.ServiceEnvironment
}

func (s *Server) Receive(from contract.ServerID, body contract.JSON) {
	if request := contract.Decode[Body](body); s.env.Raft.Role == contract.Leader {
		s.env.Propose(request)
	} else {
		s.redirect(request)
	}
}

// redirect tells a client to ask another server.
func (s *Server) redirect(request Body) {
	s.env.Send(request.client, Body{kind: "notLeader", number: request.number, leaderID: s.env.Raft.LeaderID})
}

// The client of an accepted entry gets no reply yet, because a partitioned leader accepts entries too.
func (s *Server) Proposed(command contract.JSON, result contract.ProposalResult) {
	if !result.Accepted {
		s.redirect(contract.Decode[Body](command))
	}
}

// Every server executes the command, but only a leader replies. The entry names the client, and its index does not:
// after a change of leader, the index may hold another client's request.
func (s *Server) Apply(index int, entry contract.LogEntry) {
	s.LastApplied = index
	if entry.Payload.Kind == contract.Command {
		request := contract.Decode[Body](entry.Payload.Command)
		if reply := s.Replicated.execute(request); s.env.Raft.Role == contract.Leader && reply.kind != "" {
			s.env.Send(request.client, reply)
		}
	}
}

// This server keeps no waiting requests, so it has nothing to forget. The clients retry.
func (s *Server) StatusChanged() {}
