// Code generated from the TypeScript contract. DO NOT EDIT.

package contract

// Effects: the requests of a server to its machine.
//
// The machine carries out the effects in the order of the list, and may crash between any two of them. So put `persist`
// before the `send` that relies on it. Otherwise, a crash between the two leaves a promise that the server has
// forgotten.

// The timers of a server. `Election` calls `ElectionTimeout`, and `Heartbeat` calls `HeartbeatTimeout`. A timer fires
// once, and does not repeat.
type TimerName string

const (
	Election  TimerName = "election"
	Heartbeat TimerName = "heartbeat"
)

// Replaces the state on disk atomically: after a crash, the disk has either the old state or the new one.
type Persist struct {
	State PersistentState
}

// Hands a message to the network, which may lose, duplicate, delay or reorder it.
type Send struct {
	Message Message
}

// Arms a timer. This replaces an earlier setting of the same timer.
type SetTimer struct {
	Timer TimerName
	// The time from now until the timer fires, in milliseconds of this server's virtual clock. At least 1.
	Ms int
}

// Disarms a timer.
type CancelTimer struct {
	Timer TimerName
}

// Gives a committed entry to the state machine (§5.3). Apply every index once, in order, also no-ops and
// configurations.
type Apply struct {
	Index int
	Entry LogEntry
}

// Replaces the state of the state machine by a snapshot (§7; lab 2D).
type Restore struct {
	Snapshot Snapshot
}

// Accepts a proposal: the entry is in the leader's log at this index. It may still be replaced before it is committed.
type Accepted struct {
	Index int
	Term  int
}

// Rejects a proposal. This server is not the leader or, in lab 2E, cannot change the configuration now.
type Rejected struct {
	// The server that the client should ask instead; "" if it is unknown.
	LeaderID ServerID
}

// A remark for traces and reports. It changes nothing. Use it to see why your server did something.
type Note struct {
	Text string
}

// Any effect.
type Effect interface {
	isEffect()
	write(*writer)
}

func (Persist) isEffect()     {}
func (Send) isEffect()        {}
func (SetTimer) isEffect()    {}
func (CancelTimer) isEffect() {}
func (Apply) isEffect()       {}
func (Restore) isEffect()     {}
func (Accepted) isEffect()    {}
func (Rejected) isEffect()    {}
func (Note) isEffect()        {}
