// The library's output as effects, and its state as the contract's.

package main

import (
	"reflect"
	"strconv"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"raft/contract"
)

// settle ends a handler: it carries out all that the library asks for. request is the message that caused it, or nil.
func (s *Server) settle(request *pb.Message) {
	for s.node.HasReady() {
		s.carryOut(s.node.Ready(), request)
	}
	wasLeader := s.Role == contract.Leader
	s.showStatus()
	s.setTimers(wasLeader)
}

// carryOut follows the order of the library's manual: store, send, apply.
func (s *Server) carryOut(ready raft.Ready, request *pb.Message) {
	s.store(ready)
	for _, m := range ready.Messages {
		s.env.Do(contract.Send{Message: s.messageFromEtcd(m, request)})
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		s.restore()
	}
	for _, entry := range ready.CommittedEntries {
		s.apply(int(entry.GetIndex()), entryFromEtcd(entry))
	}
	s.node.Advance(ready)
}

// store writes to the library's storage, and the same to the simulated disk.
func (s *Server) store(ready raft.Ready) {
	hasSnapshot, hasHardState := !raft.IsEmptySnap(ready.Snapshot), !raft.IsEmptyHardState(ready.HardState)
	if hasSnapshot {
		must(s.storage.ApplySnapshot(ready.Snapshot))
		s.Snapshot, s.Log = new(s.snapshotFromEtcd(ready.Snapshot)), nil
	}
	if len(ready.Entries) > 0 {
		must(s.storage.Append(ready.Entries))
		kept := int(ready.Entries[0].GetIndex()) - 1 - s.snapshotIndex()
		s.Log = append(s.Log[:kept], entriesFromEtcd(ready.Entries)...)
	}
	if hasHardState {
		must(s.storage.SetHardState(ready.HardState))
		s.CurrentTerm, s.VotedFor, s.CommitIndex = int(ready.GetTerm()), s.name(ready.GetVote()), int(ready.GetCommit())
		s.Own = contract.JSON(strconv.Itoa(s.CommitIndex))
	}
	if hasSnapshot || hasHardState || len(ready.Entries) > 0 {
		s.env.Do(contract.Persist{State: s.PersistentState})
	}
}

func (s *Server) restore() {
	s.LastApplied = s.snapshotIndex()
	s.env.Do(contract.Restore{Snapshot: *s.Snapshot})
}

func (s *Server) apply(index int, entry contract.LogEntry) {
	if entry.Payload.Kind == contract.Config {
		s.applyServers(entry.Payload.Servers)
	}
	s.LastApplied = index
	s.env.Do(contract.Apply{Index: index, Entry: entry})
}

// showStatus copies the volatile state. A pre-candidate counts as a follower, because it has not begun a new term.
func (s *Server) showStatus() {
	status := s.node.BasicStatus()
	s.Role, s.LeaderID = contract.Follower, s.name(status.Lead)
	s.VotesGranted, s.NextIndex, s.MatchIndex = nil, nil, nil
	switch status.RaftState {
	case raft.StateCandidate:
		s.Role = contract.Candidate
		votes := s.private("trk").FieldByName("Votes")
		for _, name := range s.names {
			if vote := votes.MapIndex(reflect.ValueOf(s.number(name))); vote.IsValid() && vote.Bool() {
				s.VotesGranted = append(s.VotesGranted, name)
			}
		}
	case raft.StateLeader:
		s.Role, s.NextIndex, s.MatchIndex = contract.Leader, map[contract.ServerID]int{}, map[contract.ServerID]int{}
		s.node.WithProgress(func(number uint64, _ raft.ProgressType, progress tracker.Progress) {
			if name := s.name(number); name != s.env.ID {
				s.NextIndex[name], s.MatchIndex[name] = int(progress.Next), int(progress.Match)
			}
		})
	}
}

// private reads a field that the library does not export.
func (s *Server) private(field string) reflect.Value {
	return reflect.ValueOf(s.node).Elem().FieldByName("raft").Elem().FieldByName(field)
}
