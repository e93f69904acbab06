/** Stories about pre-vote, leadership transfer, learners and joint consensus (labs 2F and 2G). */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { ADMINISTRATOR, type AdminRequest, requestTo } from '../../trace/administrator.ts';
import { APPEND_REPLIES, APPENDS, type Spotlight, VOTE_REPLIES } from './spotlight.ts';
import {
  arrives,
  beats,
  crashes,
  elects,
  type Gesture,
  proposes,
  replicates,
  restarts,
  type Scene,
  type Story,
  timesOut,
  votes,
} from './story.ts';

const REQUESTS: Spotlight = { type: 'Custom', from: ADMINISTRATOR };

/** The administrator's request reaches a server. */
function asks(server: ServerId, request: AdminRequest): Gesture[] {
  return [
    { does: 'say', message: requestTo(server, request) },
    arrives('Custom', ADMINISTRATOR, server),
  ];
}

/** A server asks for pre-votes, and gets the reply of one voter. */
function asksFirst(server: ServerId, voter: ServerId): Gesture[] {
  return [timesOut(server), arrives('Custom', server, voter), arrives('Custom', voter, server)];
}

/** A heartbeat reaches s2, but not the server behind the broken link. */
function misses(leader: ServerId, to: ServerId): Gesture[] {
  return [
    beats(leader),
    { does: 'getsLost', type: 'AppendEntriesRequest', from: leader, to },
    ...replicates(leader, 's2'),
  ];
}

const S1_LEADS = [
  ...asksFirst('s1', 's2'),
  ...votes('s1', 's2', 's3'),
  ...replicates('s1', 's2', 's3'),
];

const LINK_BREAKS: Scene = {
  text: 'The link between s1 and s3 breaks. Both still reach s2, but s3 gets no heartbeats.',
  about: { ...APPENDS, to: 's3' },
  steps: misses('s1', 's3'),
};

export const brokenLink: Story = {
  id: 'broken-link',
  title: 'One broken link',
  paper: 'dissertation §9.6',
  servers: ['s1', 's2', 's3'],
  scenes: [
    {
      text: 's1 leads term 1, and all is well.',
      steps: [...elects('s1', 's2', 's3'), ...replicates('s1', 's2', 's3')],
      isQuick: true,
    },
    LINK_BREAKS,
    {
      text: 's3 starts an election. Its term is higher, so s2 votes for it.',
      about: VOTE_REPLIES,
      steps: elects('s3', 's2'),
      result: 's3 leads term 2.',
    },
    {
      text: 's1 sends its next heartbeat.',
      about: APPEND_REPLIES,
      steps: misses('s1', 's3'),
      result: 's2 has rejected it, and s1 steps down, although it was working well.',
      isDecisive: true,
    },
    {
      text: 'Now s1 is the server that gets no heartbeats.',
      about: { ...APPENDS, to: 's1' },
      steps: misses('s3', 's1'),
    },
    {
      text: 'So s1 starts an election, and takes the leadership back.',
      about: VOTE_REPLIES,
      steps: elects('s1', 's2'),
      result: 'This repeats until the link is repaired. The next story shows the remedy.',
    },
  ],
};

export const brokenLinkWithPreVote: Story = {
  ...brokenLink,
  id: 'broken-link-pre-vote',
  title: 'One broken link, with pre-vote',
  isExtended: true,
  scenes: [
    {
      text: 's1 leads term 1. These servers have one more rule: before an election, they ask whether they could win it. A yes is a pre-vote.',
      steps: S1_LEADS,
      isQuick: true,
    },
    LINK_BREAKS,
    {
      text: 'The timer of s3 runs out. It asks for pre-votes, and stays in term 1.',
      about: { type: 'Custom', to: 's2' },
      steps: [timesOut('s3')],
    },
    {
      text: 's2 has just heard from its leader.',
      about: { type: 'Custom', to: 's3' },
      steps: [arrives('Custom', 's3', 's2'), arrives('Custom', 's2', 's3')],
      result: 'So it has denied the pre-vote. Without a majority, s3 starts no election.',
      isDecisive: true,
    },
    {
      text: 's3 can ask as often as it likes.',
      about: { type: 'Custom', to: 's3' },
      steps: [...misses('s1', 's3'), ...asksFirst('s3', 's2')],
      result: 'It is denied again. s1 still leads term 1, and has a majority with s2.',
    },
  ],
};

