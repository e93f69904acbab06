// Helpers for your unit tests. This file is yours: add what you need.

package main

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"raft/contract"
)

// A testServer is a Server that records its effects.
type testServer struct {
	*Server
	effects []contract.Effect
}

// newTestServer returns server a, a new follower in the cluster a, b, c. Each of its random numbers is 0.5.
//
// If your Server has more fields, set them here.
func newTestServer() *testServer {
	s := &testServer{Server: &Server{}}
	s.env = &contract.Environment{
		ID:      "a",
		Servers: []contract.ServerID{"a", "b", "c"},
		Random:  func() float64 { return 0.5 },
		Do:      s.recordEffect,
	}
	s.Role = contract.Follower
	s.NextIndex = map[contract.ServerID]int{"b": 1, "c": 1}
	s.MatchIndex = map[contract.ServerID]int{"b": 0, "c": 0}
	return s
}

// recordEffect copies the entries of an effect, as the grader does. So later changes of the log do not reach them.
func (s *testServer) recordEffect(effect contract.Effect) {
	switch e := effect.(type) {
	case contract.Persist:
		e.State.Log = slices.Clone(e.State.Log)
		effect = e
	case contract.Send:
		if m, ok := e.Message.(contract.AppendEntriesRequest); ok {
			m.Entries = append([]contract.LogEntry(nil), m.Entries...)
			effect = contract.Send{Message: m}
		}
	}
	s.effects = append(s.effects, effect)
}

// sent returns the messages that the server has sent, in order. A heartbeat's Entries are nil.
func (s *testServer) sent() []contract.Message {
	var messages []contract.Message
	for _, effect := range s.effects {
		if send, ok := effect.(contract.Send); ok {
			messages = append(messages, send.Message)
		}
	}
	return messages
}

// timersSet returns the timers that the server has set, in order.
func (s *testServer) timersSet() []contract.TimerName {
	var timers []contract.TimerName
	for _, effect := range s.effects {
		if set, ok := effect.(contract.SetTimer); ok {
			timers = append(timers, set.Timer)
		}
	}
	return timers
}

// logOf returns a log whose entries have these terms: logOf(1, 1, 2) has three entries.
func logOf(terms ...int) []contract.LogEntry {
	log := make([]contract.LogEntry, len(terms))
	for at, term := range terms {
		command := contract.JSON(strconv.Itoa(at + 1))
		log[at] = contract.LogEntry{Term: term, Payload: contract.Payload{Kind: contract.Command, Command: command}}
	}
	return log
}

// skipIfNotWritten skips a test that reaches a stub, whose panic would end all other tests. Call it with defer.
func skipIfNotWritten(t *testing.T) {
	value := recover()
	if text, ok := value.(string); ok && strings.HasPrefix(text, "not written yet") {
		t.Skip(text)
	}
	if value != nil {
		panic(value)
	}
}
