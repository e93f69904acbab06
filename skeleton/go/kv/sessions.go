// Chapter 4: sessions, which execute each request at most once (§8; dissertation §6.3).
//
// A retry can put a request into the log twice, and Raft cannot prevent that: it never looks inside a command.

package main

import "raft/contract"

// Replicated is the state that depends only on the log.
//
// Lab 3A: add a session for each client. Make each new map in startService.
type Replicated struct {
	store map[string]string
}

// execute executes a request from a committed entry, and returns the reply. Its kind is "" if nobody waits for it.
//
// Paper: §8 "If it receives a command whose serial number has already been executed, it responds immediately without
// re-executing the request"
//
// Write this in lab 3A. Call r.perform, unless the request was executed before. A copy of a request can arrive at any
// time, also after later requests of its client.
//
// Lab 3C: keep at most env.Limits.Sessions sessions. A request of an evicted session is never executed.
func (r *Replicated) execute(request Body) Body {
	panic(contract.NotWrittenYet("execute", "3A"))
}
