---------------------------- MODULE MCShorterLog ----------------------------
(***************************************************************************)
(* s2 acknowledges two entries of s1. Then s3 replaces them on s1 with one *)
(* entry. s1 leads again, and sends a new entry at index 2 to s4. If it    *)
(* still counted s2, it would commit an entry that the next leader lacks.  *)
(***************************************************************************)
EXTENDS MCAskedBefore

ShorterLog ==
    <<TimesOut(s1, {s1, s3, s4}), IsAsked(s1, {s1}), IsAsked(s1, {s1, s2}),
      TimesOut(s3, {s3, s4, s5}), IsAsked(s3, {s1, s3}),
      TimesOut(s1, {s1, s4, s5}), IsAsked(s1, {s1, s2, s4}),
      Boots(s3, {s3}), TimesOut(s3, {s3}), TimesOut(s3, {s2, s3, s5})>>

\* The first three leaders replicate to one server each. This keeps the model small.
OneFollowerATerm ==
    \A m \in messages' \ messages : m.type = "AppendEntriesRequest" =>
        <<m.term, m.to, Len(log[m.from])>> \in {<<1, s2, 2>>, <<2, s1, 1>>, <<3, s4, 2>>}
=============================================================================
