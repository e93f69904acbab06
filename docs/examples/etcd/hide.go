//go:build !unhidden

// The one habit of the library that the adapter hides.

package main

import "raft/contract"

// withoutCommitted cuts a request so that it begins at the follower's commit index.
//
// The library drops a request that begins below that index, and acknowledges the index. That is safe, and its own
// leader sends the rest again. But Figure 2 stores the new entries, and the scripted leaders of the labs rely on that.
func withoutCommitted(m contract.AppendEntriesRequest, commitIndex int) contract.AppendEntriesRequest {
	if cut := commitIndex - m.PrevLogIndex; 0 < cut && cut <= len(m.Entries) {
		m.PrevLogIndex, m.PrevLogTerm, m.Entries = commitIndex, m.Entries[cut-1].Term, m.Entries[cut:]
	}
	return m
}
