// An example of a unit test. It is skipped until you write HandleRequestVoteRequest in lab 2A.
//
// To run it, in this folder: go test -v. Add your own tests here, or in any file whose name ends in _test.go.

package main

import (
	"reflect"
	"testing"

	"raft/contract"
)

func TestFollowerThatHasNotVotedGrantsItsVote(t *testing.T) {
	defer skipIfNotWritten(t)
	// Server a is a follower in term 1. Server b asks for its vote in that term.
	s := newTestServer()
	s.CurrentTerm = 1

	s.HandleRequestVoteRequest(contract.RequestVoteRequest{
		Envelope: contract.Envelope{From: "b", To: "a", Term: 1},
	})

	if s.VotedFor != "b" {
		t.Errorf("VotedFor is %q, want b", s.VotedFor)
	}
	want := []contract.Message{
		contract.RequestVoteResponse{Envelope: contract.Envelope{From: "a", To: "b", Term: 1}, VoteGranted: true},
	}
	if !reflect.DeepEqual(s.sent(), want) {
		t.Errorf("sent %+v, want %+v", s.sent(), want)
	}
}
