package main

// All retries of an operation have the same client and number.
//
// Lab 3B: a server says that it is not the leader.
// Lab 3C: a client asks for a session. A session is open, or has expired.
// Lab 3D: servers send packets to each other.
type Body struct {
	kind string
	// Requests: "request". A reply repeats the number.
	client    contract.ServerID
	number    int
	operation contract.Operation
	// Replies: "done".
	output any
}
