/** The edits that make the Rafts of lab 2T. They apply to the output of `kit solution 2B`, and not to the reference. */
import type { Edit } from '../sandbox/compile/bundle.ts';
import { change } from './mutant.ts';

const VOTE_IS_FREE = 'state.votedFor === null || state.votedFor === m.from';
const LOG_IS_UP_TO_DATE =
  'last.term === lastTerm(log) ? last.index >= lastIndex(log) : last.term > lastTerm(log)';
const MERGED_LOG = '...entriesBefore(follower, first + known), ...m.entries.slice(known)';

/** Behaviour that the paper leaves open, and that hasty tests mistake for a bug. */
export const CORRECT_SUBJECTS: Readonly<
  Record<string, { readonly story: string; readonly edits: readonly Edit[] }>
> = {
  plain: { story: 'The model solution of lab 2B.', edits: [] },
  'wide-timers': {
    story: 'Election timeouts are 250 to 1000 ms, and heartbeats come every 100 ms.',
    edits: [
      change.timing('electionTimeoutMinMs = 150;', 'electionTimeoutMinMs = 250;'),
      change.timing('electionTimeoutMaxMs = 300;', 'electionTimeoutMaxMs = 1_000;'),
      change.timing('heartbeatIntervalMs = 50;', 'heartbeatIntervalMs = 100;'),
    ],
  },
  'silent-refusals': {
    story:
      'A server does not respond to a request from an older term, or to one whose vote it denies.',
    edits: [
      change.election('{ state, effects: [reply] }', '{ state, effects: [] }'),
      change.replication('effects: [send(rejection(state, m, env))]', 'effects: []'),
    ],
  },
  'asks-again': {
    story:
      'A candidate that gets a vote, and needs more, asks the servers that have not voted for it again.',
    edits: [
      change.election(
        '  return countVotes({ ...state, votesGranted: [...state.votesGranted, m.from] }, env);',
        `const counted = countVotes({ ...state, votesGranted: [...state.votesGranted, m.from] }, env);
        if (counted.state.role === 'leader') return counted;
        const isOpen = ({ message }) => message && !counted.state.votesGranted.includes(message.to);
        return { ...counted, effects: askForVotes(state, env).filter(isOpen) };`,
      ),
    ],
  },
  'announces-commits': {
    story:
      'A leader tells all followers of a new commitIndex at once, and not with the next heartbeat.',
    edits: [
      change.replication(
        '[...effects, ...nextBatch]',
        '[...effects, ...(effects.length > 0 ? sendToAll(state, env) : nextBatch)]',
      ),
    ],
  },
  'backs-up-in-halves': {
    story:
      'After a rejection, a leader halves nextIndex. It then sends entries that the follower already has.',
    edits: [
      change.replication(
        'const lower = next - 1;',
        'const lower = Math.min(next - 1, Math.max(match + 1, Math.floor(next / 2)));',
      ),
    ],
  },
  'noop-at-start': {
    story:
      'A leader starts its term with a no-op entry (§8), so the first command has a higher index.',
    edits: [
      change.election(
        "    role: 'leader',",
        "role: 'leader', log: [...candidate.log, { term: candidate.currentTerm, payload: { kind: 'noop' } }],",
      ),
    ],
  },
  'only-with-heartbeats': {
    story:
      'A leader sends commands with the next heartbeat. This takes more time but fewer messages.',
    edits: [change.replication('...effects, ...sendToAll(state, env)]', '...effects]')],
  },
  'one-entry-a-message': {
    story: 'A message has at most one entry. The same log takes more messages.',
    edits: [change.replication('batchSize = 100;', 'batchSize = 1;')],
  },
  'everything-twice': {
    story: 'A server sends every message twice. The network may do the same.',
    edits: [
      change.raft(
        '  changeServers,\n};',
        `changeServers };
        for (const [name, handler] of Object.entries(raft)) {
          raft[name] = (...input) => {
            const { state, effects } = handler(...input);
            return { state, effects: effects.flatMap((one) => (one.type === 'send' ? [one, one] : [one])) };
          };
        }`,
      ),
    ],
  },
};

