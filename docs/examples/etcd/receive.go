// The contract's messages as the library's.

package main

import (
	"errors"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raft/contract"
)

func (s *Server) HandleRequestVoteRequest(m contract.RequestVoteRequest) {
	s.step(m.Envelope, pb.MsgVote, &pb.Message{
		Index: u64(m.LastLogIndex), LogTerm: u64(m.LastLogTerm), Context: s.voteContext(m.From),
	})
}

func (s *Server) HandleRequestVoteResponse(m contract.RequestVoteResponse) {
	s.step(m.Envelope, pb.MsgVoteResp, &pb.Message{Reject: new(!m.VoteGranted)})
}

// HandleAppendEntriesRequest also gets the heartbeats: they look like any other request without entries.
func (s *Server) HandleAppendEntriesRequest(m contract.AppendEntriesRequest) {
	m = withoutCommitted(m, s.CommitIndex)
	s.step(m.Envelope, pb.MsgApp, &pb.Message{
		Index:   u64(m.PrevLogIndex),
		LogTerm: u64(m.PrevLogTerm),
		Entries: entriesToEtcd(m.PrevLogIndex, m.Entries),
		Commit:  u64(m.LeaderCommit),
	})
}

// HandleAppendEntriesResponse infers the request, which the library's responses name and the contract's do not.
func (s *Server) HandleAppendEntriesResponse(m contract.AppendEntriesResponse) {
	switch {
	case m.Success && s.awaited[m.From] && m.MatchIndex <= s.MatchIndex[m.From]:
		// The first response after a heartbeat that acknowledges nothing new answers that heartbeat.
		delete(s.awaited, m.From)
		s.step(m.Envelope, pb.MsgHeartbeatResp, &pb.Message{})
	case m.Success:
		s.step(m.Envelope, pb.MsgAppResp, &pb.Message{Index: u64(m.MatchIndex)})
	default:
		// A rejection answers the newest request.
		rejected := max(s.NextIndex[m.From]-1, 0)
		next := rejected
		if m.ConflictIndex > 0 {
			next = m.ConflictIndex
		}
		s.step(m.Envelope, pb.MsgAppResp, &pb.Message{
			Reject: new(true), Index: u64(rejected), RejectHint: u64(max(next-1, 0)), LogTerm: u64(m.ConflictTerm),
		})
	}
}

func (s *Server) HandleInstallSnapshotRequest(m contract.InstallSnapshotRequest) {
	s.step(m.Envelope, pb.MsgSnap, &pb.Message{Snapshot: s.snapshotToEtcd(m.Snapshot)})
}

func (s *Server) HandleInstallSnapshotResponse(m contract.InstallSnapshotResponse) {
	s.step(m.Envelope, pb.MsgAppResp, &pb.Message{Index: u64(m.MatchIndex)})
}

// step completes a message, and gives it to the library.
func (s *Server) step(envelope contract.Envelope, kind pb.MessageType, m *pb.Message) {
	m.Type, m.Term = &kind, u64(envelope.Term)
	m.From, m.To = new(s.number(envelope.From)), new(s.number(envelope.To))
	// The library drops a response from a server outside its configuration.
	if err := s.node.Step(m); !errors.Is(err, raft.ErrStepPeerNotFound) {
		must(err)
	}
	s.settle(m)
}
