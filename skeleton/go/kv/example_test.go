// An example of a unit test. It is skipped until you write Call and Apply in lab 3A.
//
// To run it, in this folder: go test -v. Add your own tests here, or in any file whose name ends in _test.go.

package main

import (
	"fmt"
	"strings"
	"testing"

	"raft/contract"
)

func TestExampleOfClientAndServer(t *testing.T) {
	// The panic of a stub would end all other tests.
	defer func() {
		if value := recover(); strings.HasPrefix(fmt.Sprint(value), "not written yet") {
			t.Skip(value)
		} else if value != nil {
			panic(value)
		}
	}()
	servers, random := []contract.ServerID{"s1"}, func() float64 { return 0.5 }

	// A client sends its call to the only server. Record returns the effects of a handler.
	env := &contract.ClientEnvironment{Node: contract.Node{ID: "c1", Servers: servers, Random: random}}
	effects := env.Record(func() {
		startClient(env).Call(contract.Operation{Type: contract.Put, Key: "x", Value: "a"})
	})
	var request contract.JSON // To check its fields: contract.Decode[Body](request)
	for _, effect := range effects {
		if effect.Kind == "Send" && effect.To == "s1" {
			request = effect.Value
		}
	}
	if request == "" {
		t.Errorf("the effects of Call are %+v, want a Send to s1", effects)
	}

	// A server counts an entry that has no command.
	s := startService(&contract.ServiceEnvironment{
		Node:   contract.Node{ID: "s1", Servers: servers, Random: random},
		Raft:   contract.RaftStatus{Role: contract.Leader, CurrentTerm: 1, LeaderID: "s1", CommitIndex: 1},
		Limits: contract.ServiceLimits{Sessions: 10, LogEntries: 10},
	})
	s.Apply(1, contract.LogEntry{Term: 1, Payload: contract.Payload{Kind: contract.Noop}})
	if s.LastApplied != 1 {
		t.Errorf("LastApplied is %d, want 1", s.LastApplied)
	}
}
