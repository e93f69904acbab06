----- MODULE MCIdealLogWide -----
\* The walks of MCWide, without changes of the servers, are runs of the ideal log.
EXTENDS MCIdealLog, MCWide

NoChange(i) == FALSE

RecordingNext == WideNext /\ Record

RecordingWideSpec ==
    MCInit /\ connected = Server /\ leaderLog = <<>> /\ [][RecordingNext]_<<mcVars, connected, leaderLog>>

\* IdealLog.tla needs a finite set of terms.
FewTerms == \A i \in Server : currentTerm[i] < ElectionTimeouts
=====