/**
 * The bugs of some mutants of labs 2A and 2B, by the ids of these mutants. Some show up in a simple election; others
 * need a schedule such as Figure 8.
 */
export const WRONG_SUBJECTS: Readonly<Record<string, readonly Edit[]>> = {
  'votes-for-everybody': [change.election(VOTE_IS_FREE, 'true')],
  'counts-a-vote-twice': [
    change.election('m.voteGranted && !state.votesGranted.includes(m.from)', 'm.voteGranted'),
    change.quorum('servers.filter((server) => supporters.includes(server))', 'supporters'),
  ],
  'counts-votes-of-older-terms': [change.election(' && m.term === state.currentTerm', '')],
  'half-is-a-majority': [change.quorum('> servers.length / 2', '>= servers.length / 2')],
  'same-candidate-is-refused': [change.election(VOTE_IS_FREE, 'state.votedFor === null')],
  'obeys-an-older-leader': [change.replication('m.term < state.currentTerm', 'false')],
  'terms-as-text': [
    change.term('m.term <= state.currentTerm', 'String(m.term) <= String(state.currentTerm)'),
  ],
  'refused-vote-restarts-the-timer': [
    change.election(
      '{ state, effects: [reply] }',
      "{ state, effects: state.role === 'leader' ? [reply] : [armElectionTimer(env), reply] }",
    ),
  ],
  'one-heartbeat-only': [
    change.replication('[...sendToAll(state, env), armHeartbeatTimer()]', 'sendToAll(state, env)'),
  ],
  'every-append-cuts-the-log': [
    change.replication(
      'log: merged(follower, m)',
      'log: [...entriesBefore(follower, m.prevLogIndex + 1), ...m.entries]',
    ),
  ],
  'stale-tail-stays': [
    change.replication(
      MERGED_LOG,
      `${MERGED_LOG}, ...follower.log.slice(m.prevLogIndex + m.entries.length)`,
    ),
  ],
  'term-before-is-not-compared': [
    change.replication(
      '!matches(follower, { index: m.prevLogIndex, term: m.prevLogTerm })',
      'm.prevLogIndex > lastIndex(follower)',
    ),
  ],
  'longest-log-wins': [change.log(LOG_IS_UP_TO_DATE, 'last.index >= lastIndex(log)')],
  'any-log-wins': [change.log(LOG_IS_UP_TO_DATE, 'true')],
  'commits-older-terms-by-counting': [
    change.commit('termAt(state, index) !== state.currentTerm', 'false'),
  ],
  'commits-one-short-of-a-majority': [
    change.quorum(
      'Math.floor(reached.length / 2)',
      'Math.max(0, Math.floor(reached.length / 2) - 1)',
    ),
  ],
  'match-index-outlives-the-term': [
    change.election('forAllPeers(0)', '{ ...forAllPeers(0), ...candidate.matchIndex }'),
  ],
  'sorts-indexes-as-text': [change.quorum('toSorted((a, b) => b - a)', 'toSorted().reverse()')],
  'commits-what-it-is-told': [
    change.replication('Math.min(m.leaderCommit, matchIndex)', 'm.leaderCommit'),
  ],
  'one-lost-request-is-the-last': [
    change.election('matchIndex: forAllPeers(0),', 'matchIndex: forAllPeers(0), sent: {},'),
    change.replication(
      'entries: entriesFrom(leader, next, batchSize),',
      `entries: (leader.sent[follower] ?? 0) > leader.matchIndex[follower]
        ? []
        : entriesFrom(leader, next, batchSize),`,
    ),
    change.replication(
      '  return { state, effects: [answer,',
      `const sent = peers(state, env).map((peer) => {
        const earlier = state.sent[peer] ?? 0;
        return [peer, earlier > state.matchIndex[peer] ? earlier : lastIndex(state)];
      });
      return { state: { ...state, sent: Object.fromEntries(sent) }, effects: [answer,`,
    ),
    change.replication(
      '    ...before,\n    matchIndex:',
      '...before, sent: { ...before.sent, [m.from]: 0 }, matchIndex:',
    ),
  ],
};
