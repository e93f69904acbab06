------------------------------- MODULE MCJoint ------------------------------
(***************************************************************************)
(* A cluster of one server gets a second one, as a learner, a voter or its *)
(* replacement, by every move that Reconfigure and ChangeServers allow.    *)
(* The other models of RaftJoint.tla extend this module.                   *)
(***************************************************************************)
EXTENDS MCRaft, JointProperties

Move(servers, voters) == [servers |-> servers, voters |-> voters]

\* The moves that the model tries.
Moves == UNION {{Move(servers, voters) : voters \in VotersAmong(servers)} : servers \in SUBSET Server}

\* Replaces MCChangeServers. Both kinds of change have the same budget.
MCReconfigure(i) ==
    /\ CanSpend("ChangeServers") /\ Leads(State(i))
    /\ \/ \E move \in Moves : Reconfigure(i, move.servers, move.voters) /\ Did("Reconfigure", i, move)
       \/ \E servers \in SUBSET Server : JointChangeServers(i, servers) /\ Did("ChangeServers", i, servers)
    /\ budget' = [budget EXCEPT !.ChangeServers = @ - 1]

\* Replaces NewActions: the actions of JointNext that the models do not list.
NewJointActions == FALSE

\* The model lists the actions again, with their budgets. JointNext must have them, too.
StepsAreJoint == [][JointNext]_vars

\* The witnesses, as in MCRaft.tla.
JointClaim(witness) ==
    LET Never(is(_, _)) == \A n \in 1..Len(committed) : ~is(CommittedVoters(n - 1), CommittedVoters(n))
        Ends(old, new)  == Len(old) = 2 /\ Len(new) = 1 /\ old[1] # new[1]
    IN  CASE witness = "GuideNeverEnds"     -> GuideNeverEnds
          [] witness = "NoNewServerLeads"   -> NoNewServerLeads
          [] witness = "NoEntryIsReplaced"  -> NoEntryIsReplaced
          [] witness = "NoJointEnds"        -> Never(Ends)
          [] witness = "NoDirectChange"     -> Never(IsDirect)
          [] witness = "NoJointIsCommitted" -> Len(CommittedVoters(Len(committed))) = 1
          [] witness = "NoElectionInAJoint" -> \A i \in Server : Campaigns(i) => Len(NewestVoters(i)) = 1
          [] witness = "NoJointSnapshot"    -> \A i \in Server : Len(VotersOf(snapshot[i])) = 1
          [] witness = "NoJointRestart"     -> lastStep.action = "Restart" =>
                 Len(NewestVoters(lastStep.server)) = 1
          [] witness = "NoLearnerApplies"   -> \A i \in Server :
                 i \in NewestConfiguration(i) \ Everyone(NewestVoters(i)) => applied[i] = <<>>
=============================================================================
