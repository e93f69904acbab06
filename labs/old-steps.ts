/**
 * The steps of the handouts of version 0.3.2, for scenario files from that time. Today each lab has its own `steps`, and
 * a scenario file must not import a lab.
 */
export const steps: Readonly<Record<string, readonly string[]>> = {
  '2A': [
    '2A.6: there is only one server. Write `restart`, `electionTimeout` and `heartbeatTimeout`.',
    '2A.16 and 2A.19: your server starts elections. The scenario plays all other servers.',
    '2A.11 to 2A.15: your server votes.',
    '2A.25: your server follows a leader.',
    '2A.1: three of your servers elect a leader.',
    'All others, in the order of the table below.',
  ],
  '2B': [
    '2B.1: three or five of your servers agree on three commands.',
    '2B.10 to 2B.26: your server is a follower.',
    '2B.28 to 2B.30: your server votes only for logs that are up to date.',
    '2B.31 to 2B.41: your server is the leader.',
    'All others, in the order of the table below.',
  ],
  '2C': [
    '2C.32: a server restarts from its disk.',
    '2C.23 to 2C.29: stored state survives a crash.',
    '2C.30 and 2C.31: a restarted server is a follower, and has applied nothing.',
    '2C.15 to 2C.22: a crash before or after any effect of a handler.',
    '2C.34 and 2C.35: followers that are far behind.',
    '2C.1 to 2C.14: whole clusters. 2C.14 finds the bugs that the other scenarios miss.',
    'All others, in the order of the table below.',
  ],
  '2D': [
    '2D.18 and 2D.19: your server takes snapshots.',
    '2D.9 to 2D.17: your server is a follower.',
    '2D.23 to 2D.27: your server is the leader.',
    '2D.32 to 2D.34: the last entry in a snapshot, and the first one after it.',
    'All others, in the order of the table below.',
  ],
  '2E': [
    '2E.1: a cluster adds one server.',
    '2E.8 to 2E.14: your server is the leader.',
    '2E.15 to 2E.18: your server is not the leader.',
    '2E.2 to 2E.7: clusters that grow and shrink.',
    'All others, in the order of the table below.',
  ],
};
