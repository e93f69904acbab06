/** The spots of lab 2A. */
import type { StepEvent } from '../../../trace/event.ts';
import { need } from '../scripted-run.ts';
import type { Solo } from './solo.ts';
import { ANSWERS, differsIn, type Spot } from './spot.ts';

/** Makes the server a candidate in this term, or in a later one if its Raft skips terms. Returns its term. */
function campaignIn(solo: Solo, term: number): number {
  solo.follow({ from: solo.peers[0], term: term - 1, log: [] });
  solo.campaign();
  return solo.state.currentTerm;
}

function countsOneMore(changed: StepEvent, original: StepEvent): boolean {
  return changed.state.votesGranted.length > original.state.votesGranted.length;
}

/** The question to a candidate that needs one more vote. */
const ON_COUNTING = {
  lab: '2A',
  family: 'counting votes',
  servers: 5,
  shows: ['votesGranted'],
  ask: 'What are its role and `votesGranted` afterwards?',
  answer: [ANSWERS.role, ANSWERS.votes],
  isMistake: countsOneMore,
} as const;

export const ELECTION_SPOTS: readonly Spot[] = [
  {
    ...ON_COUNTING,
    topic: 'a duplicated vote',
    idea: 'The network can duplicate a reply. A candidate needs votes from three different servers of five (§5.2).',
    play(solo, { term }) {
      const current = campaignIn(solo, term);
      solo.hearVote(solo.peers[0], current);
      solo.hearVote(solo.peers[0], current);
    },
  },
  {
    ...ON_COUNTING,
    topic: 'a vote of an old term',
    idea: 'A vote holds for one term. In the present term, that voter may have voted for a rival (§5.1).',
    play(solo, { term }) {
      const old = campaignIn(solo, term - 1);
      solo.campaign();
      solo.hearVote(solo.peers[0], solo.state.currentTerm);
      solo.hearVote(solo.peers[1], old);
    },
  },
  {
    lab: '2A',
    topic: 'one vote per term',
    family: 'granting a vote',
    idea: 'A server votes for one candidate in a term. It may repeat that vote, because its first reply can be lost. A newer term frees the vote (§5.2).',
    shows: ['votedFor', 'log'],
    ask: 'Does it grant the vote, and what is `votedFor` afterwards?',
    answer: [ANSWERS.vote, ANSWERS.votedFor],
    isMistake: differsIn(ANSWERS.vote),
    play(solo, { term, random }) {
      const [chosen, rival] = solo.peers;
      solo.hearCandidate({ from: chosen, term, log: [] });
      need(solo.state.votedFor === chosen);
      const second = random.pick([
        { from: chosen, term },
        { from: rival, term },
        { from: rival, term: term + 1 },
      ]);
      solo.hearCandidate({ ...second, log: [] });
    },
  },
  {
    lab: '2A',
    topic: 'a candidate of an old term',
    family: 'granting a vote',
    idea: 'A server denies a request of an older term, even if its vote is free. Its reply tells the candidate the newer term (§5.1).',
    shows: ['votedFor', 'log'],
    ask: 'Does it grant the vote, and what is `votedFor` afterwards?',
    answer: [ANSWERS.vote, ANSWERS.votedFor],
    isMistake: differsIn(ANSWERS.vote),
    play(solo, { term }) {
      solo.follow({ from: solo.peers[0], term, log: [] });
      solo.hearCandidate({ from: solo.peers[1], term: term - 1, log: [] });
    },
  },
  {
    lab: '2A',
    topic: 'a rival has won',
    idea: 'A candidate that hears from the leader of its own term becomes a follower. The term is the same, so its vote stays spent (§5.2).',
    shows: ['votedFor', 'log'],
    ask: 'What are its role and `votedFor` afterwards?',
    answer: [ANSWERS.role, ANSWERS.votedFor],
    isMistake: ({ state }) =>
      state.role === 'candidate' ? state.leaderId !== null : state.votedFor === null,
    play(solo, { term }) {
      const current = campaignIn(solo, term);
      solo.hearAppend({ from: solo.peers[1], term: current, log: [] });
    },
  },
  {
    lab: '2A',
    topic: 'a request of an old leader',
    idea: 'Only the leader of the current term may put off an election. A deposed leader gets a rejection, from which it learns the newer term (§5.1, §5.2).',
    shows: ['log'],
    ask: 'Does it accept the request, and does it set its election timer anew?',
    answer: [ANSWERS.acknowledgement, ANSWERS.electionTimer],
    isMistake: differsIn(ANSWERS.electionTimer),
    play(solo, { term }) {
      solo.follow({ from: solo.peers[0], term, log: [] });
      solo.hearAppend({ from: solo.peers[1], term: term - 1, log: [] });
    },
  },
  {
    lab: '2A',
    topic: 'a leader sees a newer term',
    idea: 'Any message of a newer term, even a reply, makes a leader a follower with a free vote. As a follower, it needs a running election timer (§5.1).',
    shows: ['votedFor'],
    ask: 'What are its role, its term and `votedFor` afterwards? Does it set its election timer?',
    answer: [ANSWERS.role, ANSWERS.votedFor, ANSWERS.electionTimer],
    isMistake: (changed, original) =>
      changed.state.currentTerm === original.state.currentTerm &&
      changed.effects.every(({ type }) => type !== 'send'),
    play(solo, { term, random }) {
      solo.follow({ from: solo.peers[0], term: term - 1, log: [] });
      solo.lead();
      const head = { from: solo.peers[1], term: solo.state.currentTerm + random.int(1, 2) };
      solo.hear({ type: 'AppendEntriesResponse', ...head, success: false, matchIndex: 0 });
    },
  },
  {
    lab: '2A',
    topic: 'a vote after the election',
    idea: 'Only a candidate counts votes. A late vote must not start the work of a new leader a second time (§5.2).',
    shows: ['votesGranted'],
    ask: 'What is `votesGranted` afterwards, and does it send any message?',
    answer: [
      ANSWERS.votes,
      ({ effects }) =>
        effects.some(({ type }) => type === 'send') ? 'It sends messages.' : 'It sends nothing.',
    ],
    isMistake: countsOneMore,
    play(solo, { term }) {
      solo.follow({ from: solo.peers[0], term: term - 1, log: [] });
      solo.lead();
      solo.hearVote(solo.peers[1], solo.state.currentTerm);
    },
  },
];
