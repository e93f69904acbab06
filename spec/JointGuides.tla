----------------------------- MODULE JointGuides ----------------------------
(***************************************************************************)
(* Guides for RaftJoint.tla, as in Guides.tla.                             *)
(***************************************************************************)
EXTENDS MCJoint, Guides

\* All servers stay in the configuration, so those that do not vote are learners.
MovesTo(i, voters, connected) == Event("Reconfigure", i, Move(Server, voters), connected)

\* Replaces Moves, so that a checker tries only those of the guide.
GuidedMoves == {Guide[n].input : n \in {k \in DOMAIN Guide : Guide[k].action = "Reconfigure"}}

\* s1 becomes the only voter of three, while s2 and s3 try to elect a leader without it.
Shrinks ==
    <<TimesOut(s1, {s1, s2}), MovesTo(s1, <<Server, {s1}>>, {s1, s2}), MovesTo(s1, <<{s1}>>, {s1}),
      TimesOut(s2, {s2, s3})>>

\* The same without a joint configuration.
ShrinksAtOnce ==
    <<TimesOut(s1, {s1, s2}), IsAsked(s1, {s1, s2}), MovesTo(s1, <<{s1}>>, {s1}),
      TimesOut(s2, {s2, s3})>>

\* s1 has an uncommitted removal of s4. s2 demotes s3 by a joint configuration, as its first entry.
Rivals ==
    <<TimesOut(s1, {s1, s2, s3}), IsAsked(s1, {s1, s2, s3}), ChangesTo(s1, {s1, s2, s3}, {s1}),
      TimesOut(s2, {s2, s3, s4}), MovesTo(s2, <<Server, {s1, s2, s4}>>, {s2, s3, s4}),
      Boots(s1, {s1}), TimesOut(s1, {s1}), TimesOut(s1, {s1, s3})>>

\* Each of two leaders demotes one voter directly, as its first entry.
DirectRivals ==
    <<TimesOut(s1, {s1, s2, s3}), MovesTo(s1, <<{s1, s2, s3}>>, {s1}),
      TimesOut(s2, {s2, s3, s4}), MovesTo(s2, <<{s1, s2, s4}>>, {s2, s4}),
      Boots(s1, {s1}), TimesOut(s1, {s1}), TimesOut(s1, {s1, s3})>>
=============================================================================
