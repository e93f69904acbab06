package main

import (
	"slices"

	"raft/contract"
)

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
	return reached[(len(reached)-1)/2]
}
