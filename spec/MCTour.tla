------------------------------- MODULE MCTour -------------------------------
(***************************************************************************)
(* The models have their own next-state actions, with budgets or dice, so  *)
(* none of them uses Next of Raft.tla. This one takes each kind of step,   *)
(* and checks that Spec allows it.                                         *)
(***************************************************************************)
EXTENDS Guides

(* s1 commits an entry, and sends it to s3 as a snapshot.                  *)
(* Then it removes s3, and crashes.                                        *)
Tour ==
    <<TimesOut(s1, {s1, s2}), IsAsked(s1, {s1, s2}), Compacts(s1, 1, {s1, s3}),
      ChangesTo(s1, {s1, s2}, {s1, s2}), Boots(s1, {s1})>>
=============================================================================
