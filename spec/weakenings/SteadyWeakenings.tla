-------------------------- MODULE SteadyWeakenings --------------------------
(***************************************************************************)
(* Wrong versions of the rules of RaftSteady.tla. extension-               *)
(* weakenings.json says which rule each one replaces, and which property   *)
(* then fails.                                                             *)
(***************************************************************************)
EXTENDS RaftSteady

AsksNobody(supporters, s) == TRUE

CountsOldPreVotes(s, m) == m.granted

LeaderGrantsPreVotes(s, lease) == ~lease

HasNoLease(s, lease) == ~Leads(s)

PreVotesForAnyLog(s, m) == TRUE

StepsDownWithoutItsVote(s) == [BecomeFollower(s) EXCEPT !.votedFor = Nil]

AppendsDuringATransfer(i) == TRUE

HandsOverEarly(s, j) == TRUE

ObeysALateTimeoutNow(s, m) == TRUE
=============================================================================
