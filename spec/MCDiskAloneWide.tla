----- MODULE MCDiskAloneWide -----
\* The walks of MCDiskWide from a cluster of one, which soon has commits, snapshots and new servers.
EXTENDS MCDiskWide
=====
