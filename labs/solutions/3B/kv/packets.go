package main

// After "notLeader", an earlier copy of the request may still be executed. So the retry keeps its number.
type Body struct {
	kind string
	// Requests: "request". A reply repeats the number.
	client    contract.ServerID
	number    int
	operation contract.Operation
	// Replies: "done" and "notLeader".
	output   any
	leaderID contract.ServerID
}
