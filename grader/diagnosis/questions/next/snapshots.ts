/** The spots of lab 2D. */
import type { StepEvent } from '../../../trace/event.ts';
import { snapshotIndex } from '../../../trace/log.ts';
import { need } from '../scripted-run.ts';
import { entriesOfTerm } from './solo.ts';
import { ANSWERS, type Answer, differsIn, type Spot } from './spot.ts';

function keepsOtherEntries({ state }: StepEvent, original: StepEvent): boolean {
  const hasSameSnapshot = snapshotIndex(state) === snapshotIndex(original.state);
  return hasSameSnapshot && state.log.length !== original.state.log.length;
}

const ON_INSTALLING = {
  lab: '2D',
  family: 'installing',
  shows: ['log', 'commitIndex', 'lastApplied'],
  ask: 'What are its snapshot, its log and `commitIndex` afterwards?',
  answer: [ANSWERS.log, ANSWERS.commitIndex],
  drawsLog: true,
  isMistake: keepsOtherEntries,
} as const;

/** Says what a heartbeat sends to each follower. */
const requests: Answer = ({ effects }) => {
  const sentences = effects.flatMap((effect) => {
    const message = effect.type === 'send' ? effect.message : null;
    if (message?.type === 'InstallSnapshotRequest') return [`${message.to} gets the snapshot.`];
    if (message?.type !== 'AppendEntriesRequest') return [];
    const { to, prevLogIndex, prevLogTerm } = message;
    return [
      `${to} gets AppendEntries with \`prevLogIndex\` ${prevLogIndex} and \`prevLogTerm\` ${prevLogTerm}.`,
    ];
  });
  return sentences.length === 0 ? 'It sends nothing.' : sentences.join(' ');
};

