// Entries and snapshots in both forms, and compaction.

package main

import (
	"encoding/json"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"raft/contract"
)

// TakeSnapshot compacts the log. The library leaves that to the application, so these conditions are the adapter's.
func (s *Server) TakeSnapshot(index int, data contract.JSON) {
	if index <= s.snapshotIndex() || index > s.LastApplied || len(s.serversAt(index)) == 0 {
		return
	}
	snapshot := get(s.storage.CreateSnapshot(uint64(index), s.confState(s.serversAt(index)), []byte(data)))
	must(s.storage.Compact(uint64(index)))
	s.Log = s.Log[index-s.snapshotIndex():]
	s.Snapshot = new(s.snapshotFromEtcd(snapshot))
	s.env.Do(contract.Persist{State: s.PersistentState})
}

func (s *Server) snapshotIndex() int {
	if s.Snapshot == nil {
		return 0
	}
	return s.Snapshot.LastIncludedIndex
}

func (s *Server) snapshotToEtcd(snapshot contract.Snapshot) *pb.Snapshot {
	return &pb.Snapshot{Data: []byte(snapshot.Data), Metadata: &pb.SnapshotMetadata{
		Index:     u64(snapshot.LastIncludedIndex),
		Term:      u64(snapshot.LastIncludedTerm),
		ConfState: s.confState(snapshot.Servers),
	}}
}

func (s *Server) snapshotFromEtcd(snapshot *pb.Snapshot) contract.Snapshot {
	var servers []contract.ServerID
	for _, number := range snapshot.Metadata.ConfState.Voters {
		servers = append(servers, s.name(number))
	}
	return contract.Snapshot{
		LastIncludedIndex: int(snapshot.Metadata.GetIndex()),
		LastIncludedTerm:  int(snapshot.Metadata.GetTerm()),
		Servers:           servers,
		Data:              contract.JSON(snapshot.Data),
	}
}

// entriesToEtcd converts the entries that follow prevIndex.
func entriesToEtcd(prevIndex int, entries []contract.LogEntry) []*pb.Entry {
	converted := make([]*pb.Entry, len(entries))
	for i, entry := range entries {
		e := &pb.Entry{Index: u64(prevIndex + 1 + i), Term: u64(entry.Term), Data: []byte(entry.Payload.Command)}
		if entry.Payload.Kind == contract.Config {
			e.Type, e.Data = pb.EntryConfChange.Enum(), get(proto.Marshal(confChange(entry.Payload.Servers)))
		}
		converted[i] = e
	}
	return converted
}

func entriesFromEtcd(entries []*pb.Entry) []contract.LogEntry {
	converted := make([]contract.LogEntry, len(entries))
	for i, entry := range entries {
		converted[i] = entryFromEtcd(entry)
	}
	return converted
}

func entryFromEtcd(entry *pb.Entry) contract.LogEntry {
	payload := contract.Payload{Kind: contract.Noop}
	if entry.GetType() == pb.EntryConfChange {
		var change pb.ConfChange
		must(proto.Unmarshal(entry.Data, &change))
		must(json.Unmarshal(change.Context, &payload.Servers))
		payload.Kind = contract.Config
	} else if len(entry.Data) > 0 {
		payload = contract.Payload{Kind: contract.Command, Command: contract.JSON(entry.Data)}
	}
	return contract.LogEntry{Term: int(entry.GetTerm()), Payload: payload}
}
