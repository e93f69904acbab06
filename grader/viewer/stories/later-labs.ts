/** Stories about snapshots (§7) and membership changes (dissertation, chapter 4). */
import type { Effect, Raft } from '../../../skeleton/contract/index.ts';
import { APPEND_REPLIES, APPENDS, VOTE_REPLIES } from './spotlight.ts';
import {
  arrives,
  beats,
  crashes,
  elects,
  proposes,
  replicates,
  restarts,
  type Scene,
  type Story,
  timesOut,
  votes,
} from './story.ts';

export const snapshotOvertakes: Story = {
  id: 'snapshot-overtakes',
  title: 'A snapshot overtakes an older message',
  paper: '§7, Figure 13',
  focus: 'logs',
  alsoShows: ['commits', 'state machines'],
  servers: ['s1', 's2', 's3'],
  scenes: [
    {
      text: 's1 leads. It has sent the entry a to s3, but the network is slow, and the message is still on its way.',
      about: { ...APPENDS, to: 's3' },
      steps: [...elects('s1', 's2', 's3'), proposes('s1', 'a'), ...replicates('s1', 's2')],
      isQuick: true,
    },
    {
      text: 's1 appends b and c, and s2 gets them.',
      about: APPENDS,
      steps: [proposes('s1', 'b'), proposes('s1', 'c'), ...replicates('s1', 's2')],
      result: 'Both are committed.',
    },
    {
      text: 's1 takes a snapshot of its state machine, and discards the entries that the snapshot covers.',
      steps: [{ does: 'takeSnapshot', server: 's1', behind: 0 }],
    },
    {
      text: 's3 needs entries that s1 no longer has. So the leader sends its snapshot instead.',
      about: { type: 'InstallSnapshotRequest' },
      steps: [
        { does: 'getsLost', type: 'AppendEntriesRequest', from: 's1', to: 's3' },
        beats('s1'),
        arrives('InstallSnapshotRequest', 's1', 's3'),
        arrives('InstallSnapshotResponse', 's3', 's1'),
      ],
    },
    {
      text: 'Now an older message with the entries a and b arrives. s3 has them in its snapshot already. It keeps the snapshot and loses nothing.',
      about: APPENDS,
      steps: [arrives('AppendEntriesRequest', 's1', 's3')],
      isDecisive: true,
    },
  ],
};

export const oneServerAtATime: Story = {
  id: 'one-server-at-a-time',
  title: 'One server at a time',
  paper: 'dissertation §4.1',
  focus: 'logs',
  alsoShows: ['commits'],
  servers: ['s1', 's2', 's3', 's4'],
  initial: ['s1', 's2', 's3'],
  scenes: [
    {
      text: 's1 leads a cluster of three servers. s4 is running, but it is not a member, so it never starts an election.',
      steps: [...elects('s1', 's2', 's3'), proposes('s1', 'a'), ...replicates('s1', 's2', 's3')],
      isQuick: true,
    },
    {
      text: 'An administrator adds s4. The new configuration is an entry in the log, and takes effect on each server as soon as it is appended. s1 now needs three of four servers.',
      about: APPENDS,
      steps: [{ does: 'changeServers', server: 's1', servers: ['s1', 's2', 's3', 's4'] }],
    },
    {
      text: 's4 gets the log. Two servers have the new configuration, which is not a majority of four.',
      about: APPENDS,
      steps: replicates('s1', 's4', 's4'),
      isDecisive: true,
    },
    {
      text: 's2 gets it, too.',
      result:
        'Three of four servers have the entry, so it is committed. Only now can the next change begin.',
      about: APPEND_REPLIES,
      steps: replicates('s1', 's2'),
    },
    {
      text: 's3 still has the old configuration. That is safe: any majority of the old three servers and any majority of the new four have a server in common, so they cannot elect two leaders.',
      steps: [],
    },
  ],
};

