package main

type Joint struct {
	*Steady
	// The leader's CommitIndex at the end of the last round of check-quorum, and the term of that round.
	round Position
}

// It also keeps a transfer, or late pre-votes, from making a learner the leader.
func (s *Joint) HandleCustom(m contract.Custom) {
	lists := s.voters()
	switch {
	case m.Name == "Reconfigure":
		s.reconfigure(bodyOf[Reconfigure](m))
	case m.Name == "TimeoutNow" && !s.mayLead():
	case m.Name == "PreVoteResponse" && !s.mayLead():
		s.learnTerm(m.Envelope)
	case m.Name == "TransferLeadership" && !slices.Contains(lists[len(lists)-1], bodyOf[TransferLeadership](m).To):
	default:
		s.Steady.HandleCustom(m)
	}
}

// It adds the new servers as learners, or changes the voters, or drops the learners that are not wanted. The wait for a
// commit in its own term brings CommitIndex up to date, by which hasCaughtUp measures.
func (s *Joint) reconfigure(wanted Reconfigure) {
	lists, servers := s.voters(), s.configuration()
	if !s.mayAppend() || len(lists) > 1 || len(wanted.Voters) == 0 {
		return
	}
	if !s.hasCommitted() {
		if s.lastTerm() != s.CurrentTerm {
			s.appendEntry(contract.Payload{Kind: contract.Noop})
		}
		return
	}
	old, next := lists[0], eachOnce(wanted.Voters)
	all := eachOnce(slices.Concat(next, wanted.Learners))
	switch added := without(all, servers); {
	case len(added) > 0:
		for _, server := range added {
			s.meet(server)
		}
		s.enter(slices.Concat(servers, added), old)
	case len(without(next, old))+len(without(old, next)) > 0:
		s.enterJoint(old, next)
	case len(all) < len(servers):
		s.enter(all, old)
	}
}

func eachOnce(servers []contract.ServerID) (once []contract.ServerID) {
	for _, server := range servers {
		if !slices.Contains(once, server) {
			once = append(once, server)
		}
	}
	return once
}

// mayAppend is true for a leader with no change and no transfer under way.
func (s *Joint) mayAppend() bool {
	return s.Role == contract.Leader && !s.isUnderWay() && !s.isTransferring()
}

func (s *Joint) hasCommitted() bool { return s.hasTermAt(s.CommitIndex, s.CurrentTerm) }

// enter appends a configuration, for which no client waits. It leaves out Voters if all servers vote, so that
// ChangeServers works again.
func (s *Joint) enter(servers []contract.ServerID, lists ...[]contract.ServerID) {
	if len(lists) == 1 && len(lists[0]) == len(servers) {
		lists = nil
	}
	payload := contract.Payload{Kind: contract.Config, Servers: servers, Voters: lists}
	s.replaceFrom(s.lastIndex()+1, contract.LogEntry{Term: s.CurrentTerm, Payload: payload})
	s.persist()
	s.replicateToAll()
	s.commitTo(s.commitIndexOfLeader())
}

// A voter of the last committed configuration, or of a later one, may. It can have the only log that is new enough.
func (s *Joint) mayLead() bool {
	for index := s.lastIndex(); ; index = s.configurationIndex(index) - 1 {
		if slices.Contains(slices.Concat(s.votersAt(index)...), s.env.ID) {
			return true
		}
		if s.configurationIndex(index) <= s.CommitIndex {
			return false
		}
	}
}

// ElectionTimeout notes a leader's CommitIndex only after a commit in its term: after a restart, it is too low.
func (s *Joint) ElectionTimeout() {
	if !s.mayLead() {
		s.LeaderID = ""
		return
	}
	if s.Role == contract.Leader && s.hasCommitted() {
		s.round = Position{Index: s.CommitIndex, Term: s.CurrentTerm}
	}
	s.Steady.ElectionTimeout()
}

// ChangeServers rejects while there are learners, because a plain list of servers would promote them all at once.
func (s *Joint) ChangeServers(servers []contract.ServerID) {
	if s.storedVoters(s.lastIndex()) != nil {
		s.rejected(s.LeaderID)
		return
	}
	s.Steady.ChangeServers(servers)
}

func (s *Joint) HandleAppendEntriesResponse(m contract.AppendEntriesResponse) {
	s.Steady.HandleAppendEntriesResponse(m)
	s.retire()
}

func (s *Joint) HandleInstallSnapshotResponse(m contract.InstallSnapshotResponse) {
	s.Steady.HandleInstallSnapshotResponse(m)
	s.retire()
}

// retire makes a leader step down once it is committed that it has no vote.
func (s *Joint) retire() {
	if s.Role == contract.Leader && !s.mayLead() {
		s.stepDown()
	}
}

// It waits for all new voters, because the cluster commits nothing until a majority of them has the log.
func (s *Joint) enterJoint(old, next []contract.ServerID) {
	for _, learner := range without(next, old) {
		if !s.hasCaughtUp(learner) {
			return
		}
	}
	s.enter(s.configuration(), old, next)
}

// Before the joint configuration is committed, a majority of the old voters may lack it, and elect a leader alone.
func (s *Joint) leaveJoint() bool {
	lists := s.voters()
	if len(lists) == 1 || !s.mayAppend() {
		return false
	}
	s.enter(s.configuration(), lists[1])
	return true
}

// HeartbeatTimeout leaves the joint configuration without a request, because the administrator may be gone.
func (s *Joint) HeartbeatTimeout() {
	if s.leaveJoint() {
		s.armHeartbeatTimer()
	} else {
		s.Steady.HeartbeatTimeout()
	}
}

// The learner must be less than a round behind. Under steady load, a distant one never has the whole log.
func (s *Joint) hasCaughtUp(learner contract.ServerID) bool {
	goal := s.CommitIndex
	if s.round.Term == s.CurrentTerm {
		goal = s.round.Index
	}
	return s.MatchIndex[learner] >= max(goal, 1)
}
