------------------------------ MODULE Unlisted ------------------------------
(* Membership in sets that are expensive to list. *)
EXTENDS Integers, Sequences
VARIABLES word, words

Words == UNION {[1..n -> 1..9] : n \in 0..4}
ShortWords == {w \in Words : Len(w) <= Len(word)}

TypeOK ==
  /\ word \in Words
  /\ word \in (Words \ {<<0>>}) \cap (Words \cup {<<10>>})
  /\ word \in ShortWords /\ Append(word, 1) \notin ShortWords
  /\ words \in SUBSET (Words \ {<<>>})
  /\ \A n \in 1..2 : word \in {w \in Words : Len(w) < 3 + n}

Init == word = <<>> /\ words = {}
Write == Len(word) < 3 /\ \E letter \in 1..2 : word' = Append(word, letter) /\ UNCHANGED words
Keep == word # <<>> /\ words = {} /\ words' = {word} /\ word' = <<>>
Next == Write \/ Keep
=============================================================================