const unknownChange: readonly Scene[] = [
  {
    text: 's1 leads a cluster of four servers.',
    steps: [
      ...elects('s1', 's2', 's3'),
      proposes('s1', 'a'),
      ...replicates('s1', 's2', 's3', 's4'),
    ],
    isQuick: true,
  },
  {
    text: 's1 adds s5. Only s5 gets the new configuration, and then s1 crashes.',
    about: APPENDS,
    steps: [
      { does: 'changeServers', server: 's1', servers: ['s1', 's2', 's3', 's4', 's5'] },
      ...replicates('s1', 's5', 's5'),
      crashes('s1'),
    ],
  },
  {
    text: 's2 starts an election, and s3 and s4 vote for it.',
    about: VOTE_REPLIES,
    steps: elects('s2', 's3', 's4'),
    result: 's2 leads term 2. It does not know that s1 added s5.',
  },
];

const removesS1 = { does: 'changeServers', server: 's2', servers: ['s2', 's3', 's4'] } as const;

const s1Returns = [restarts('s1'), timesOut('s1'), timesOut('s1'), ...votes('s1', 's4', 's5')];

const clusterOf2015 = {
  paper: 'raft-dev, July 2015',
  focus: 'logs',
  alsoShows: ['commits', 'client'],
  servers: ['s1', 's2', 's3', 's4', 's5'],
  initial: ['s1', 's2', 's3', 's4'],
} as const;

export const bugOf2015: Story = {
  ...clusterOf2015,
  id: 'bug-of-2015',
  title: 'The bug of 2015',
  bug: { server: 's2', inject: changesAtOnce },
  scenes: [
    ...unknownChange,
    {
      text: 'An administrator asks s2 to remove s1. s2 sees no change under way, so it agrees at once. Until 2015, Raft allowed this.',
      about: APPENDS,
      steps: [removesS1],
    },
    {
      text: 'A client sends b. Only s3 gets the two new entries.',
      about: APPEND_REPLIES,
      steps: [proposes('s2', 'b'), ...replicates('s2', 's3')],
      result: 's2 and s3 are two of three. So s2 has committed b, and tells the client.',
    },
    {
      text: 's2 crashes. s1 restarts, and starts elections until it reaches term 3. It still counts five servers.',
      about: VOTE_REPLIES,
      steps: [crashes('s2'), ...s1Returns],
      result: 's1, s4 and s5 are three of five, so s1 leads. None of them has b.',
      isDecisive: true,
    },
    {
      text: 's2 restarts. s1 gets the command c, and makes all logs match its own.',
      about: APPEND_REPLIES,
      steps: [
        restarts('s2'),
        proposes('s1', 'c'),
        ...replicates('s1', 's2', 's2', 's3', 's3', 's4', 's4', 's5'),
      ],
      result: 'The committed b is lost, because the two majorities had no server in common.',
    },
  ],
};

export const fixOf2015: Story = {
  ...clusterOf2015,
  id: 'fix-of-2015',
  title: 'The fix of 2015',
  scenes: [
    ...unknownChange,
    {
      text: 'An administrator asks s2 to remove s1. s2 rejects the request, because it has committed no entry of its own term. It appends a no-op for this purpose.',
      steps: [removesS1],
    },
    {
      text: 'The no-op needs three of the four old servers. Then the administrator asks again.',
      result: 's3 and s4 have the no-op, so s2 accepts the change.',
      about: APPENDS,
      steps: [...replicates('s2', 's3', 's4'), removesS1],
    },
    {
      text: 's1 restarts, and starts elections until it reaches term 3.',
      result: 's5 has voted for it, but s4 has denied its vote, because its own log is newer.',
      about: VOTE_REPLIES,
      steps: s1Returns,
      isDecisive: true,
    },
  ],
};

/** Appends a configuration without any check. */
function changesAtOnce(raft: Raft): Raft {
  return {
    ...raft,
    changeServers(s, servers, env) {
      const { currentTerm, votedFor, snapshot } = s;
      const log = [...s.log, { term: currentTerm, payload: { kind: 'config', servers } } as const];
      const sent = raft.heartbeatTimeout({ ...s, log }, env);
      const stored: Effect = { type: 'persist', state: { currentTerm, votedFor, log, snapshot } };
      const reply: Effect = { type: 'accepted', index: log.length, term: currentTerm };
      return { ...sent, effects: [stored, reply, ...sent.effects] };
    },
  };
}
