----- MODULE MCTwoChanges -----
\* Two leaders each commit an entry of their term and change the cluster, in many orders of messages.
EXTENDS Guides
=====
