/** Stories about leader election (§5.2). */
import { APPENDS, VOTE_REPLIES, VOTE_REQUESTS } from './spotlight.ts';
import { arrives, beats, replicates, restarts, type Story, timesOut, votes } from './story.ts';

export const leaderElection: Story = {
  id: 'leader-election',
  title: 'Leader election',
  paper: '§5.2',
  servers: ['s1', 's2', 's3'],
  scenes: [
    {
      text: 'Three computers, or *servers*, each keep a *log*: a list of what to do. They must choose one *leader* to fill it. Until then, all three are *followers*: they wait for a leader.',
      steps: [],
    },
    {
      text: 'They choose in numbered rounds, called *terms*. The arc around each server is its *timer*: when it runs out, that server begins the next term.',
      steps: [],
    },
    {
      text: 'The timer of s1 runs out first. s1 enters term 1 as a *candidate*: it wants to lead. It asks the others for their support, or *vote*, and gives itself its own.',
      about: VOTE_REQUESTS,
      steps: [timesOut('s1')],
      isDecisive: true,
    },
    {
      text: 's2 has not voted in term 1, so s1 gets its vote. Each server has one vote per term.',
      about: VOTE_REPLIES,
      steps: [arrives('RequestVoteRequest', 's1', 's2')],
    },
    {
      text: 's1 has two of three votes, which is a *majority*: more than half. It becomes the leader of term 1, and need not wait for s3.',
      about: VOTE_REPLIES,
      steps: [arrives('RequestVoteResponse', 's2', 's1')],
    },
    {
      text: 'The leader sends *heartbeats*, which say that it is still there. Each one refills a follower’s timer.',
      result: 's3 now knows the leader, although it never voted.',
      about: APPENDS,
      steps: [
        arrives('AppendEntriesRequest', 's1', 's3'),
        arrives('AppendEntriesRequest', 's1', 's2'),
      ],
    },
    {
      text: 'While heartbeats arrive in time, no timer runs out, and s1 stays the leader.',
      about: APPENDS,
      steps: [beats('s1'), ...replicates('s1', 's2', 's3')],
    },
  ],
};

export const splitVote: Story = {
  id: 'split-vote',
  title: 'A split vote',
  paper: '§5.2',
  servers: ['s1', 's2', 's3', 's4'],
  scenes: [
    {
      text: 'The timers of s1 and s3 fire at almost the same time. Both start an election in term 1.',
      about: VOTE_REQUESTS,
      steps: [timesOut('s1'), timesOut('s3')],
    },
    {
      text: 's2 votes for s1, and s4 votes for s3.',
      result: 'Both candidates have two of four votes. A majority needs three, so nobody wins.',
      about: VOTE_REPLIES,
      steps: [...votes('s1', 's2'), ...votes('s3', 's4')],
      isDecisive: true,
    },
    {
      text: 'The candidates cannot vote for each other, because each has voted for itself.',
      about: VOTE_REPLIES,
      steps: [...votes('s1', 's3'), ...votes('s3', 's1')],
    },
    {
      text: 'Election timeouts are random, so one candidate times out first. s1 starts a new election in term 2, in which everybody can vote again.',
      about: VOTE_REQUESTS,
      steps: [timesOut('s1')],
    },
    {
      text: 's2 and s3 vote for s1.',
      result: 's1 leads term 2.',
      about: VOTE_REPLIES,
      steps: votes('s1', 's2', 's3'),
    },
  ],
};

export const crashBeforeReply: Story = {
  id: 'crash-before-reply',
  title: 'A crash between persist and send',
  paper: 'Figure 2 “State”',
  alsoShows: ['disks'],
  servers: ['s1', 's2', 's3'],
  scenes: [
    { text: 's1 starts an election in term 1.', about: VOTE_REQUESTS, steps: [timesOut('s1')] },
    {
      text: 's2 votes for s1. It writes its vote to its disk first, and then crashes before it can reply.',
      about: VOTE_REQUESTS,
      steps: [{ does: 'arrives', type: 'RequestVoteRequest', from: 's1', to: 's2', crashAfter: 1 }],
    },
    {
      text: 's2 restarts. Its memory is empty, but its disk still says: term 1, vote for s1.',
      steps: [restarts('s2')],
    },
    {
      text: 's3 starts an election in term 1, too, and asks s2.',
      result: 's2 has denied its vote, because it already voted for s1 in this term.',
      about: VOTE_REPLIES,
      steps: [timesOut('s3'), ...votes('s3', 's2')],
      isDecisive: true,
    },
    {
      text: 'The network duplicates the request from s1, and s2 repeats its vote.',
      result:
        's1 leads term 1. Without the disk, s2 could have voted for both, and term 1 would have two leaders.',
      about: VOTE_REPLIES,
      steps: [
        { does: 'again', type: 'RequestVoteRequest', from: 's1', to: 's2' },
        arrives('RequestVoteResponse', 's2', 's1'),
      ],
    },
  ],
};
