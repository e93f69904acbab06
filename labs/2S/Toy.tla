--------------- MODULE Toy ---------------
\* A ticket shop with a bug. Check it:
\* npx raft-lab spec labs/2S/Toy.tla
EXTENDS Naturals, Sequences

CONSTANTS Buyer, \* The set of all buyers.
          Seats  \* The number of seats.
VARIABLES page,  \* The page that each buyer sees.
          sold   \* The buyers who got a ticket.

Init ==
    /\ page = [b \in Buyer |-> "home"]
    /\ sold = <<>>

SeatIsFree == Len(sold) < Seats

Choose(b) ==
    /\ page[b] = "home"
    /\ SeatIsFree
    /\ page' = [page EXCEPT ![b] = "checkout"]
    /\ sold' = sold

Pay(b) ==
    /\ page[b] = "checkout"
    /\ page' = [page EXCEPT ![b] = "thanks"]
    /\ sold' = Append(sold, b)

Next == \E b \in Buyer : Choose(b) \/ Pay(b)

NeverOversold == Len(sold) <= Seats
==========================================
