------------------------------ MODULE DiskLink ------------------------------
(* RaftDisk.tla implements Core.tla. Core follows a server's memory, and   *)
(* has a message as soon as it waits. A crash is Core's Relapse. The proof *)
(* takes the replacements of the rules from MCDisk*.cfg. It also replaces  *)
(* X by DiskX for Elect, Grow, Lead and Copied.                            *)
EXTENDS Link, RaftDisk

\* A later crash can return to either of these.
Disks(i) == {stored[i], writing[i]}

WholeLog(d) == UpTo(d.snapshot.data, BaseIndex(d)) \o d.log
Voted(d)    == {j \in Server : d.votedFor = j}

IsGrant(m) == m.type = "RequestVoteResponse" /\ m.voteGranted
IsAck(m)   == m.type = "InstallSnapshotResponse" \/ (m.type = "AppendEntriesResponse" /\ m.success)

\* Server i has made a promise, and a crash that returns to disk d does not take it back.
KeepsVote(i, d, t, j) == HasVoted(i, t, j) /\ C!KeepsVote(d.currentTerm, Voted(d), t, j)
KeepsAck(i, d, t, n)  == n > 0 => HasAcked(i, t, n) /\ C!KeepsAck(d.currentTerm, WholeLog(d), t, n)

KeepsMessages(i, d, some) == \A m \in From(i, some) :
    /\ m.type = "RequestVoteRequest" => m.term <= d.currentTerm
    /\ IsGrant(m) => KeepsVote(i, d, m.term, m.to)
    /\ IsAck(m) => KeepsAck(i, d, m.term, m.matchIndex)

-----------------------------------------------------------------------------
(* 1. THE COUPLING                                                         *)

DiskState == [currentTerm : Nat, votedFor : Server \cup {Nil}, log : Seq(Entry), snapshot : Snapshot]
DiskTypes == stored \in [Server -> DiskState] /\ writing \in [Server -> DiskState]

Promises == VoteRequests \cup VoteResponses \cup AppendResponses \cup InstallResponses
WaitingIsExplained == covered \subseteq Promises /\ held \subseteq Promises

\* A disk is an earlier state of its server.
DisksHaveSnapshots == \A i \in Server : \A d \in Disks(i) : Summarises(d.snapshot, d.snapshot.data)
DisksAreInHistory  == \A i \in Server : \A d \in Disks(i) : IsPrefix(d.snapshot.data, committed)
DisksAreWritten    == \A i \in Server : \A d \in Disks(i) : C!IsPossible(d.currentTerm, WholeLog(d), d.snapshot.data)
DisksLag           == \A i \in Server : \A d \in Disks(i) : d.currentTerm \in stored[i].currentTerm .. term[i]

\* In its own term, a candidate or leader only adds to its disk, and a leader may count all of that.
DisksGrow == \A i \in Server :
    /\ role[i] = Leader => stored[i].currentTerm = term[i]
    /\ role[i] # Follower => votedFor[i] = i
    /\ \A d \in Disks(i) : role[i] # Follower /\ d.currentTerm = term[i] =>
           /\ d.votedFor = i /\ LastIndex(d) <= Len(coreLog[i])
           /\ stored[i].currentTerm = term[i] => StoredIndex(i) <= LastIndex(d)

LeadersCountStored == \A i \in Server : \A d \in Disks(i) :
    role[i] = Leader => C!KeepsAck(d.currentTerm, WholeLog(d), term[i], LastIndex(d))

\* A disk keeps every promise that has left its server, or that anybody has counted.
SentIsKept    == \A i \in Server : \A d \in Disks(i) : KeepsMessages(i, d, messages)
CoveredIsKept == \A i \in Server : KeepsMessages(i, writing[i], covered)

GrantsAreKept == \A i \in Server : \A d \in Disks(i) :
    /\ \A j \in Server \ {i} : role[j] = Candidate /\ i \in votesGranted[j] => KeepsVote(i, d, term[j], j)
    /\ \A e \in elections : i \in e.voters => KeepsVote(i, d, e.term, e.leader)
    /\ C!CampaignedBy(i, d.currentTerm)

MatchesAreKept == \A i \in Server : \A d \in Disks(i) : \A j \in Leaders : KeepsAck(i, d, term[j], matchIndex[j][i])

CommitsAreKept == \A i \in Server : \A d \in Disks(i) : \A c \in commits :
    i \in c.holders => KeepsAck(i, d, C!TermOf(c.log), Len(c.log))

DiskCoupled ==
    /\ Coupled /\ DiskTypes /\ WaitingIsExplained
    /\ DisksHaveSnapshots /\ DisksAreInHistory /\ DisksAreWritten /\ DisksLag /\ DisksGrow /\ LeadersCountStored
    /\ SentIsKept /\ CoveredIsKept /\ GrantsAreKept /\ MatchesAreKept /\ CommitsAreKept

-----------------------------------------------------------------------------
(* 2. THE STEPS OF Core. Core must not count a promise that still waits.   *)

CountsVote(i, j) ==
    \/ j \in votesGranted[i]
    \/ \E m \in From(j, messages) : IsGrant(m) /\ m.term = term[i] /\ m.to = i

CountsAck(i, j, n) ==
    \/ j = i /\ n <= StoredIndex(i)
    \/ role[i] = Leader /\ n <= matchIndex[i][j]
    \/ \E m \in From(j, messages) : IsAck(m) /\ m.term = term[i] /\ n <= m.matchIndex

\* The next three are those of Link.tla, but with only these voters and holders.
DiskElect(i) ==
    When(coreRole[i] = Candidate /\ role'[i] # Candidate,
         <<DisksLag, C!CandidatesAreNew, C!Win(i, {j \in Server : HasVoted(j, term[i], i) /\ CountsVote(i, j)})>>)

DiskGrow(i) ==
    When(Len(log'[i]) > Len(log[i]),
         <<C!AcksAreInLog, C!Write(i, Append(coreLog[i], log'[i][Len(log'[i])])), C!Store(i, coreLog[i])>>)

DiskLead(i) ==
    LET holders == {j \in Server : HasAcked(j, term[i], commitIndex'[i]) /\ CountsAck(i, j, commitIndex'[i])} IN
    <<When(commitIndex'[i] > commitIndex[i],
           <<Have(C!Majority(holders, CurrentVoters(State(i))')),
             Have(CurrentVoters(State(i))' = C!Config(coreLog[i])),
             C!Commit(i, UpTo(coreLog[i], commitIndex'[i]), holders)>>),
      When(role'[i] = Leader, C!Send(i)),
      StepDown(i)>>

\* A follower's reply waits for no further write only if the last one has its whole log.
DiskCopied(i) == Have(Persistent(State(i))' = writing[i] => WholeLog(writing[i]) = coreLog[i])

ForCountAgain(i) == <<Elect(i), Grow(i), Lead(i)>>
ForStored(i)     == CoveredIsKept
ForBeginWrite(i) ==
    <<Have(WholeLog(writing'[i]) = coreLog[i]), C!MemoryIsPossible, C!MemoryKeepsAcks, C!MemoryKeepsCampaigns>>

\* The clauses before the steps give Relapse its guards.
ForCrash(i) ==
    LET d == stored[i] IN
    <<DisksHaveSnapshots, DisksAreInHistory, DisksAreWritten, SentIsKept, GrantsAreKept, MatchesAreKept, CommitsAreKept,
      C!Follow(i, term[i], commit[i]), C!Relapse(i, d.currentTerm, Voted(d), WholeLog(d), d.snapshot.data)>>

-----------------------------------------------------------------------------
(* 3. WHAT A CLAUSE NEEDS besides itself.                                  *)

ForDisksGrow          == <<DisksLag>>
ForLeadersCountStored == <<DisksLag, DisksGrow, C!LeadersHaveTheirTerm>>
ForSentIsKept         == <<C!MemoryKeepsAcks>>
ForCoveredIsKept      == <<C!MemoryKeepsAcks>>
ForGrantsAreKept      == <<DisksLag, DisksGrow, SentIsKept>>
ForMatchesAreKept     == <<SentIsKept>>
ForCommitsAreKept     == <<DisksLag, DisksGrow, LeadersCountStored, SentIsKept, MatchesAreKept, C!LeadersHaveTheirTerm>>
=============================================================================
