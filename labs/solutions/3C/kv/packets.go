package main

// After "expired", the outcome is unknown: an earlier copy may have been executed before the eviction.
type Body struct {
	kind string
	// Requests: "register" and "request". A reply repeats the number.
	client    contract.ServerID
	number    int
	sessionID int
	operation contract.Operation
	// Replies: "registered", "done", "expired" and "notLeader".
	output   any
	leaderID contract.ServerID
}
