//go:build ignore

// The optional lab 2F: pre-vote, check-quorum and transfer (dissertation §9.6, §6.2, §3.10). No other lab needs this file.

package main

import (
	"encoding/json"
	"slices"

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
	latest ofTerm
}

// ofTerm has the new fields. None is persisted, and all are valid only in one term.
type ofTerm struct {
	term int
	// The servers that have granted the pre-vote that is under way, or nil.
	preVotes []contract.ServerID
	// Whether the leader's first round has started, and the servers that have not responded in this round.
	isListening bool
	silent      []contract.ServerID
	// The target of the transfer that is under way, and the transfer's age in heartbeats.
	target contract.ServerID
	beats  int
}

// now returns the fields of the current term.
func (s *Steady) now() *ofTerm {
	if s.latest.term != s.CurrentTerm {
		s.latest = ofTerm{term: s.CurrentTerm}
	}
	return &s.latest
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
func (s *Steady) ElectionTimeout() {
	self := []contract.ServerID{s.env.ID}
	switch {
	case s.Role == contract.Leader:
		s.checkQuorum()
	case !s.belongs() || isQuorum(self, s.configuration()):
		s.Server.ElectionTimeout()
	default:
		s.LeaderID, s.now().preVotes = "", self
		s.armElectionTimer()
		for _, peer := range s.peers() {
			s.tell(peer, "PreVoteRequest", PreVoteRequest{LastLogIndex: s.lastIndex(), LastLogTerm: s.lastTerm()})
		}
	}
}

// handlePreVoteRequest says whether this server would vote for the sender in the next term.
//
// Spec: HandlePreVoteRequest(i, m)
func (s *Steady) handlePreVoteRequest(m contract.Envelope, body PreVoteRequest) {
	// Without the lease, a server that cannot reach the leader would depose it with the help of one that can.
	hasLeader := s.LeaderID != ""
	if !hasLeader {
		s.learnTerm(m)
	}
	logOk := s.isUpToDate(Position{Index: body.LastLogIndex, Term: body.LastLogTerm})
	s.tell(m.From, "PreVoteResponse", PreVoteResponse{Granted: !hasLeader && m.Term == s.CurrentTerm && logOk})
}

// handlePreVoteResponse counts a pre-vote, and starts the election as soon as it has a majority.
//
// Spec: HandlePreVoteResponse(i, m)
func (s *Steady) handlePreVoteResponse(m contract.Envelope, body PreVoteResponse) {
	s.learnTerm(m)
	now := s.now()
	counts := body.Granted && m.Term == s.CurrentTerm && s.Role != contract.Leader
	if !counts || now.preVotes == nil {
		return
	}
	now.preVotes = append(now.preVotes, m.From)
	if isQuorum(now.preVotes, s.configuration()) {
		s.Server.ElectionTimeout()
	}
}

func (s *Steady) learnTerm(m contract.Envelope) { s.hearResponse(m, s.Role) }

func (s *Steady) HandleAppendEntriesRequest(m contract.AppendEntriesRequest) {
	s.Server.HandleAppendEntriesRequest(m)
	s.renewLease(m.Envelope)
}

func (s *Steady) HandleInstallSnapshotRequest(m contract.InstallSnapshotRequest) {
	s.Server.HandleInstallSnapshotRequest(m)
	s.renewLease(m.Envelope)
}

// renewLease also ends the server's own pre-vote, because a late response would depose the leader.
func (s *Steady) renewLease(m contract.Envelope) {
	if s.Role == contract.Follower && m.Term == s.CurrentTerm {
		s.now().preVotes = nil
		s.setTimer(contract.Heartbeat, electionTimeoutMinMs)
	}
}

// HeartbeatTimeout ends a follower's lease. A leader's first one starts its first round.
func (s *Steady) HeartbeatTimeout() {
	if s.Role != contract.Leader {
		s.LeaderID = ""
		return
	}
	s.abortTransfer()
	s.Server.HeartbeatTimeout()
	if !s.now().isListening {
		s.listen()
	}
}

// listen starts a round. A server that is added later is not in the list, so it gets the whole next round.
func (s *Steady) listen() {
	s.now().isListening, s.now().silent = true, s.peers()
	s.setTimer(contract.Election, electionTimeoutMaxMs)
}

// checkQuorum counts only members, so a leader that removes itself does not count.
func (s *Steady) checkQuorum() {
	if members := s.configuration(); isQuorum(without(members, s.now().silent), members) {
		s.listen()
		return
	}
	s.armElectionTimer()
	s.stepDown()
}

func (s *Steady) HandleAppendEntriesResponse(m contract.AppendEntriesResponse) {
	s.Server.HandleAppendEntriesResponse(m)
	s.hear(m.Envelope)
}

func (s *Steady) HandleInstallSnapshotResponse(m contract.InstallSnapshotResponse) {
	s.Server.HandleInstallSnapshotResponse(m)
	s.hear(m.Envelope)
}

// hear notes any response of this term. A follower that is far behind sends only rejections for a long time.
func (s *Steady) hear(m contract.Envelope) {
	if s.Role != contract.Leader || m.Term != s.CurrentTerm {
		return
	}
	s.now().silent = without(s.now().silent, []contract.ServerID{m.From})
	if m.From == s.now().target {
		s.sendTimeoutNow(m.From)
	}
}

// transferLeadership begins a transfer to another member.
//
// Spec: TransferLeadership(i, j)
func (s *Steady) transferLeadership(target contract.ServerID) {
	// A repeated request must not delay the end of a transfer that cannot succeed.
	if s.Role == contract.Leader && !s.isTransferring() && slices.Contains(s.peers(), target) {
		s.now().target, s.now().beats = target, 0
		s.sendTimeoutNow(target)
	}
}

func (s *Steady) isTransferring() bool { return s.Role == contract.Leader && s.now().target != "" }

// ClientRequest rejects during a transfer. Otherwise the target could always lack the newest entry.
func (s *Steady) ClientRequest(command contract.JSON) {
	if s.isTransferring() {
		s.rejected("")
		return
	}
	s.Server.ClientRequest(command)
}

func (s *Steady) ChangeServers(servers []contract.ServerID) {
	if s.isTransferring() {
		s.rejected("")
		return
	}
	s.Server.ChangeServers(servers)
}

// sendTimeoutNow waits for the whole log. With less, the target would depose the leader, and could lose its election.
func (s *Steady) sendTimeoutNow(target contract.ServerID) {
	if s.MatchIndex[target] == s.lastIndex() {
		s.tell(target, "TimeoutNow", nil)
	}
}

// abortTransfer counts a heartbeat, and ends a transfer that has lasted for an election timeout.
func (s *Steady) abortTransfer() {
	if s.now().beats*heartbeatIntervalMs >= electionTimeoutMaxMs {
		s.now().target = ""
	}
	s.now().beats++
}

// handleTimeoutNow starts an election at once, without a pre-vote.
//
// Spec: HandleTimeoutNow(i, m)
func (s *Steady) handleTimeoutNow(m contract.Envelope) {
	s.learnTerm(m)
	// A copy from an older term would depose a later leader.
	if m.Term == s.CurrentTerm {
		s.Server.ElectionTimeout()
	}
}
