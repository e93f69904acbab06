//go:build ignore

// The optional lab 2G: learners and joint consensus (§6; dissertation §4.2.1). It builds on steady_leader.go.
//
// Go ignores this file until you delete its first line.

package main

import "raft/contract"

// This file's name comes after steady_leader.go. So this function replaces that Raft, in all labs.
func init() { contract.Serve(restartJoint) }

func restartJoint(disk *contract.PersistentState, env *contract.Environment) *Joint {
	return &Joint{Steady: restartSteady(disk, env)}
}

// Joint has all fields and methods of Steady. A method of Joint replaces the handler of the same name, and can call it,
// as in s.Steady.ElectionTimeout(). It cannot change how your Raft counts majorities: do that in your own chapters.
type Joint struct {
	*Steady
}

// Reconfigure is the body of the administrator's request for a cluster of exactly these servers.
type Reconfigure struct {
	Voters   []contract.ServerID `json:"voters"`
	Learners []contract.ServerID `json:"learners"`
}

// HandleCustom gives the administrator's request to its handler.
//
// Lab 2G: in step 2, keep TimeoutNow and TransferLeadership from making a learner the leader.
func (s *Joint) HandleCustom(m contract.Custom) {
	if m.Name == "Reconfigure" {
		s.reconfigure(bodyOf[Reconfigure](m))
	} else {
		s.Steady.HandleCustom(m)
	}
}

// reconfigure makes one move of a leader towards the wanted cluster.
//
// Spec: Reconfigure(i, servers, voters)
//
// Write this in lab 2G, step 1. The administrator repeats its request, so call neither s.accepted nor s.rejected.
func (s *Joint) reconfigure(wanted Reconfigure) {
	panic(contract.NotWrittenYet("reconfigure", "2G"))
}

// mayLead is true if this server may start an election, or go on leading.
//
// Spec: JointBelongs(i, s)
//
// Write this in lab 2G, step 2. Compare it with your rule for removed servers. Also replace ElectionTimeout and
// ChangeServers. In step 3, replace the handlers of the responses, after which a leader may have to step down.
func (s *Joint) mayLead() bool {
	panic(contract.NotWrittenYet("mayLead", "2G"))
}

// enterJoint appends the joint configuration.
//
// Paper: §6, Figure 11
//
// Write this in lab 2G, step 3. It needs hasCaughtUp.
func (s *Joint) enterJoint(old, next []contract.ServerID) {
	panic(contract.NotWrittenYet("enterJoint", "2G"))
}

// leaveJoint appends the configuration of the new voters. It returns false if this is not the moment for it.
//
// Paper: §6, Figure 11
//
// Write this in lab 2G, step 3, and replace a handler to call it.
func (s *Joint) leaveJoint() bool {
	panic(contract.NotWrittenYet("leaveJoint", "2G"))
}

// hasCaughtUp is true if the leader may promote a learner.
//
// Paper: dissertation §4.2.1
//
// Write this in lab 2G, step 4. Clients go on sending commands in the meantime.
func (s *Joint) hasCaughtUp(learner contract.ServerID) bool {
	panic(contract.NotWrittenYet("hasCaughtUp", "2G"))
}
