----------------------------- MODULE AtomicStore -----------------------------
(***************************************************************************)
(* The guarantees for the clients of a service. There is one copy of the   *)
(* data. Each write is called, takes effect once, and then returns.        *)
(*                                                                         *)
(* The store has one key. A write appends an item that no other write has, *)
(* and returns the new value. So the value shows how often and in which    *)
(* order the writes took effect, and no mistake is overwritten.            *)
(*                                                                         *)
(* Service.tla implements this module: see WritesAreAtomic there.          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANT Item

VARIABLES
    value,      \* The value of the key: a sequence of items.
    open,       \* The items whose writes were called, and have not ended.
    returned    \* The writes that have returned, with their outputs.

Range(sequence) == {sequence[k] : k \in 1..Len(sequence)}

Init == value = <<>> /\ open = {} /\ returned = {}

Call(item) ==
    /\ item \notin open \cup Range(value)
    /\ open' = open \cup {item}
    /\ UNCHANGED <<value, returned>>

\* Open writes take effect, each for the first time. One commit can cover several.
TakeEffect ==
    /\ Len(value') > Len(value) /\ SubSeq(value', 1, Len(value)) = value
    /\ \A k \in Len(value) + 1 .. Len(value') :
           value'[k] \in open \ Range(SubSeq(value', 1, k - 1))
    /\ UNCHANGED <<open, returned>>

\* A write returns the value that the key had right after the write took effect.
Return(item) ==
    /\ \E k \in 1..Len(value) :
           /\ value[k] = item
           /\ returned' = returned \cup {[item |-> item, output |-> SubSeq(value, 1, k)]}
    /\ open' = open \ {item}
    /\ UNCHANGED value

\* A write ends without an output. It has taken effect once, or it never will.
GiveUp(item) == open' = open \ {item} /\ UNCHANGED <<value, returned>>

Next ==
    \/ \E item \in Item : Call(item)
    \/ TakeEffect
    \/ \E item \in open : Return(item) \/ GiveUp(item)

Spec == Init /\ [][Next]_<<value, open, returned>>
=============================================================================
