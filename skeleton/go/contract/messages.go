// Code generated from the TypeScript contract. DO NOT EDIT.

package contract

// The messages between servers: the RPCs of Figures 2 and 13, as one-way messages.
//
// A message may be lost, duplicated, overtaken or very late, and so may its response. No call waits for a response: it
// arrives later, as a message like any other.

// The fields of every message.
type Envelope struct {
	// The sender.
	From ServerID
	// The receiver.
	To ServerID
	// The sender's `CurrentTerm` when it sent the message. If it is higher than the receiver's, the receiver first
	// becomes a follower in that term (§5.1).
	Term int
}

// A candidate asks for a vote (§5.2). `From` is Figure 2's candidateId.
type RequestVoteRequest struct {
	Envelope
	// Index of the candidate's last log entry, 0 when its log is empty (§5.4.1).
	LastLogIndex int
	// Term of that entry, 0 when the log is empty.
	LastLogTerm int
}

// The response to a RequestVoteRequest.
type RequestVoteResponse struct {
	Envelope
	// True if the sender votes for the receiver in `Term`.
	VoteGranted bool
}

// A leader replicates entries; with none it is a heartbeat (§5.3). `From` is Figure 2's leaderId.
type AppendEntriesRequest struct {
	Envelope
	// Index of the entry just before `Entries`, 0 at the start of the log.
	PrevLogIndex int
	// Term of that entry, 0 when `PrevLogIndex` is 0.
	PrevLogTerm int
	// Entries with the indexes `PrevLogIndex + 1`, `PrevLogIndex + 2`, ... May be empty.
	Entries []LogEntry
	// The leader's `CommitIndex`. It may be lower or higher than the indexes of `Entries`.
	LeaderCommit int
}

// The response to an AppendEntriesRequest.
type AppendEntriesResponse struct {
	Envelope
	// True if the sender's log had an entry of the term `PrevLogTerm` at `PrevLogIndex`.
	Success bool
	// On success: the last index up to which the sender's log is known to equal the leader's, that is
	// `PrevLogIndex + len(Entries)` of the request, not the length of the log. It may be higher, up to the sender's
	// `CommitIndex`, because the leader has those entries too. 0 on failure.
	MatchIndex int
	// On failure, optional: the first index that the leader should try next (§5.3, "the protocol can be optimized").
	// 0 means none.
	ConflictIndex int
	// On failure, optional: the term of the conflicting entry, if there is one.
	// 0 means none.
	ConflictTerm int
}

// A leader sends its snapshot to a server that is too far behind (§7, Figure 13; one message, no chunks).
type InstallSnapshotRequest struct {
	Envelope
	Snapshot Snapshot
}

// The response to an InstallSnapshotRequest.
type InstallSnapshotResponse struct {
	Envelope
	// The last index up to which the sender's state is known to equal the leader's log. 0 for a request of an older term.
	MatchIndex int
}

// A message of the submission's own, for example for a pre-vote. Servers without `HandleCustom` never get it.
type Custom struct {
	Envelope
	// The type of message. The submission chooses it.
	Name string
	Body JSON
}

// Any message.
type Message interface {
	isMessage()
	write(*writer)
}

func (RequestVoteRequest) isMessage()      {}
func (RequestVoteResponse) isMessage()     {}
func (AppendEntriesRequest) isMessage()    {}
func (AppendEntriesResponse) isMessage()   {}
func (InstallSnapshotRequest) isMessage()  {}
func (InstallSnapshotResponse) isMessage() {}
func (Custom) isMessage()                  {}
