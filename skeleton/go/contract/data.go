// Code generated from the TypeScript contract. DO NOT EDIT.

package contract

// The content of a log entry.
type Payload struct {
	Kind    PayloadKind
	Command JSON
	Servers []ServerID
	// Only in lab 2G; otherwise nil.
	// A decision needs a majority of each list. A joint configuration has two lists: the old voters, then the new ones.
	// The default is one list with all `Servers`.
	Voters [][]ServerID
}

// The kind of a Payload.
type PayloadKind string

const (
	// A command for the state machine, as the client gave it (§5.3). Raft never looks inside.
	Command PayloadKind = "command"
	// A cluster configuration (dissertation §4.1; lab 2E). It counts from the moment it is in the log.
	Config PayloadKind = "config"
	// An empty entry. A leader may append one at the start of its term, to commit older entries (§8).
	Noop PayloadKind = "noop"
)

// One entry of the log. Its index follows from its position, see PersistentState.Log.
type LogEntry struct {
	// The term of the leader that created the entry. It never changes, even if a later leader replicates the entry.
	Term int
	// The content of the entry. Two entries with the same index and term have the same payload (Log Matching, §5.3).
	Payload Payload
}

// A copy of the state machine's state, which replaces the first entries of the log (§7; lab 2D).
type Snapshot struct {
	// The index of the last entry that the snapshot replaces. At least 1, and that entry was committed.
	LastIncludedIndex int
	// The term of that entry. The consistency check of the next entry needs it.
	LastIncludedTerm int
	// The configuration at `LastIncludedIndex`. Without it, a server that restarts from a snapshot would count majorities
	// of the wrong servers.
	Servers []ServerID
	// The data of the state machine. Raft never looks inside.
	Data JSON
	// Only in lab 2G; otherwise nil.
	// A decision needs a majority of each list. A joint configuration has two lists: the old voters, then the new ones.
	// The default is one list with all `Servers`.
	Voters [][]ServerID
}

// The state that survives a crash: Figure 2, "Persistent state on all servers".
//
// A server must persist a vote, a term or an entry before it tells another server about it. If it grants its vote,
// crashes and forgets it, it can vote again in the same term. Then the term can have two leaders.
//
// A submission may store more data in `Own`. It may store its `CommitIndex`, or a lower index, and
// return to it in `restart`. The entries up to that index must be in the same `persist`, or in an earlier one.
type PersistentState struct {
	// The newest term this server has seen. Starts at 0 and never decreases, not even in a restart.
	CurrentTerm int
	// The server that got this server's vote in `CurrentTerm`, or "". Cleared only when `CurrentTerm` grows.
	VotedFor ServerID
	// The entries after the snapshot. Without a snapshot `Log[0]` has index 1; with one it has index
	// `Snapshot.LastIncludedIndex + 1`. Terms never decrease from one entry to the next, and none is higher than
	// `CurrentTerm`.
	Log []LogEntry
	// The newest snapshot, or nil before the first one (always nil before lab 2D).
	Snapshot *Snapshot
	// Optional: other data that your server stores on its disk.
	Own JSON
}

// The present role of a server (§5.1). The specification has the same variable with the same values.
type Role string

const (
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Leader    Role = "leader"
)

// Everything a server knows: Figure 2, "Persistent state" and "Volatile state".
//
// A submission embeds it, and may add any fields.
type ServerState struct {
	PersistentState
	// At most one server is `Leader` in any one term (Election Safety, §5.2).
	Role Role
	// The leader of `CurrentTerm` as far as this server knows: a hint for clients, "" when unknown.
	LeaderID ServerID
	// The highest index known to be committed. 0 after the first start; never decreases while the server runs.
	CommitIndex int
	// The index of the last entry that the state machine got since the last start. Never higher than `CommitIndex`.
	LastApplied int
	// The servers that have voted for this candidate in `CurrentTerm`, itself included. Each is in the list once.
	VotesGranted []ServerID
	// On a leader: for each other server the index of the next entry to send to it. Meaningless otherwise.
	NextIndex map[ServerID]int
	// On a leader: for each other server the highest index known to be in its log *and equal to the leader's*. Set it to
	// 0 at each election, because a value from an earlier term may count entries that are gone.
	MatchIndex map[ServerID]int
}
