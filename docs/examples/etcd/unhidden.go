//go:build unhidden

// With `go build -tags unhidden`, this file replaces hide.go.

package main

import "raft/contract"

func withoutCommitted(m contract.AppendEntriesRequest, _ int) contract.AppendEntriesRequest { return m }
