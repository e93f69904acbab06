---------------------------- MODULE MCJointRules ----------------------------
(* MCRules for RaftJoint.tla: most configurations are joint, or have       *)
(* learners.                                                               *)
EXTENDS MCRules, RaftJoint

JointEvents ==
    <<"ElectionTimeout", "TakeSnapshot", "ChangeServers", "ChangeServers", "RequestVoteResponse",
      "RequestVoteResponse", "AppendEntriesResponse", "AppendEntriesResponse", "AppendEntriesResponse">>

Part(key) == LET first == Between(key, 1, members) IN first .. Between(key + 1, first, members)

JointPayload(key) ==
    LET most   == Cluster(key)
        some   == Part(key + 2)
        voters == Pick(key + 4, << <<most>>, <<some>>, <<most, some>>, <<some, most>> >>)
    IN  WithVoters([kind |-> "config", servers |-> most \cup some], voters)

JointChange ==
    \E old \in {L!Config(OldLog)} : \E new \in Wishes(old[Len(old)]) :
        \/ JointChangeServers(Me, new)
        \/ new = old[Len(old)] /\ Reconfigure(Me, old[1], <<old[1]>>)
        \/ \E voters \in {<<new>>, <<old[1], new>>, <<new, old[1]>>} :
               /\ voters = <<old[1], new>> => OneIn(75 + Cardinality(new), 7)
               /\ Reconfigure(Me, Everyone(voters), voters)
=============================================================================
