// Your Raft. The handlers are in the other files, the chapters.
package main

import "raft/contract"

// Server is one start of one server. You can add fields.
type Server struct {
	contract.ServerState
	env *contract.Environment
}

func init() { contract.Serve(restart) }

// The grader calls the handlers, so main has nothing to do.
func main() {}
