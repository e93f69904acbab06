----- MODULE MCIdealLogFigure8 -----
\* All runs of Figure 8 are runs of the ideal log.
EXTENDS MCIdealLog, Guides

RecordingNext == MCNext /\ Record

RecordingSpec == MCInit /\ leaderLog = <<>> /\ [][RecordingNext]_<<mcVars, leaderLog>>

RecordingView == <<MCView, leaderLog>>
=====