export const plannedRestart: Story = {
  id: 'planned-restart',
  title: 'A planned restart',
  paper: 'dissertation §3.10',
  focus: 'logs',
  alsoShows: ['commits'],
  servers: ['s1', 's2', 's3'],
  isExtended: true,
  scenes: [
    {
      text: 's1 leads, and needs a restart. If it just stopped, the cluster would have no leader until a timer runs out.',
      steps: [...S1_LEADS, proposes('s1', 'a'), ...replicates('s1', 's3')],
      isQuick: true,
    },
    {
      text: 'The administrator asks s1 to transfer its leadership to s2.',
      about: REQUESTS,
      steps: asks('s1', { name: 'TransferLeadership', body: { to: 's2' } }),
      result: 's1 accepts no more commands, so that s2 can catch up.',
    },
    {
      text: 's2 could not win without the entry a, so s1 waits for its reply.',
      about: { type: 'Custom', to: 's2' },
      steps: replicates('s1', 's2'),
      result: 'Now s1 tells s2 to time out at once.',
      isDecisive: true,
    },
    {
      text: 's2 starts an ordinary election, without a pre-vote.',
      about: VOTE_REPLIES,
      steps: [arrives('Custom', 's1', 's2'), ...votes('s2', 's1', 's3')],
      result: 's2 leads term 2, and nobody has waited for a timer.',
    },
    {
      text: 's1 stops. s2 and s3 commit the command b without it.',
      about: APPEND_REPLIES,
      steps: [crashes('s1'), proposes('s2', 'b'), ...replicates('s2', 's3')],
    },
    {
      text: 's1 returns as a follower, and catches up.',
      about: APPENDS,
      steps: [restarts('s1'), ...replicates('s2', 's1')],
    },
  ],
};

const REPLACE = asks('s1', {
  name: 'Reconfigure',
  body: { voters: ['s1', 's2', 's4'], learners: [] },
});

export const newDataCentre: Story = {
  id: 'new-data-centre',
  title: 'Replacing a data centre',
  paper: '§6, Figure 11',
  focus: 'logs',
  alsoShows: ['commits'],
  servers: ['s1', 's2', 's3', 's4'],
  initial: ['s1', 's2', 's3'],
  isExtended: true,
  scenes: [
    {
      text: 's1, s2 and s3 are in three data centres. The centre of s3 will close, and s4 waits in a new one.',
      steps: [...S1_LEADS, proposes('s1', 'a'), ...replicates('s1', 's2', 's3')],
      isQuick: true,
    },
    {
      text: 'The administrator asks for the voters s1, s2 and s4.',
      about: REQUESTS,
      steps: REPLACE,
      result: 's1 first adds s4 as a learner: it gets the log, but counts in no majority.',
    },
    {
      text: 's4 copies the log. However long that takes, no commit waits for it.',
      about: { ...APPENDS, to: 's4' },
      steps: replicates('s1', 's2', 's3', 's4', 's4'),
    },
    {
      text: 'The administrator asks again, and s1 appends a joint configuration.',
      about: REQUESTS,
      steps: REPLACE,
      result: 'Each decision now needs a majority of the old voters and of the new ones.',
    },
    {
      text: 's4 gets the entry.',
      about: APPEND_REPLIES,
      steps: replicates('s1', 's4'),
      result: 'Two of the new voters have it, but only one of the old ones. It is not committed.',
      isDecisive: true,
    },
    {
      text: 's3 gets it, too.',
      about: APPEND_REPLIES,
      steps: replicates('s1', 's3'),
      result:
        'Both majorities have it, so it is committed. The old voters can no longer decide alone.',
    },
    {
      text: 'So s1 can append a configuration in which only the new voters count. s3 becomes a learner.',
      about: APPEND_REPLIES,
      steps: [...replicates('s1', 's2'), beats('s1'), ...replicates('s1', 's2', 's3', 's4')],
    },
    {
      text: 'A last request removes s3, and its centre closes.',
      steps: [...REPLACE, ...replicates('s1', 's2', 's4'), crashes('s3')],
      result: 'At every step, the cluster could have survived the failure of any one centre.',
    },
  ],
};
