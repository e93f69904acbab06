package main

import "raft/contract"

type Body struct {
	kind string
	// Requests: "register", "write" and "read". A reply repeats the number.
	client    contract.ServerID
	number    int
	sessionID int
	operation contract.Operation
	// Replies: "registered", "done", "expired" and "notLeader".
	output   any
	leaderID contract.ServerID
	// Between servers: "probe" and "confirm".
	term, round int
}
