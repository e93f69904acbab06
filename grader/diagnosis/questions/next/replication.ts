/** The spots of lab 2B. */
import { sum } from '../../../base/sum.ts';
import type { StepEvent } from '../../../trace/event.ts';
import { lastIndex } from '../../../trace/log.ts';
import { need } from '../scripted-run.ts';
import { entriesOfTerm } from './solo.ts';
import { ANSWERS, differsIn, type Spot } from './spot.ts';

function commitsMore(changed: StepEvent, original: StepEvent): boolean {
  return changed.state.commitIndex > original.state.commitIndex;
}

const ON_THE_LOG = {
  lab: '2B',
  shows: ['log', 'commitIndex'],
  ask: 'Does it accept the request, and what is its log afterwards?',
  answer: [ANSWERS.acknowledgement, ANSWERS.log],
  drawsLog: true,
} as const;

const ON_THE_VOTE = {
  lab: '2B',
  family: 'comparing logs',
  shows: ['votedFor', 'log'],
  ask: 'Does it grant the vote, and what is its term afterwards?',
  answer: [ANSWERS.vote, ANSWERS.term],
  isMistake: differsIn(ANSWERS.vote),
} as const;

export const REPLICATION_SPOTS: readonly Spot[] = [
  {
    ...ON_THE_LOG,
    topic: 'a late request',
    idea: 'The request is late, and conflicts with nothing. The follower keeps the entries after it, because it has acknowledged them (§5.3).',
    isMistake: (changed, original) => lastIndex(changed.state) < lastIndex(original.state),
    play(solo, { term, random }) {
      const leader = { from: solo.peers[0], term, log: entriesOfTerm(term, random.int(4, 5)) };
      solo.follow(leader);
      const prevLogIndex = random.int(0, 1);
      solo.hearAppend({ ...leader, prevLogIndex, end: prevLogIndex + random.int(1, 2) });
    },
  },
  {
    ...ON_THE_LOG,
    topic: 'a conflicting entry',
    idea: 'An entry with the same index and another term is a conflict. The follower deletes it and all that follow it, but nothing before it (§5.3).',
    isMistake: (changed, original) => !differsIn(ANSWERS.acknowledgement)(changed, original),
    play(solo, { term, random }) {
      const common = entriesOfTerm(term - 1, random.int(2, 3));
      const log = [...common, ...entriesOfTerm(term - 1, random.int(2, 3))];
      solo.follow({ from: solo.peers[0], term: term - 1, log });
      const prevLogIndex = common.length - 1;
      solo.hearAppend({ from: solo.peers[1], term, log: [...common, term], prevLogIndex });
    },
  },
  {
    ...ON_THE_LOG,
    topic: 'the consistency check',
    idea: "The follower has an entry at `prevLogIndex`, but of another term. So its log differs from the leader's, and it must reject the request (§5.3).",
    isMistake: differsIn(ANSWERS.acknowledgement),
    play(solo, { term, random }) {
      const common = entriesOfTerm(term - 2, random.int(1, 3));
      solo.follow({ from: solo.peers[0], term: term - 2, log: [...common, term - 2] });
      const log = [...common, term - 1, term];
      solo.hearAppend({ from: solo.peers[1], term, log, prevLogIndex: log.length - 1 });
    },
  },
  {
    lab: '2B',
    topic: 'a commit beyond the request',
    idea: "A request proves that the logs match only up to its own end. Later entries may be an old leader's, so the follower must not commit them (Figure 2, AppendEntries, rule 5).",
    shows: ['log', 'commitIndex', 'lastApplied'],
    ask: 'What is `commitIndex` afterwards, and which entries does it apply?',
    answer: [ANSWERS.commitIndex, ANSWERS.applies],
    isMistake: commitsMore,
    play(solo, { term, random }) {
      const common = entriesOfTerm(term - 1, random.int(2, 3));
      const stale = entriesOfTerm(term - 1, 2);
      solo.follow({
        from: solo.peers[0],
        term: term - 1,
        log: [...common, ...stale],
        leaderCommit: 1,
      });
      const log = [...common, ...entriesOfTerm(term, random.int(1, 2))];
      const heartbeat = { prevLogIndex: common.length, end: common.length };
      solo.hearAppend({ from: solo.peers[1], term, log, ...heartbeat, leaderCommit: log.length });
    },
  },
  {
    ...ON_THE_VOTE,
    topic: 'the last term decides a vote',
    idea: 'The term of the last entry decides which log is more up to date, and the length only breaks a tie. The voter takes over the newer term in any case (§5.4.1).',
    play(solo, { term, random }) {
      const older = entriesOfTerm(term - 2, random.int(4, 5));
      const newer = [...older.slice(0, random.int(1, 2)), term - 1];
      const [own, rival] = random.chance(0.5) ? [older, newer] : [newer, older];
      solo.follow({ from: solo.peers[0], term: own.at(-1) ?? 0, log: own });
      solo.hearCandidate({ from: solo.peers[1], term, log: rival });
    },
  },
  {
    ...ON_THE_VOTE,
    topic: 'logs with the same last term',
    idea: "If the last terms are equal, the candidate's log must be at least as long as the voter's. The voter takes over the newer term in any case (§5.4.1).",
    play(solo, { term, random }) {
      const log = entriesOfTerm(term - 1, random.int(3, 5));
      solo.follow({ from: solo.peers[0], term: term - 1, log });
      solo.hearCandidate({ from: solo.peers[1], term, log: log.slice(1) });
    },
  },
  {
    lab: '2B',
    topic: 'Figure 8',
    idea: 'A majority has the acknowledged entry, but it is of an older term, and could still be overwritten. A leader counts replicas only for an entry of its own term (§5.4.2, Figure 8).',
    shows: ['log', 'commitIndex', 'matchIndex'],
    ask: 'What is `commitIndex` afterwards?',
    answer: [ANSWERS.commitIndex],
    isMistake: commitsMore,
    play(solo, { term, random }) {
      const log = entriesOfTerm(term - 1, random.int(2, 4));
      solo.follow({ from: solo.peers[0], term: term - 1, log, leaderCommit: 1 });
      solo.lead();
      solo.propose();
      solo.hearAcknowledgement(solo.peers[1], log.length);
    },
  },
  {
    lab: '2B',
    topic: 'a commit needs a majority',
    idea: 'The leader commits the highest index that three of the five servers have, and it counts itself (§5.3).',
    servers: 5,
    shows: ['log', 'commitIndex', 'matchIndex'],
    ask: 'What is `commitIndex` afterwards?',
    answer: [ANSWERS.commitIndex],
    isMistake: differsIn(ANSWERS.commitIndex),
    play(solo, { term, random }) {
      solo.follow({ from: solo.peers[0], term: term - 1, log: [] });
      solo.lead();
      for (let count = random.int(4, 5); count > 0; count--) solo.propose();
      solo.hearAcknowledgement(solo.peers[0], random.int(2, 3));
      solo.hearAcknowledgement(solo.peers[1], lastIndex(solo.state));
    },
  },
  {
    lab: '2B',
    topic: 'a late acknowledgement',
    idea: 'Replies can overtake each other. An older acknowledgement takes nothing back, so `matchIndex` never falls within a term (Figure 2, "State").',
    shows: ['log', 'nextIndex', 'matchIndex'],
    ask: 'What are `matchIndex` and `nextIndex` for the sender afterwards?',
    answer: [
      ({ state, input }) => {
        need(input.type === 'deliver');
        const { from } = input.message;
        return `\`matchIndex\` is ${state.matchIndex[from]}, and \`nextIndex\` is ${state.nextIndex[from]}.`;
      },
    ],
    isMistake: (changed, original) =>
      sum(Object.values(changed.state.matchIndex)) < sum(Object.values(original.state.matchIndex)),
    play(solo, { term, random }) {
      solo.follow({ from: solo.peers[0], term: term - 1, log: [] });
      solo.lead();
      for (let count = random.int(3, 5); count > 0; count--) solo.propose();
      solo.hearAcknowledgement(solo.peers[1], lastIndex(solo.state));
      solo.hearAcknowledgement(solo.peers[1], random.int(1, 2));
    },
  },
];
