//go:build ignore

// The optional lab 2F: pre-vote, check-quorum and transfer (dissertation §9.6, §6.2, §3.10). No other lab needs this file.
//
// Go ignores this file until you delete its first line.

package main

import (
	"encoding/json"

	"raft/contract"
)

// Go runs the init functions in the order of their files' names. So this one replaces the Raft of raft.go, in all labs.
func init() { contract.Serve(restartSteady) }

func restartSteady(disk *contract.PersistentState, env *contract.Environment) *Steady {
	return &Steady{Server: restart(disk, env)}
}

// Steady has all fields and methods of Server. A method of Steady replaces the handler of the same name, and can call
// it, as in s.Server.ElectionTimeout().
type Steady struct {
	*Server
}

// The bodies of the messages. TimeoutNow has none.
type (
	PreVoteRequest struct {
		LastLogIndex int `json:"lastLogIndex"`
		LastLogTerm  int `json:"lastLogTerm"`
	}
	PreVoteResponse struct {
		Granted bool `json:"granted"`
	}
	TransferLeadership struct {
		To contract.ServerID `json:"to"`
	}
)

// tell sends a Custom message with the current term, as in s.tell(peer, "TimeoutNow", nil). Complete.
func (s *Steady) tell(to contract.ServerID, name string, body any) {
	text, err := json.Marshal(body)
	if err != nil {
		panic(err)
	}
	s.send(contract.Custom{Envelope: s.envelope(to), Name: name, Body: contract.JSON(text)})
}

// bodyOf reads the body of a Custom message. Complete.
func bodyOf[Body any](m contract.Custom) (body Body) {
	if err := json.Unmarshal([]byte(m.Body), &body); err != nil {
		panic(err)
	}
	return body
}

// HandleCustom gives each message to its handler, which must apply the rule about terms. Complete.
func (s *Steady) HandleCustom(m contract.Custom) {
	switch m.Name {
	case "PreVoteRequest":
		s.handlePreVoteRequest(m.Envelope, bodyOf[PreVoteRequest](m))
	case "PreVoteResponse":
		s.handlePreVoteResponse(m.Envelope, bodyOf[PreVoteResponse](m))
	case "TransferLeadership":
		s.transferLeadership(bodyOf[TransferLeadership](m).To)
	case "TimeoutNow":
		s.handleTimeoutNow(m.Envelope)
	}
}

// ElectionTimeout asks for pre-votes, and keeps the term. For a leader, it ends a round of check-quorum.
//
// Spec: RequestPreVotes(i), CheckQuorum(i)
//
// Write this in lab 2F, step 1. In step 3, add the leader's part. Then also replace HeartbeatTimeout, which can start
// the first round, and the handlers of the responses to AppendEntries and InstallSnapshot.
func (s *Steady) ElectionTimeout() {
	panic(contract.NotWrittenYet("ElectionTimeout", "2F"))
}

// handlePreVoteRequest says whether this server would vote for the sender in the next term.
//
// Spec: HandlePreVoteRequest(i, m)
//
// Write this in lab 2F, step 1. In step 2, add the lease, and replace HeartbeatTimeout to end it.
func (s *Steady) handlePreVoteRequest(m contract.Envelope, body PreVoteRequest) {
	panic(contract.NotWrittenYet("handlePreVoteRequest", "2F"))
}

// handlePreVoteResponse counts a pre-vote, and starts the election as soon as it has a majority.
//
// Spec: HandlePreVoteResponse(i, m)
//
// Write this in lab 2F, step 1. In step 2, a server that hears its leader stops counting. Then replace the handlers of
// the AppendEntries and InstallSnapshot requests.
func (s *Steady) handlePreVoteResponse(m contract.Envelope, body PreVoteResponse) {
	panic(contract.NotWrittenYet("handlePreVoteResponse", "2F"))
}

// transferLeadership begins a transfer to another member.
//
// Spec: TransferLeadership(i, j)
//
// Write this in lab 2F, step 4. Also replace ClientRequest and ChangeServers. In step 5, abort the transfer.
func (s *Steady) transferLeadership(target contract.ServerID) {
	panic(contract.NotWrittenYet("transferLeadership", "2F"))
}

// handleTimeoutNow starts an election at once, without a pre-vote.
//
// Spec: HandleTimeoutNow(i, m)
//
// Write this in lab 2F, step 4.
func (s *Steady) handleTimeoutNow(m contract.Envelope) {
	panic(contract.NotWrittenYet("handleTimeoutNow", "2F"))
}
