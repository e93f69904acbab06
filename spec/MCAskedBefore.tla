---------------------------- MODULE MCAskedBefore ---------------------------
EXTENDS Guides

\* The guide is about an old acknowledgement, so the view must not hide it.
WithOldAnswers == {m \in messages : ~Dead(m) \/ (m.type = "AppendEntriesResponse" /\ m.success)}

\* Leaders replicate only to the server that sends it. This keeps the model small.
OnlyToS2 == \A m \in messages' : m.type = "AppendEntriesRequest" => m.to = s2
=============================================================================
