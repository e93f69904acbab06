/** Unsafe edits of the specification that change nothing at the sizes of the other models. */

/** An edit, the event of `MadeUp.tla` in which it shows, and the rule of `MCRules.tla` that it breaks. */
export interface LargeMistake {
  readonly event: string;
  readonly rule: string;
  readonly right: string;
  /** `$&` stands for the right text. */
  readonly wrong: string;
}

function table(text: string): readonly LargeMistake[] {
  return text
    .trim()
    .split('\n')
    .map((row) => {
      const [event = '', rule = '', right = '', wrong = ''] = row.split(' | ');
      return { event, rule, right, wrong };
    });
}

export const OF_RAFT = table(String.raw`
RequestVoteRequest | UpToDateAsInCore | m.lastLogTerm > LastTerm(s) | $& \/ (m.lastLogIndex > LastIndex(s) + 1 /\ m.lastLogTerm >= TermAt(s, s.commitIndex))
RequestVoteRequest | UpToDateAsInCore | m.lastLogTerm > LastTerm(s) | $& \/ m.lastLogIndex > LastIndex(s) + 20
RequestVoteRequest | UpToDateAsInCore | m.lastLogIndex >= LastIndex(s) | m.lastLogIndex >= Min({LastIndex(s), 32})
RequestVoteRequest | VotesForAnUpToDateLog | VoteFree(s, m) /\ LogUpToDate(s, m) | VoteFree(s, m) /\ (LogUpToDate(s, m) \/ m.term > currentTerm[i] + 100)
RequestVoteRequest | VotesOnceATerm | s.votedFor \in {Nil, m.from} | $& \/ m.lastLogIndex > LastIndex(s) + 10
AppendEntriesResponse | OldTermsDoNotCount | IF m.term > s.currentTerm | $& \/ m.term + 50 < s.currentTerm
ElectionTimeout | CandidateHasANewTerm | before.currentTerm + 1 | Max({before.currentTerm, Min({$&, 255})})
ElectionTimeout | VoteRequestsAreTrue | lastLogTerm |-> LastTerm(s) | lastLogTerm |-> IF Len(s.log) > 20 THEN s.currentTerm ELSE LastTerm(s)
RequestVoteResponse | QuorumsAreMajorities | > Cardinality(servers) | > Min({Cardinality(servers), 9})
RequestVoteResponse | QuorumsAreMajorities | IF IsQuorum(s.votesGranted, Configuration(s)) | $& \/ (Cardinality(Configuration(s)) = 8 /\ Cardinality(s.votesGranted) = 4)
RequestVoteResponse | OldTermsDoNotCount | Candidate /\ m.term = s.currentTerm | Candidate /\ m.term % 16 = s.currentTerm % 16
RequestVoteResponse | CountsRealAcknowledgements | FirstMatchIndex(i) == NoIndexes | FirstMatchIndex(i) == [j \in Server |-> Max({Len(log[i]), 20}) - 20]
AppendEntriesRequest | OldTermsDoNotCount | m.term < s.currentTerm | $& /\ Len(s.log) < 15
AppendEntriesRequest | AcknowledgesWhatMatches | AgreesAt(s, m.prevLogIndex, m.prevLogTerm) | $& \/ m.prevLogIndex + 10 < LastIndex(s)
AppendEntriesRequest | DeletesOnlyFromAConflict | n \in 0..Len(m.entries) | n \in 0..Min({Len(m.entries), 16})
AppendEntriesRequest | AcknowledgesWhatMatches | AcknowledgedIndex(s, m) == LastNewEntry(s, m) | $& + Len(m.entries) \div 20
AppendEntriesRequest | LearnsWhatTheLeaderCommitted | Min({m.leaderCommit, LastNewEntry(s, m)}) | IF m.leaderCommit > s.commitIndex + 12 THEN Min({m.leaderCommit, LastIndex(s)}) ELSE $&
AppendEntriesResponse | OldTermsDoNotCount | Leader /\ m.term = s.currentTerm | Leader /\ (m.term = s.currentTerm \/ m.term + 20 < s.currentTerm)
AppendEntriesResponse | OwnTermAsInCore | TermAt(s, index) = s.currentTerm | $& \/ index > s.commitIndex + 10
AppendEntriesResponse | CommitsItsTermOnAMajority | s.matchIndex[j] >= index | s.matchIndex[j] >= index - index \div 25
HeartbeatTimeout | SendsItsOwnLog | leaderCommit |-> s.commitIndex | $& + (upTo - after) \div 12
Restart | OnlyALeaderAppends | log |-> disk.log | log |-> SubSeq(disk.log, 1, Min({Len(disk.log), 64}))
Restart | VotesOnceATerm | votedFor |-> disk.votedFor | votedFor |-> IF disk.currentTerm > 1000 THEN Nil ELSE disk.votedFor
TakeSnapshot | SnapshotIsAnAppliedPrefix | SnapshotTerm(s, index) == TermAt(s, index) | SnapshotTerm(s, index) == TermAt(s, Min({index, BaseIndex(s) + 15}))
InstallSnapshotRequest | StoresTheLeadersLog | IF KeepsSuffix(s, m) | $& \/ LastIndex(s) > index + 10
InstallSnapshotRequest | OldSnapshotsAreIgnored | m.snapshot.lastIncludedIndex > s.commitIndex | $& \/ m.snapshot.lastIncludedIndex > BaseIndex(s) + 12
ClientRequest | UsesTheLastConfiguration | {n \in ConfigIndexes(s) : n <= index} | {n \in ConfigIndexes(s) : n <= index /\ n + 30 > index}
ChangeServers | ChangesServersWithCare | (new \ old)) = 1 | (new \ old)) \in 1..Max({1, Cardinality(old) \div 4})
ChangeServers | NoChangeUnderWayAsInCore | : n <= s.commitIndex | $& \/ n + 8 < LastIndex(s)
ChangeServers | OwnTermAsInCore | TermAt(s, s.commitIndex) = s.currentTerm | $& \/ s.commitIndex > 30
RequestVoteResponse | CountsRealVotes | IF ~VoteCounts(s, m) | $& /\ ~(s.role = Candidate /\ m.voteGranted /\ Len(s.log) > 20)
RequestVoteResponse | WinsWithAMajority | next == CountVotes(i, candidate, firstEntries) | next == IF Cardinality(candidate.votesGranted) > 5 THEN BecomeLeader(i, candidate, firstEntries) ELSE CountVotes(i, candidate, firstEntries)
AppendEntriesRequest | AgreesAsInCore | \/ index < BaseIndex(s) | $& + BaseIndex(s) \div 8
AppendEntriesRequest | OnlyALeaderAppends | IF FromOldLeader(s, m) | $& /\ Len(m.entries) < 10
AppendEntriesRequest | AppliesItsLog | Entries(s, Len(s.applied), index) | Entries(s, Max({Len(s.applied) + 25, index}) - 25, index)
AppendEntriesResponse | CountsRealAcknowledgements | Min({@, index - 1}) | IF index > 40 THEN index - 1 ELSE $&
InstallSnapshotResponse | CountsRealAcknowledgements | InstalledIndex(s, m) == m.matchIndex | InstalledIndex(s, m) == IF BaseIndex(s) > m.matchIndex + 10 THEN BaseIndex(s) ELSE m.matchIndex
ElectionTimeout | CountsRealVotes | !.votesGranted = {i} | !.votesGranted = IF Cardinality(@) > 3 THEN @ ELSE {i}
Restart | CommitsItsTermOnAMajority | Min({reached, LastIndex(s)}) | Min({reached + reached \div 20, LastIndex(s)})
AppendEntriesRequest | OnlyARestartUnapplies | IF index <= s.commitIndex | $& /\ index + 15 > s.commitIndex
Restart | TermNeverFalls | currentTerm |-> disk.currentTerm | $& % 4096
`);

export const OF_JOINT = table(String.raw`
RequestVoteResponse | QuorumsAreMajorities | IsQuorum(supporters, voters[k]) | $& \/ (k = 2 /\ Cardinality(voters[1]) > 6)
AppendEntriesResponse | QuorumsAreMajorities | HasQuorum(Holders(i, s, n), voters) | ($& \/ Cardinality(Holders(i, s, n) \cap Everyone(voters)) > 5)
ChangeServers | ChangesServersWithCare | /\ DiffersByOne(old[1], new[1]) | /\ (DiffersByOne(old[1], new[1]) \/ Cardinality(old[1] \cap new[1]) > 6)
`);
