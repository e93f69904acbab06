// Chapter 1: the store, as a single machine would run it (lab 3A).

package main

import "raft/contract"

// perform executes one operation on the store, and returns its output: nil, a string, an int or a bool.
//
// Paper: §2 "Since the state machines are deterministic, each computes the same state and the same sequence of outputs"
//
// Write this in lab 3A. OperationType in the contract defines each output. Any string is a valid key or value, also the
// empty one.
func (r *Replicated) perform(operation contract.Operation) any {
	panic(contract.NotWrittenYet("perform", "3A"))
}
