-------------------------- MODULE ServiceWeakenings --------------------------
(***************************************************************************)
(* The service with mistakes on purpose. Each operator replaces one of     *)
(* Service.tla. service-weakenings.json has the story and the model of     *)
(* each, and `npx raft-lab spec NAME` prints its shortest counterexample.  *)
(***************************************************************************)
EXTENDS MCService

(* Sessions                                                                *)

HasNoSessions(old, r) == FALSE

DetectsOnlyTheLast(old, r) == r.number = old.number

-----------------------------------------------------------------------------
(* Replication                                                             *)

ChecksOnlyOnArrival(old, r) == FALSE

RecordsOnArrival(s, r) ==
    [s EXCEPT !.sessions = {IF old \in Find(s, r) THEN [old EXCEPT !.number = r.number] ELSE old :
                               old \in @}]

RepliesEarly(s, r) == {Reply(r, Append(s.value, ItemOf(r)))}

AnswersWhoeverWaits(payload, r) == payload # Noop

-----------------------------------------------------------------------------
(* Snapshots and eviction                                                  *)

SnapshotForgetsRequests(s) == [s EXCEPT !.sessions = {NewSession(old.client, old.id) : old \in @}]

TakesEvictedForNew(s, r) ==
    IF Find(s, r) = {} THEN NewSession(r.client, r.session) ELSE CHOOSE old \in Find(s, r) : TRUE

-----------------------------------------------------------------------------
(* Reads                                                                   *)

ReadsWithoutAsking(i, noted) == TRUE

ReadsBeforeApplying(i, noted) == TRUE

ReadsBeforeItsFirstCommit(i) == TRUE

CountsOldRounds(p, noted) == p.term = noted.term
=============================================================================
