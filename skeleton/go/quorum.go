// Majorities. This file needs no messages, terms or logs.

package main

import "raft/contract"

// isQuorum reports whether supporters include a majority of servers.
//
// Paper: §5.2 "A candidate wins an election if it receives votes from a majority of the servers in the full cluster"
//
// Write this in lab 2A. Pass s.configuration() as servers. A cluster can have one server, or an even number of them.
func isQuorum(supporters, servers []contract.ServerID) bool {
	panic(contract.NotWrittenYet("isQuorum", "2A"))
}

// indexOfMajority returns the highest index that a majority has reached. reached has one index for each server.
//
// Paper: §5.3 "A log entry is committed once the leader that created the entry has replicated it on a majority of
// the servers"
//
// Write this in lab 2B.
func indexOfMajority(reached []int) int {
	panic(contract.NotWrittenYet("indexOfMajority", "2B"))
}
