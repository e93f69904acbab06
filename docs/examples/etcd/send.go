// The library's messages as the contract's.

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"raft/contract"
)

func (s *Server) messageFromEtcd(m, request *pb.Message) contract.Message {
	envelope := contract.Envelope{From: s.env.ID, To: s.name(m.GetTo()), Term: int(m.GetTerm())}
	index, logTerm, commit := int(m.GetIndex()), int(m.GetLogTerm()), int(m.GetCommit())
	switch m.GetType() {
	case pb.MsgVote:
		return contract.RequestVoteRequest{Envelope: envelope, LastLogIndex: index, LastLogTerm: logTerm}
	case pb.MsgVoteResp:
		return contract.RequestVoteResponse{Envelope: envelope, VoteGranted: !m.GetReject()}
	case pb.MsgApp:
		return contract.AppendEntriesRequest{
			Envelope: envelope, PrevLogIndex: index, PrevLogTerm: logTerm,
			Entries: entriesFromEtcd(m.Entries), LeaderCommit: commit,
		}
	case pb.MsgHeartbeat:
		s.awaited[envelope.To] = true
		return s.heartbeat(envelope, commit)
	case pb.MsgSnap:
		return contract.InstallSnapshotRequest{Envelope: envelope, Snapshot: s.snapshotFromEtcd(m.Snapshot)}
	case pb.MsgAppResp:
		return response(envelope, m, request)
	}
	return s.customFromEtcd(envelope, m)
}

// heartbeat returns a request without entries. The library's heartbeat has only a commit index that the follower is
// known to have. So the request begins there, or at 0 if that entry is discarded.
func (s *Server) heartbeat(envelope contract.Envelope, commit int) contract.Message {
	m := contract.AppendEntriesRequest{Envelope: envelope, LeaderCommit: commit}
	if term, err := s.storage.Term(uint64(commit)); err == nil {
		m.PrevLogIndex, m.PrevLogTerm = commit, int(term)
	}
	return m
}

// response tells apart the four meanings of MsgAppResp.
func response(envelope contract.Envelope, m, request *pb.Message) contract.Message {
	switch {
	case request.GetType() == pb.MsgSnap:
		return contract.InstallSnapshotResponse{Envelope: envelope, MatchIndex: int(m.GetIndex())}
	case request.GetTerm() < m.GetTerm(): // It only tells an old leader the term.
		return contract.AppendEntriesResponse{Envelope: envelope}
	case m.GetReject():
		return contract.AppendEntriesResponse{
			Envelope: envelope, ConflictIndex: int(m.GetRejectHint()) + 1, ConflictTerm: int(m.GetLogTerm()),
		}
	}
	return contract.AppendEntriesResponse{Envelope: envelope, Success: true, MatchIndex: int(m.GetIndex())}
}