export const SNAPSHOT_SPOTS: readonly Spot[] = [
  {
    ...ON_INSTALLING,
    topic: 'a snapshot inside the log',
    idea: "The follower has the snapshot's last entry, with the same term. So it keeps the entries after it, which it may have acknowledged (§7, Figure 13, rule 6).",
    play(solo, { term, random }) {
      const leader = { from: solo.peers[0], term, log: entriesOfTerm(term, random.int(4, 5)) };
      solo.follow({ ...leader, leaderCommit: 1 });
      solo.hearSnapshot(leader, random.int(2, 3));
    },
  },
  {
    ...ON_INSTALLING,
    topic: 'a snapshot against the log',
    idea: "At the snapshot's last index, the follower has an entry of another term. So the entries after it are an old leader's, and the whole log goes (§7, Figure 13, rule 7).",
    play(solo, { term, random }) {
      const own = entriesOfTerm(term - 1, random.int(4, 5));
      solo.follow({ from: solo.peers[0], term: term - 1, log: own, leaderCommit: 1 });
      const log = [term - 1, ...entriesOfTerm(term, random.int(1, 2))];
      solo.hearSnapshot({ from: solo.peers[1], term, log }, log.length);
    },
  },
  {
    lab: '2D',
    topic: 'a late snapshot',
    idea: 'The follower has already applied more than this snapshot has. To restore it would undo those commands (§7).',
    shows: ['log', 'commitIndex', 'lastApplied'],
    ask: 'Does it restore the state machine, and what is `lastApplied` afterwards?',
    answer: [ANSWERS.restores, ANSWERS.lastApplied],
    isMistake: differsIn(ANSWERS.restores),
    play(solo, { term, random }) {
      const leader = { from: solo.peers[0], term, log: entriesOfTerm(term, 5) };
      solo.follow({ ...leader, leaderCommit: random.int(4, 5) });
      solo.hearSnapshot(leader, random.int(2, 3));
    },
  },
  {
    lab: '2D',
    topic: 'entries inside the snapshot',
    idea: "The request begins inside the follower's snapshot. Those entries are committed, so they equal the leader's. The follower can skip them, and take the rest (§7).",
    shows: ['log', 'commitIndex'],
    ask: 'Does it accept the request, and what is its log afterwards?',
    answer: [ANSWERS.acknowledgement, ANSWERS.log],
    drawsLog: true,
    isMistake: differsIn(ANSWERS.log),
    play(solo, { term, random }) {
      const index = random.int(3, 4);
      const leader = { from: solo.peers[0], term, leaderCommit: index };
      solo.follow({ ...leader, log: entriesOfTerm(term, index + 1) });
      solo.compact(index);
      const log = entriesOfTerm(term, index + 2);
      solo.hearAppend({ ...leader, log, prevLogIndex: index - 2 });
    },
  },
  {
    lab: '2D',
    topic: 'the log after a snapshot',
    idea: 'The snapshot has the term of its last entry, not the current term. The entries after it stay, and keep their indexes (§7).',
    shows: ['log', 'commitIndex', 'lastApplied'],
    ask: "What are its snapshot and its log afterwards? What is the snapshot's `lastIncludedTerm`?",
    answer: [
      ANSWERS.log,
      ({ state }) => `\`lastIncludedTerm\` is ${state.snapshot?.lastIncludedTerm}.`,
    ],
    drawsLog: true,
    isMistake: keepsOtherEntries,
    play(solo, { term, random }) {
      const log = [term - 2, term - 2, term - 1, term - 1, term, term];
      solo.follow({ from: solo.peers[0], term, log, leaderCommit: 5 });
      solo.compact(2);
      solo.takeSnapshot(random.int(3, 4));
    },
  },
  {
    lab: '2D',
    topic: 'a voter with only a snapshot',
    idea: "The log has no entries, so the snapshot's last index and term stand for its end. The candidate's log is shorter than that (§7, §5.4.1).",
    shows: ['votedFor', 'log'],
    ask: 'Does it grant the vote?',
    answer: [ANSWERS.vote],
    isMistake: differsIn(ANSWERS.vote),
    play(solo, { term, random }) {
      const log = entriesOfTerm(term - 1, random.int(3, 5));
      solo.follow({ from: solo.peers[0], term: term - 1, log, leaderCommit: log.length });
      solo.compact(log.length);
      solo.hearCandidate({ from: solo.peers[1], term, log: log.slice(1) });
    },
  },
  {
    lab: '2D',
    topic: 'a snapshot must survive a crash',
    idea: 'The state machine is empty after a crash, and the entries inside the snapshot are gone. So the server restores the snapshot, and goes on from its last index (§7).',
    shows: ['log', 'commitIndex', 'lastApplied'],
    ask: 'What are `commitIndex` and `lastApplied` afterwards, and what does the state machine get?',
    answer: [ANSWERS.commitIndex, ANSWERS.lastApplied, ANSWERS.restores, ANSWERS.applies],
    isMistake: (changed, original) =>
      snapshotIndex(changed.state) === snapshotIndex(original.state),
    play(solo, { term, random }) {
      solo.follow({ from: solo.peers[0], term, log: entriesOfTerm(term, 5), leaderCommit: 4 });
      solo.compact(random.int(2, 3));
      solo.undergo('restart');
    },
  },
  {
    lab: '2D',
    topic: 'a follower behind the snapshot',
    idea: "A follower that needs an entry inside the snapshot gets the snapshot. For the entry right after it, AppendEntries still works, with the snapshot's last index and term (§7).",
    shows: ['log', 'nextIndex', 'matchIndex'],
    ask: 'Which request does each follower get? For AppendEntries, name `prevLogIndex` and `prevLogTerm`.',
    answer: [requests],
    isMistake: (changed, original) => changed.effects.length === original.effects.length,
    play(solo, { term, random }) {
      const [ahead, behind] = solo.peers;
      solo.follow({ from: ahead, term: term - 1, log: [] });
      solo.lead();
      const index = random.int(2, 4);
      for (let count = 0; count <= index; count++) solo.propose();
      solo.hearAcknowledgement(behind, index - 1);
      solo.hearAcknowledgement(ahead, index);
      need(solo.state.lastApplied === index);
      solo.compact(index);
      solo.undergo('heartbeatTimeout');
    },
  },
];
