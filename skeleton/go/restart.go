// Chapter 6: the state of a server at startup (Figure 2 "State"; labs 2A and 2C).

package main

import "raft/contract"

// restart starts a server for the first time (disk == nil), or again with the state that it persisted last.
//
// Paper: §5.2 "When servers start up, they begin as followers"; Figure 2 "currentTerm: initialized to 0 on
// first boot"; "commitIndex, lastApplied: initialized to 0"
//
// Spec: Restart(i)
//
// Write this in lab 2A for the first start, in lab 2C for a restart from disk, and in lab 2D for a restart with a
// snapshot. Begin with s := &Server{env: env}. Set its Role, make the maps NextIndex and MatchIndex, arm its
// election timer, and return it.
func restart(disk *contract.PersistentState, env *contract.Environment) *Server {
	panic(contract.NotWrittenYet("restart", "2A"))
}
