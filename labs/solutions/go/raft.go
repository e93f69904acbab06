// A port of the reference Raft, with the same run hashes. ../README.md explains the marks of the labs.
package main

import "raft/contract"

type Server struct {
	contract.ServerState
	env *contract.Environment
	// The index of the newest configuration in the log. A lower index than the first entry's means none.
	newestConfig int
}

func init() { contract.Serve(restart) }

func main() {}
