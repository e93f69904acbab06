// Configurations. The contract's entry lists all servers, but the library adds or removes one at a time.

package main

import (
	"encoding/json"
	"errors"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"

	"raft/contract"
)

// ChangeServers checks the request itself, because the library leaves that to the application.
func (s *Server) ChangeServers(servers []contract.ServerID) {
	current := s.serversAt(s.LastApplied)
	distinct := slices.Compact(slices.Sorted(slices.Values(servers)))
	changes := len(without(servers, current)) + len(without(current, servers))
	if len(servers) == 0 || len(distinct) < len(servers) || changes != 1 {
		s.answer(errors.New("not a change by one server"))
		return
	}
	s.answer(s.node.ProposeConfChange(confChange(servers)))
}

// confChange carries the list as its context. The library reads the other fields only in ApplyConfChange.
func confChange(servers []contract.ServerID) *pb.ConfChange {
	return &pb.ConfChange{Context: get(json.Marshal(servers))}
}

// applyServers tells the library of a committed configuration. A new server learns all of its members here.
func (s *Server) applyServers(servers []contract.ServerID) {
	current := s.serversAt(s.LastApplied)
	for _, name := range without(servers, current) {
		s.node.ApplyConfChange(&pb.ConfChange{Type: pb.ConfChangeAddNode.Enum(), NodeId: new(s.number(name))})
	}
	for _, name := range without(current, servers) {
		s.node.ApplyConfChange(&pb.ConfChange{Type: pb.ConfChangeRemoveNode.Enum(), NodeId: new(s.number(name))})
	}
}

// serversAt returns the configuration at an index. It is empty if a new server does not know it.
func (s *Server) serversAt(index int) []contract.ServerID {
	for _, entry := range slices.Backward(s.Log[:index-s.snapshotIndex()]) {
		if entry.Payload.Kind == contract.Config {
			return entry.Payload.Servers
		}
	}
	if s.Snapshot != nil {
		return s.Snapshot.Servers
	}
	return s.env.Servers
}

func (s *Server) confState(servers []contract.ServerID) *pb.ConfState {
	state := &pb.ConfState{}
	for _, name := range servers {
		state.Voters = append(state.Voters, s.number(name))
	}
	return state
}

func without(servers, others []contract.ServerID) []contract.ServerID {
	return slices.DeleteFunc(slices.Clone(servers), func(name contract.ServerID) bool {
		return slices.Contains(others, name)
	})
}
