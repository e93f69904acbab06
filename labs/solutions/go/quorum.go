package main

import (
	"slices"

	"raft/contract"
)

// Half is not enough: the other half could elect a leader, too.
func isQuorum(supporters, servers []contract.ServerID) bool {
	inFavour := 0
	for _, server := range servers {
		if slices.Contains(supporters, server) {
			inFavour++
		}
	}
	return inFavour > len(servers)/2
}

func indexOfMajority(reached []int) int {
	slices.Sort(reached)
	// The servers from this position on are the smallest majority, and the first of them has the lowest index.
	return reached[(len(reached)-1)/2]
}
