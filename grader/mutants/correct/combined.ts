/**
 * Variants that differ from the reference in several ways at once. Differences that are correct alone may not be
 * correct together.
 */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { change, newerTermRestartsTheTimer, variantsOf } from '../mutant.ts';
import { deniesSilently, elections } from './elections.ts';
import { membership } from './membership.ts';
import { replication } from './replication.ts';
import { storage } from './storage.ts';

const single = { ...elections, ...replication, ...storage, ...membership };

function editsOf(...ids: readonly (keyof typeof single)[]): readonly Edit[] {
  return ids.flatMap((id) => single[id].edits);
}

export const combined = variantsOf({
  'one-entry-and-empty-heartbeats': {
    story: `A message has at most one entry, and a heartbeat has none. If a response shows that a follower is behind,
      the leader sends the next entry. The paper does not say how many entries a message has.`,
    edits: editsOf('empty-heartbeats', 'one-entry-a-message'),
  },
  'pre-vote-noop-pipelining': {
    story: `Pre-vote, a no-op at the start of each term, pipelining, and immediate messages about commits.`,
    edits: editsOf('pre-vote', 'noop-at-start', 'pipelining', 'tells-commits'),
  },
  'pre-vote-as-a-candidate': {
    story: `During a pre-vote, a server already calls itself a candidate, as in etcd. Its term and its vote stay the same
      until it starts the election.`,
    edits: [
      ...editsOf('pre-vote'),
      change.election(
        'const asking = { ...state, leaderId: null,',
        "const asking = { ...state, role: 'candidate', votesGranted: [], leaderId: null,",
      ),
    ],
  },
  'pre-vote-newer-term-restarts-the-timer': {
    story: `Every newer term restarts the election timer, as in etcd. The pre-vote makes this harmless, because a server
      that cannot win never raises its term.`,
    edits: [...editsOf('pre-vote'), newerTermRestartsTheTimer],
  },
  'stickiness-check-quorum-noop': {
    story: `CheckQuorum as in etcd, and a no-op at the start of each term. Followers of a leader ignore vote requests,
      and a leader without a majority steps down.`,
    edits: editsOf('stickiness', 'check-quorum', 'noop-at-start'),
  },
  'pre-vote-stickiness-silent-denials': {
    story: `Elections start with a pre-vote, followers of a leader ignore vote requests, and a server that denies a vote
      stays silent. It still responds to a heartbeat from an older term.`,
    edits: [...editsOf('pre-vote', 'stickiness'), deniesSilently],
  },
  'loud-and-wide': {
    story: `Every message is sent twice and has the whole log, the timeouts are long, and every message causes a write
      to disk.`,
    edits: editsOf('everything-twice', 'whole-log', 'wide-timers', 'always-persists'),
  },
  'slow-in-everything': {
    story: `Commands and retries wait for heartbeats, a rejection goes back by one entry, and entries are applied late.
      This is the slowest Raft that passes labs 2A and 2B.`,
    lacks: 'crashes',
    edits: editsOf('only-with-heartbeats', 'one-back-at-a-time', 'patient-backup', 'applies-later'),
  },
  'back-by-one-with-rare-heartbeats': {
    story: `Retries wait for heartbeats, a rejection goes back by one entry, and heartbeats are as rare as the handout
      allows.`,
    lacks: 'crashes',
    edits: editsOf('wide-timers', 'one-back-at-a-time', 'patient-backup'),
  },
  'catches-up-entry-by-entry': {
    story: 'A new server counts only when it has caught up, and it gets one entry per message.',
    edits: editsOf('catches-up-first', 'one-entry-a-message'),
  },
  'careful-newcomers': {
    story: `A new server counts only when it has caught up, elections start with a pre-vote, and a leader starts its
      term with a no-op.`,
    edits: editsOf('catches-up-first', 'pre-vote', 'noop-at-start'),
  },
  'slow-catch-up-check-quorum': {
    story: `A new server gets the log for at least twenty heartbeats before it counts. A leader that hears from no
      majority in that time steps down.`,
    edits: [
      ...editsOf('catches-up-first', 'check-quorum'),
      change.membership('learner: added }', 'learner: added, rounds: 0 }'),
      change.membership('if (isBehind)', 'if (isBehind || (added !== undefined && s.rounds < 20))'),
      change.replication(
        'const beats = s.beats + 1;',
        'if (s.rounds < 20) s = { ...s, rounds: s.rounds + 1 };\n  const beats = s.beats + 1;',
      ),
    ],
  },
  'pre-vote-check-quorum-catch-up': {
    story: `Elections start with a pre-vote, a leader without a majority steps down, and a new server counts only when it
      has caught up.`,
    edits: editsOf('check-quorum', 'pre-vote', 'catches-up-first'),
  },
  'lazy-snapshots': {
    story: `A leader sends snapshots rarely, and one entry per message. A follower skips a snapshot whose entries it
      already has. Servers persist the term before the log, and apply entries late.`,
    edits: editsOf(
      'snapshots-now-and-then',
      'keeps-its-log',
      'one-entry-a-message',
      'stores-the-term-first',
      'applies-later',
    ),
  },
});
