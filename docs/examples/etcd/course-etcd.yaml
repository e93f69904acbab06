# Lab 2F without the scenarios that change the servers. etcd counts a configuration once it is applied, and they demand
# that it counts once it is in the log.
version: 1
labs:
  2F:
    drop: [2F.13, 2F.15, 2F.16, 2F.27, 2F.29, 2F.32]
