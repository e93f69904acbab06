--------------------------- MODULE JointWeakenings --------------------------
(***************************************************************************)
(* Wrong versions of the rules of RaftJoint.tla. extension-weakenings.json *)
(* says which rule each one replaces, and which property then fails.       *)
(***************************************************************************)
EXTENDS RaftJoint

NeedsOnlyNewVoters(supporters, voters) == IsQuorum(supporters, voters[Len(voters)])

NeedsOnlyOldVoters(supporters, voters) == IsQuorum(supporters, voters[1])

CountsBothHalvesAsOne(supporters, voters) == IsQuorum(supporters, Everyone(voters))

LeavesTheJointEarly(s) == Len(Voters(s)) = 2 \/ NoChangeUnderWay(s)

SkipsTheJoint(old, new) == TRUE

DemotesBeforeItsOwnEntry(s) == TRUE

AllServersElect(supporters, s) == IsQuorum(supporters, Configuration(s))

AllServersCommit(i, s) ==
    {n \in s.commitIndex + 1 .. LastIndex(s) :
        IsQuorum(Holders(i, s, n), Configuration(s)) /\ OfOwnTerm(s, n)}

LearnerLeads(i, s) == i \in Configuration(s) \/ JointBelongs(i, s)

PromotesAllLearners(s) == TRUE

SnapshotLosesVoters(s, index) == <<ConfigurationAt(s, index)>>
=============================================================================
