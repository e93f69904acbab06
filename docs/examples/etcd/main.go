// This program is etcd's Raft library behind the contract of the labs. It translates, and leaves the protocol to the
// library. docs/look-up/own-library.md says how to build and grade it.
package main

import (
	"io"
	"log"
	"slices"
	"strconv"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"raft/contract"
)

func init() { contract.Serve(restart) }

func main() {}

// Server is one start of one server.
type Server struct {
	// The library's state as the grader reads it.
	contract.ServerState
	env     *contract.Environment
	node    *raft.RawNode
	storage *raft.MemoryStorage
	// The library numbers servers from 1. No number leaves this server, so each start can have its own.
	names []contract.ServerID
	// The followers that have not answered the last heartbeat.
	awaited map[contract.ServerID]bool
}

func restart(disk *contract.PersistentState, env *contract.Environment) *Server {
	s := &Server{env: env, storage: raft.NewMemoryStorage(), awaited: map[contract.ServerID]bool{}}
	if disk != nil {
		s.PersistentState = *disk
	}
	s.CommitIndex = s.snapshotIndex()
	if s.Own != "" { // The library stores its commit index.
		s.CommitIndex = get(strconv.Atoi(string(s.Own)))
	}
	// A snapshot at index 0 gives the library its first configuration without an entry.
	first := contract.Snapshot{Servers: env.Servers}
	if s.Snapshot != nil {
		first = *s.Snapshot
		s.restore()
	}
	must(s.storage.ApplySnapshot(s.snapshotToEtcd(first)))
	must(s.storage.Append(entriesToEtcd(s.snapshotIndex(), s.Log)))
	must(s.storage.SetHardState(&pb.HardState{
		Term: u64(s.CurrentTerm), Vote: new(s.number(s.VotedFor)), Commit: u64(s.CommitIndex),
	}))
	s.node = get(raft.NewRawNode(&raft.Config{
		ID:                        s.number(env.ID),
		Storage:                   s.storage,
		Applied:                   uint64(s.LastApplied),
		ElectionTick:              electionTicks,
		HeartbeatTick:             1,
		MaxSizePerMsg:             1 << 20,
		MaxInflightMsgs:           512,
		PreVote:                   true,
		CheckQuorum:               true,
		StepDownOnRemoval:         true,
		DisableProposalForwarding: true, // The contract has no message for a proposal.
		Logger:                    &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}))
	s.settle(nil)
	return s
}

// number returns the library's number for a server.
func (s *Server) number(name contract.ServerID) uint64 {
	if name == "" {
		return raft.None
	}
	if !slices.Contains(s.names, name) {
		s.names = append(s.names, name)
	}
	return uint64(slices.Index(s.names, name) + 1)
}

// name is the inverse of number.
func (s *Server) name(number uint64) contract.ServerID {
	if number == raft.None {
		return ""
	}
	return s.names[number-1]
}

func u64(n int) *uint64 { return new(uint64(n)) }

// must panics on an error, which ends the run with the verdict "crashed".
func must(err error) {
	if err != nil {
		panic(err)
	}
}

func get[T any](value T, err error) T {
	must(err)
	return value
}
