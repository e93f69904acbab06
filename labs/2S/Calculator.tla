------------------------- MODULE Calculator -------------------------
\* Prints the value of each expression: npx raft-lab spec labs/2S/Calculator.tla
EXTENDS Naturals, Sequences, FiniteSets, TLC

Max(numbers) == CHOOSE n \in numbers : \A other \in numbers : other <= n
Min(numbers) == CHOOSE n \in numbers : \A other \in numbers : n <= other

basket == <<[item |-> "tea", price |-> 3], [item |-> "cake", price |-> 5]>>

ASSUME PrintT(basket[2].item)
ASSUME PrintT({k \in 1..Len(basket) : basket[k].price > 4})
ASSUME PrintT([basket[1] EXCEPT !.price = @ + 1])
=====================================================================
