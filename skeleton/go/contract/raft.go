// Code generated from the TypeScript contract. DO NOT EDIT.

package contract

// Raft has the handlers of one server. Each is an action of the TLA+ specification with the same name.
// If a handler panics, the run ends with the verdict "crashed". [Serve] takes the function that starts a server.
type Raft interface {
	// The election timer fired (§5.2). Spec: `ElectionTimeout(i)`. Lab 2A.
	ElectionTimeout()

	// The heartbeat timer fired (§5.2, §5.3). Spec: `HeartbeatTimeout(i)`. Lab 2A.
	HeartbeatTimeout()

	// Spec: `HandleRequestVoteRequest(i, m)`. Lab 2A.
	HandleRequestVoteRequest(message RequestVoteRequest)

	// Spec: `HandleRequestVoteResponse(i, m)`. Lab 2A.
	HandleRequestVoteResponse(message RequestVoteResponse)

	// Spec: `HandleAppendEntriesRequest(i, m)`. Lab 2A for heartbeats, lab 2B for entries.
	HandleAppendEntriesRequest(message AppendEntriesRequest)

	// Spec: `HandleAppendEntriesResponse(i, m)`. Lab 2A for its term, lab 2B for the rest.
	HandleAppendEntriesResponse(message AppendEntriesResponse)

	// A client proposes a command (§5.3). The effects contain exactly one `Accepted` or `Rejected`.
	// Spec: `ClientRequest(i, v)`. Lab 2B.
	ClientRequest(command JSON)

	// Spec: `HandleInstallSnapshotRequest(i, m)`. Lab 2D.
	HandleInstallSnapshotRequest(message InstallSnapshotRequest)

	// Spec: `HandleInstallSnapshotResponse(i, m)`. Lab 2D.
	HandleInstallSnapshotResponse(message InstallSnapshotResponse)

	// The state machine gives its state at `index` to the server, which can then discard the log up to there (§7). If
	// `index` is not applied yet, or not newer than the last snapshot, nothing changes. Spec: `TakeSnapshot(i, index)`.
	// Lab 2D.
	TakeSnapshot(index int, data JSON)

	// An administrator asks for a configuration that differs from the current one by one server (dissertation §4.1). The
	// effects contain exactly one `Accepted` or `Rejected`. Spec: `ChangeServers(i, servers)`. Lab 2E.
	ChangeServers(servers []ServerID)

	// Your type gets this method by embedding [ServerState].
	state() *ServerState
}

type customHandler interface {
	// Optional: handles the submission's own types of messages. Without this handler, they are dropped.
	HandleCustom(message Custom)
}
