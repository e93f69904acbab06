/** A story about a disk that takes time (lab 2H). */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { APPEND_REPLIES, APPENDS, VOTE_REPLIES } from './spotlight.ts';
import {
  arrives,
  crashes,
  type Gesture,
  proposes,
  restarts,
  type Story,
  timesOut,
} from './story.ts';

/** The write of a server is done. */
function stores(server: ServerId): Gesture {
  return arrives('Custom', server, server);
}

/** A server gets a request, and replies when its write is done. */
function asks(rpc: 'RequestVote' | 'AppendEntries', from: ServerId, to: ServerId): Gesture[] {
  return [arrives(`${rpc}Request`, from, to), stores(to), arrives(`${rpc}Response`, to, from)];
}

export const earlyAcknowledgement: Story = {
  id: 'early-acknowledgement',
  title: 'An acknowledgement before the write',
  paper: 'dissertation §10.2',
  focus: 'logs',
  alsoShows: ['commits', 'disks'],
  servers: ['s1', 's2', 's3'],
  slowDisks: true,
  // The plain Raft waits for no write, and this one ignores the notices of its disk.
  bug: {
    server: 's2',
    inject: (raft) => ({ ...raft, handleCustom: (state) => ({ state, effects: [] }) }),
  },
  scenes: [
    {
      text: 's1 leads term 1. In this story, a write to a disk takes time, and s2 has a bug.',
      steps: [
        timesOut('s1'),
        stores('s1'),
        ...asks('RequestVote', 's1', 's2'),
        ...asks('RequestVote', 's1', 's3'),
      ],
      isQuick: true,
    },
    {
      text: 'A client sends x. s1 begins to write it, and sends it to its followers at the same time.',
      about: APPENDS,
      steps: [proposes('s1', 'x')],
    },
    {
      text: 's3 gets x, and begins to write it.',
      about: { ...APPENDS, to: 's3' },
      steps: [arrives('AppendEntriesRequest', 's1', 's3')],
      result: 's3 has x only in its memory, so it holds its reply until the write is done.',
    },
    {
      text: 's2 also begins to write x, but it acknowledges x at once. This is the bug.',
      about: APPEND_REPLIES,
      steps: [
        arrives('AppendEntriesRequest', 's1', 's2'),
        arrives('AppendEntriesResponse', 's2', 's1'),
      ],
    },
    {
      text: 'The write of s1 is done. s1 counts two copies of x: its own and that of s2.',
      steps: [stores('s1')],
      result: 's1 has committed x, and tells the client. But only one disk has x.',
      isDecisive: true,
    },
    {
      text: 'The power fails, and all three servers crash.',
      steps: [crashes('s1'), crashes('s2'), crashes('s3')],
      result: 'The writes of s2 and s3 were still in flight, so they are lost.',
    },
    {
      text: 's2 and s3 restart first. Neither has x, so s2 votes for s3.',
      about: VOTE_REPLIES,
      steps: [
        restarts('s2'),
        restarts('s3'),
        timesOut('s3'),
        stores('s3'),
        ...asks('RequestVote', 's3', 's2'),
      ],
      result: 's3 leads term 2 without the committed entry.',
    },
    {
      text: 's1 restarts. s3 gets the command y, and s1 replaces x with it.',
      about: APPEND_REPLIES,
      steps: [
        restarts('s1'),
        proposes('s3', 'y'),
        stores('s3'),
        ...asks('AppendEntries', 's3', 's1'),
      ],
      result: 'The committed x is lost. If s2 had held its reply, s1 would not have committed x.',
    },
  ],
};
