// Chapter 2: the bodies of all packets (dissertation Figure 6.1).
//
// You design this protocol, and the grader never looks inside a body. The network loses, duplicates, delays and
// reorders packets.

package main

import "raft/contract"

// A Body is the content of every packet. Its kind says which other fields count. Send it with env.Send, and read it with
// contract.Decode[Body]. Both include unexported fields.
//
// Lab 3A: add the fields by which a server recognizes a retry, and a client a late reply.
// Lab 3B: a server says that it is not the leader.
// Lab 3C: a client asks for a session. A session is open, or has expired.
// Lab 3D: servers send packets to each other.
type Body struct {
	kind string
	// From a client: "request".
	operation contract.Operation
	// From a server: "done".
	output any
}
