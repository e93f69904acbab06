/** The spots of lab 2C. */
import type { StepEvent } from '../../../trace/event.ts';
import { canonical } from '../../../trace/json.ts';
import { need } from '../scripted-run.ts';
import { describeVote } from '../words.ts';
import { entriesOfTerm } from './solo.ts';
import { ANSWERS, type Spot, writesAndMessages } from './spot.ts';

function differsOnlyOnDisk(changed: StepEvent, original: StepEvent): boolean {
  const besidesDisk = ({ state, effects }: StepEvent): string =>
    canonical([state, effects.filter(({ type }) => type !== 'persist')]);
  return besidesDisk(changed) === besidesDisk(original);
}

const ON_THE_VOTE = {
  lab: '2C',
  family: 'storing a vote',
  shows: ['votedFor', 'log'],
  ask: 'Name its `persist` and `send` effects in their order. Which term and vote does each `persist` store?',
  answer: [writesAndMessages('vote')],
  isMistake: differsOnlyOnDisk,
} as const;

const ON_THE_LOG = {
  lab: '2C',
  family: 'storing entries',
  shows: ['log'],
  ask: 'Name its `persist` and `send` effects in their order. Which log does each `persist` store?',
  answer: [writesAndMessages('log')],
  isMistake: differsOnlyOnDisk,
} as const;

export const PERSISTENCE_SPOTS: readonly Spot[] = [
  {
    ...ON_THE_VOTE,
    topic: 'term and vote must survive a crash',
    idea: 'The vote must be on the disk before the reply leaves. Otherwise a crash between the two lets the server vote again in this term (Figure 2, "Persistent state").',
    play(solo, { term, random }) {
      const log = entriesOfTerm(term - 1, random.int(1, 3));
      solo.follow({ from: solo.peers[0], term: term - 1, log });
      solo.hearCandidate({ from: solo.peers[1], term, log });
    },
  },
  {
    ...ON_THE_VOTE,
    topic: 'a new term must survive a crash',
    idea: 'The server denies the vote, but it has entered a newer term, and its reply says so. A term must never go back, not even in a crash (Figure 2, "Persistent state").',
    play(solo, { term, random }) {
      const log = entriesOfTerm(term - 1, random.int(2, 4));
      solo.follow({ from: solo.peers[0], term: term - 1, log });
      solo.hearCandidate({ from: solo.peers[1], term, log: log.slice(1) });
    },
  },
  {
    ...ON_THE_VOTE,
    topic: "a candidate's term and vote must survive a crash",
    idea: 'The new term and the vote for itself must be on the disk before the requests leave. Otherwise the candidate could vote again in this term after a crash (Figure 2, "Persistent state").',
    play(solo, { term, random }) {
      const log = entriesOfTerm(term - 1, random.int(1, 3));
      solo.follow({ from: solo.peers[0], term: term - 1, log });
      solo.campaign();
    },
  },
  {
    ...ON_THE_LOG,
    topic: 'a replaced entry must survive a crash',
    idea: 'The log keeps its length, but its last entry changes. The new log must be on the disk before the acknowledgement leaves (Figure 2, "Persistent state").',
    play(solo, { term, random }) {
      const common = entriesOfTerm(term - 1, random.int(1, 3));
      solo.follow({ from: solo.peers[0], term: term - 1, log: [...common, term - 1] });
      const leader = {
        from: solo.peers[1],
        term,
        log: [...common, term],
        prevLogIndex: common.length,
      };
      solo.hearAppend({ ...leader, end: common.length });
      solo.hearAppend(leader);
    },
  },
  {
    ...ON_THE_LOG,
    topic: "a follower's entries must survive a crash",
    idea: 'New entries must be on the disk before the acknowledgement leaves, because the leader counts it for a majority. A request that changes nothing needs no write (Figure 2, "Persistent state").',
    play(solo, { term, random }) {
      const log = entriesOfTerm(term, random.int(3, 4));
      const leader = { from: solo.peers[0], term, log };
      solo.follow({ ...leader, log: random.chance(0.5) ? log : log.slice(1) });
      solo.hearAppend({ ...leader, prevLogIndex: log.length - 2 });
    },
  },
  {
    lab: '2C',
    topic: 'what a restart keeps',
    idea: 'The term, the vote and the log come back from the disk. The role does not, and the server can learn `commitIndex` again from a leader (Figure 2, "State").',
    shows: ['votedFor', 'log', 'commitIndex'],
    ask: 'What are its role, its term, `votedFor`, its log and `commitIndex` afterwards?',
    answer: [
      ({ state }) => `It is a ${state.role} with ${describeVote(state)}.`,
      ANSWERS.log,
      ANSWERS.commitIndex,
    ],
    isMistake: ({ state }) =>
      state.currentTerm === 0 || state.votedFor === null || state.log.length === 0,
    play(solo, { term, random }) {
      const log = entriesOfTerm(term - 1, random.int(2, 3));
      solo.follow({ from: solo.peers[0], term: term - 1, log, leaderCommit: log.length - 1 });
      solo.lead();
      solo.propose();
      solo.undergo('restart');
    },
  },
  {
    lab: '2C',
    topic: 'backing up by a whole term',
    idea: 'A rejection can tell the leader where to try next. The leader then skips all entries of the conflicting term at once, instead of one per request (§5.3).',
    shows: ['log', 'commitIndex'],
    ask: 'It rejects the request. Which `conflictIndex` and `conflictTerm` does its reply have?',
    answer: [
      ({ effects }) => {
        const reply = effects.find((effect) => effect.type === 'send')?.message;
        need(reply?.type === 'AppendEntriesResponse' && !reply.success);
        const { conflictIndex = 'missing', conflictTerm = 'missing' } = reply;
        return `\`conflictIndex\` is ${conflictIndex}, and \`conflictTerm\` is ${conflictTerm}.`;
      },
    ],
    isMistake: (changed) => changed.effects.some(({ type }) => type === 'send'),
    play(solo, { term, random }) {
      const common = entriesOfTerm(term - 3, random.int(1, 2));
      const own = [...common, ...entriesOfTerm(term - 2, 3)];
      solo.follow({ from: solo.peers[0], term: term - 2, log: own });
      const log = [...common, ...entriesOfTerm(term - 1, random.pick([3, 5]))];
      solo.hearAppend({ from: solo.peers[1], term, log, prevLogIndex: log.length });
    },
  },
];
