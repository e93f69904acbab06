----------------------------- MODULE SteadyLink -----------------------------
(* RaftSteady.tla implements Core.tla. Safety needs only the types of its  *)
(* variables. Where an action takes a step of Raft.tla, the list of that   *)
(* step counts.                                                            *)
EXTENDS Link, RaftSteady

SteadyCoupled ==
    /\ Coupled
    /\ notes \in [Server -> [lease : BOOLEAN, preVotes : SUBSET Server, target : Server \cup {Nil}]]
    /\ signals \subseteq
           [type : {"PreVoteRequest"}, from : Server, to : Server, term : Nat, lastLogIndex : Nat, lastLogTerm : Nat]
               \cup [type : {"PreVoteResponse"}, from : Server, to : Server, term : Nat, granted : BOOLEAN]
               \cup [type : {"TimeoutNow"}, from : Server, to : Server, term : Nat]

ForLearnTerm(i)   == StepDown(i)
ForCheckQuorum(i) == StepDown(i)

\* These change no variable of Raft.tla.
ForRequestPreVotes       == <<>>
ForHandlePreVoteRequest  == <<>>
ForHandlePreVoteResponse == <<>>
ForEndLease              == <<>>
ForTransferLeadership    == <<>>
ForSendTimeoutNow        == <<>>
ForAbortTransfer         == <<>>
=============================================================================
