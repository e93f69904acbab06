----------------------------- MODULE ModelGoals -----------------------------
(***************************************************************************)
(* The goals of a model. A witness claims that a kind of state is never    *)
(* reached. A model fails if it does not refute its witnesses, because its *)
(* properties would then hold for lack of events.                          *)
(***************************************************************************)
EXTENDS Naturals, TLC

\* The names of the witnesses that a model must refute. Its configuration replaces this set.
Witnesses == {}

\* A claim about all states together is no formula of TLA+, so the checker keeps notes in two
\* registers: the goals that it has not reached, and the number of states that it has left behind.
OpenGoals  == 101
StatesDone == 102

StartWatching(goals) == goals # {} => TLCSet(OpenGoals, goals) /\ TLCSet(StatesDone, 0)

\* Each worker of TLC has its own registers. To join their notes, `raft-lab spec tlc` sets this
\* to TRUE, and reads the output.
PrintsGoals == FALSE

NoteGoals(open, Holds(_)) ==
    \A goal \in open :
        \/ Holds(goal)
        \/ /\ TLCSet(OpenGoals, TLCGet(OpenGoals) \ {goal})
           /\ PrintsGoals => PrintT(<<"Reached", goal>>)

\* The search is over if one worker has left all distinct states behind.
FailIfOver(open) ==
    /\ TLCSet(StatesDone, TLCGet(StatesDone) + 1)
    /\ Assert(open = {} \/ TLCGet(StatesDone) # TLCGet("distinct"), <<"Never refuted:", open>>)

\* Always TRUE. A model evaluates it once in each state, after all actions, as the condition of
\* an IF. (In an action, TLC would try both sides of each \/.)
Watches(goals, Holds(_)) ==
    \/ goals = {}
    \/ NoteGoals(TLCGet(OpenGoals), Holds) /\ (PrintsGoals \/ FailIfOver(TLCGet(OpenGoals)))
=============================================================================
