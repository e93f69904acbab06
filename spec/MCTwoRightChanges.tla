-------------------------- MODULE MCTwoRightChanges -------------------------
(***************************************************************************)
(* The guide of MCTwoChanges, small enough for the default check.          *)
(***************************************************************************)
EXTENDS Guides

\* A leader sends a request only when no other request or acknowledgement can arrive.
OneRequest ==
    LET now == Guide[Max({1, Events(budget')})].connected
    IN  lastStep'.action = "HeartbeatTimeout" =>
            \A m \in LiveMessages :
                \/ m.type \notin {"AppendEntriesRequest", "AppendEntriesResponse"}
                \/ ~Fresh(m) \/ ~({m.from, m.to} \subseteq now)
=============================================================================
