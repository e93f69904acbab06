----------------------------- MODULE MCJointWide ----------------------------
(***************************************************************************)
(* The walks of MCWide, in which leaders mix any moves of Reconfigure with *)
(* ChangeServers. TLC needs the option -simulate.                          *)
(***************************************************************************)
EXTENDS MCWide, MCJoint

\* Replaces WideChangeServers. It also offers moves that MayFollow must refuse.
WideReconfigure(i) ==
    /\ Chance(IF role[i] = Leader THEN 400 ELSE 10)
    /\ \/ \E new \in OneOf(SUBSET Server), learners \in Mostly({}, SUBSET Server) :
              LET old == NewestVoters(i)
              IN  \E voters \in {<<new>>, <<old[1], new>>, <<old[Len(old)]>>} :
                      LET servers == learners \cup Everyone(voters)
                      IN  Reconfigure(i, servers, voters) /\ Took("Reconfigure", i, Move(servers, voters))
       \/ \E servers \in {c \in SUBSET Server : Chance(300)} :
              JointChangeServers(i, servers) /\ Took("ChangeServers", i, servers)
=============================================================================
