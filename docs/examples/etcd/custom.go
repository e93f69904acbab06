// The messages of pre-vote and transfer, which lab 2F defines as Custom messages.

package main

import (
	"encoding/json"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"

	"raft/contract"
)

func (s *Server) HandleCustom(m contract.Custom) {
	var body struct {
		LastLogIndex, LastLogTerm, ForTerm int
		Granted                            bool
		To                                 contract.ServerID
	}
	must(json.Unmarshal([]byte(m.Body), &body))
	switch m.Name {
	case "PreVoteRequest":
		m.Term++ // The library asks with the next term.
		s.step(m.Envelope, pb.MsgPreVote, &pb.Message{Index: u64(body.LastLogIndex), LogTerm: u64(body.LastLogTerm)})
	case "PreVoteResponse":
		m.Term = body.ForTerm
		s.step(m.Envelope, pb.MsgPreVoteResp, &pb.Message{Reject: new(!body.Granted)})
	case "TimeoutNow":
		s.step(m.Envelope, pb.MsgTimeoutNow, &pb.Message{})
	case "TransferLeadership":
		s.node.TransferLeader(s.number(body.To))
		s.settle(nil)
	}
}

// customFromEtcd puts the current term on the envelope. The library grants a pre-vote with the term of the request, so
// a response has one more field than the lab asks for.
func (s *Server) customFromEtcd(envelope contract.Envelope, m *pb.Message) contract.Message {
	envelope.Term = s.CurrentTerm
	custom := func(name string, body map[string]any) contract.Message {
		return contract.Custom{Envelope: envelope, Name: name, Body: contract.JSON(get(json.Marshal(body)))}
	}
	switch m.GetType() {
	case pb.MsgPreVote:
		return custom("PreVoteRequest", map[string]any{"lastLogIndex": m.GetIndex(), "lastLogTerm": m.GetLogTerm()})
	case pb.MsgPreVoteResp:
		return custom("PreVoteResponse", map[string]any{"granted": !m.GetReject(), "forTerm": m.GetTerm()})
	case pb.MsgTimeoutNow:
		return custom("TimeoutNow", nil)
	case pb.MsgTransferLeader: // A follower forwards the request. The library names the target as its sender.
		return custom("TransferLeadership", map[string]any{"to": s.name(m.GetFrom())})
	}
	panic("the contract has no message for " + m.GetType().String())
}

// voteContext returns the mark with which the target of a transfer passes the library's lease. The contract's request
// has no field for it, so every member gets it.
func (s *Server) voteContext(candidate contract.ServerID) []byte {
	if slices.Contains(s.serversAt(s.LastApplied), candidate) {
		return []byte("CampaignTransfer")
	}
	return nil
}
