--------------------------- MODULE JointProperties --------------------------
(***************************************************************************)
(* The properties of RaftProperties.tla that depend on the voters,         *)
(* restated for RaftJoint.tla, and two new ones. All others hold as they   *)
(* are.                                                                    *)
(***************************************************************************)
EXTENDS RaftProperties, RaftJoint

LastVoters(entries, first) ==
    LET configs == {n \in 1..Len(entries) : entries[n].payload.kind = "config"}
    IN  IF configs = {} THEN first ELSE VotersOf(entries[Max(configs)].payload)

CommittedVoters(index) == LastVoters(SubSeq(committed, 1, index), <<InitialServers>>)

NewestVoters(i) == LastVoters(log[i], VotersOf(snapshot[i]))

IsMajorityOfEach(servers, voters) == \A k \in DOMAIN voters : IsMajority(servers, voters[k])

\* TypeOK holds with these two sets in the place of Entry and Snapshot.
JointEntry ==
    [term : Nat,
     payload : [kind : {"command"}, command : Value] \cup [kind : {"noop"}]
                   \cup [kind : {"config"}, servers : SUBSET Server]
                   \cup [kind : {"config"}, servers : SUBSET Server, voters : Seq(SUBSET Server)]]

JointSnapshot ==
    [lastIncludedIndex : Nat, lastIncludedTerm : Nat, servers : SUBSET Server, data : Seq(Entry)]
        \cup [lastIncludedIndex : Nat, lastIncludedTerm : Nat, servers : SUBSET Server,
              data : Seq(Entry), voters : Seq(SUBSET Server)]

\* Every committed entry is on a quorum of voters. CommittedIsOnQuorum explains the cases.
JointCommittedIsOnQuorum ==
    LET last        == CommittedVoters(Len(committed))
        all         == {NewestVoters(i) : i \in Server} \cup {last}
        isLaterTerm == \E i \in Server : currentTerm[i] > committedIn[Len(committed)]
    IN  \A n \in 1..Len(committed) :
            LET holders == {j \in Server : Holds(j, n, committed[n])}
            IN  \/ \E voters \in all : IsMajorityOfEach(holders, voters)
                \/ isLaterTerm /\ ~IsMajorityOfEach(Server \ holders, last)

\* If a server can still be elected, each quorum of its voters shares a server with each quorum of
\* the last committed voters.
JointConfigurationsOverlap ==
    \A i \in Server :
        LET own  == NewestVoters(i)
            last == CommittedVoters(Len(committed))
            mine == LogOf(i)
            supporters == {j \in Server :
                \/ LastTerm(LogOf(j)) < LastTerm(mine)
                \/ LastTerm(LogOf(j)) = LastTerm(mine) /\ LastIndex(LogOf(j)) <= LastIndex(mine)}
        IN  \/ \E k \in DOMAIN own, n \in DOMAIN last : Overlap(own[k], last[n])
            \/ ~IsMajorityOfEach(supporters, own)

\* A snapshot has the voters of its last entry.
SnapshotKeepsVoters ==
    \A i \in Server :
        LET index == snapshot[i].lastIncludedIndex
        IN  index > 0 => VotersOf(snapshot[i]) = CommittedVoters(index)

\* A leader or candidate is a voter, unless it does not know that its demotion is committed.
OnlyVotersLead ==
    \A i \in Server :
        role[i] = Leader \/ Campaigns(i) =>
            \/ i \in Everyone(NewestVoters(i))
            \/ \E n \in InLog(i) : n > commitIndex[i] /\ EntryAt(LogOf(i), n).payload.kind = "config"
=============================================================================
