---------------------------- MODULE MCEverything ----------------------------
EXTENDS MCRaft

\* Allows one fault per behaviour: a crash, a loss or a copy. All other events are possible, too.
OneFault ==
    (Restarts - budget'.Restart) + (Losses - budget'.Lose) + (Duplicates - budget'.Duplicate) <= 1
=============================================================================
