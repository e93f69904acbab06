// Package contract is the contract between a Raft server and everything around it. It is given: the grader uses its
// own copy.
//
// Read raft.go first (the handlers), then data.go (what a server knows), messages.go and effects.go. You can ignore the
// files whose names begin with "wire": they talk to the grader.
//
// A handler gets its input as arguments, changes the state in place, and makes its requests as effects. It has no clock,
// no randomness and no I/O of its own, and it never waits. So the same inputs give the same run on every machine.
//
// Indexes are 1-based. Index 0 is the place before the first entry, and its term is 0.
package contract

// ServerID is the name of a server: any non-empty string, such as "s1" or "0". The empty string means nobody.
type ServerID string

// JSON is a value as JSON text, such as `{"key":"x"}`.
type JSON string

// Environment has the name of the server, its cluster, random numbers, and the way to its machine.
type Environment struct {
	// This server.
	ID ServerID
	// The servers of the cluster, this one included. In labs 2A-2D they never change. In lab 2E this is the first
	// configuration. It is empty for a server that waits to be added.
	Servers []ServerID
	// Returns a random number in [0, 1). It depends on the run's seed, so that a run can be replayed.
	Random func() float64
	// Records an effect as it is now: later changes of the state do not reach it. After the handler, the machine
	// carries out the effects in this order, and may crash between any two. So persist before the send that relies on it.
	Do func(Effect)
}

// NotWrittenYet returns the value with which a stub panics. The verdict is then "not written yet" instead of "crashed".
func NotWrittenYet(function, lab string) string {
	return "not written yet: `" + function + "` (lab " + lab + ")"
}

// Serve gives your Raft to the grader. Call it in an init function.
//
// The grader calls restart for each start of a server. At the first start, disk is nil. After a crash, it is the state
// that the server persisted last. R is a pointer to a struct that embeds [ServerState].
func Serve[R Raft](restart func(disk *PersistentState, env *Environment) R) {
	var none R
	_, handlesCustom = any(none).(customHandler)
	start = func(disk *PersistentState, env *Environment) Raft { return restart(disk, env) }
}
