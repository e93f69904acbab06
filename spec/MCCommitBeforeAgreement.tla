----------------------- MODULE MCCommitBeforeAgreement ----------------------
\* A follower with a conflicting entry rejects a request that reports two commits.
EXTENDS Guides
=============================================================================
