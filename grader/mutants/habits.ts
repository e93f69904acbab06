/**
 * All habits: harmless mistakes that the labs must neither call unsafe nor charge much.
 *
 * Most come from published solutions of MIT's lab. A model has read them, and has labelled their decisions.
 */
import { change, type Habit, habitsOf, importing } from './mutant.ts';
import { inService } from './service-edits.ts';

const FOLLOWS = "  return follows ? s : { ...s, role: 'follower', leaderId };";

const elections = habitsOf('2A', {
  'old-term-in-reply': {
    story: `A follower reads its term for the reply before the request updates it. The leader has left that term, and
      drops the reply.`,
    edits: change.replication('send(response),', 'send({ ...response, term: state.currentTerm }),'),
  },
  'vote-for-the-leader': {
    story:
      'A server that hears a leader sets votedFor to it. The term has its winner, so no other vote matters.',
    edits: [
      change.replication(
        FOLLOWS,
        "  return { ...s, role: 'follower', leaderId, votedFor: leaderId };",
      ),
      change.election(
        'thisTerm && voteFree && logOk;',
        'thisTerm && (s.votedFor === m.from || (voteFree && logOk));',
      ),
    ],
  },
  'loser-drops-own-vote': {
    story:
      'A candidate that hears the winner clears its vote. Only the candidate itself has counted that vote.',
    edits: change.replication(
      FOLLOWS,
      `  const votedFor = s.role === 'candidate' ? null : s.votedFor;
  return follows ? s : { ...s, role: 'follower', leaderId, votedFor };`,
    ),
  },
  'votes-for-a-better-rival': {
    story:
      'A candidate gives up for a rival with a longer log, and votes for it before the term has a leader.',
    edits: change.election(
      'm: RequestVoteRequest,\n  env: Environment,\n): Step {\n  const s = updateTerm(state, m);',
      `m: RequestVoteRequest,
  env: Environment,
): Step {
  let s = updateTerm(state, m);
  const isBetter = m.lastLogTerm >= lastTerm(s) && (m.lastLogIndex > lastIndex(s) || (m.lastLogIndex === lastIndex(s) && m.from < env.id));
  if (s.role === 'candidate' && m.term === s.currentTerm && isBetter) s = { ...s, role: 'follower', votedFor: null };`,
    ),
  },
  'role-before-term': {
    story:
      'A server that is no candidate drops a reply to a vote request before it looks at the term.',
    edits: change.election(
      'm: RequestVoteResponse,\n  env: Environment,\n): Step {',
      `m: RequestVoteResponse,
  env: Environment,
): Step {
  if (state.role !== 'candidate') return { state, effects: [] };`,
    ),
  },
  'no-second-grant': {
    story: 'A server denies the repeated request of the candidate that it has voted for.',
    edits: change.election('s.votedFor === null || s.votedFor === m.from;', 's.votedFor === null;'),
  },
  'no-cluster-of-one': {
    story:
      'A candidate counts its votes only when a reply arrives, so a server that is alone never leads.',
    edits: change.election('hasQuorum(candidate.votesGranted, state, env);', 'false;'),
  },
  'success-for-an-old-leader': {
    story: 'The reply to a deposed leader says success, but has the newer term and matchIndex 0.',
    edits: change.replication(
      'effects: [send(refusal(s, m, env))] };',
      'effects: [send({ ...refusal(s, m, env), success: true })] };',
    ),
  },
  'one-heartbeat-too-many': {
    story: 'A deposed leader sends one more round of the requests that it made while it led.',
    edits: [
      change.term(
        "role: 'follower', leaderId: null };",
        "role: 'follower', leaderId: null, led: s.role === 'leader' ? { ...s, led: null } : null };",
      ),
      change.election(
        'export function electionTimeout(state: ServerState, env: Environment): Step {',
        `export function electionTimeout(state: ServerState, env: Environment): Step {
  const step = start({ ...state, led: null }, env);
  return { ...step, effects: [...step.effects, ...(state.led ? replicateToAll(state.led, env) : [])] };
}
function start(state: ServerState, env: Environment): Step {`,
      ),
    ],
  },
});

const replication = habitsOf('2B', {
  'old-term-in-refusal': {
    story: 'A follower replies with its old term only if the consistency check fails.',
    edits: change.replication(
      'send(response),',
      'send(logOk ? response : { ...response, term: state.currentTerm }),',
    ),
  },
  'figure-2-literally': {
    story:
      'A follower takes rule 5 of Figure 2 word for word, so a request that ends early lowers its commitIndex.',
    lacks: 'membership',
    edits: [
      change.replication(
        'Math.max(s.commitIndex, Math.min(m.leaderCommit, lastNewEntry));',
        'm.leaderCommit > s.commitIndex ? Math.min(m.leaderCommit, lastNewEntry) : s.commitIndex;',
      ),
      change.commit(
        'lastApplied: commitIndex }',
        'lastApplied: Math.max(s.lastApplied, commitIndex) }',
      ),
      change.snapshot('> follower.commitIndex;', '> follower.lastApplied;'),
    ],
  },
  'does-not-apply-no-ops': {
    story:
      'A leader appends a no-op after the first command of its term, and no server emits `apply` for a no-op.',
    lacks: 'membership',
    edits: [
      change.replication(
        'log: replaceFrom(s, index, [entry]) };',
        "log: replaceFrom(s, index, termAt(s, index - 1) === s.currentTerm ? [entry] : [entry, { ...entry, payload: { kind: 'noop' } }]) };",
      ),
      change.commit(
        'effects.push(apply(index, entry));',
        "if (entry.payload.kind !== 'noop') effects.push(apply(index, entry));",
      ),
    ],
  },
});

const persistence = habitsOf('2C', {
  'persists-only-vote-and-log': {
    story: `A server persists only when it votes or its log changes. In a term that its disk lacks, it acknowledges only
      stored entries of older terms, and no leader commits those by counting (\`Relapse\` in Core.tla).`,
    edits: change.term(
      'return sameTerm && sameVote',
      'return (sameTerm || after.votedFor === null) && sameVote',
    ),
  },
});

const snapshots = habitsOf('2D', {
  'trusts-the-service': {
    story:
      'A server does not check that it has applied the index of a snapshot. Only a service that lies shows that.',
    edits: change.snapshot('index <= s.lastApplied;', 'true;'),
  },
  'snapshot-without-servers': {
    story:
      'A Raft without membership changes leaves the servers of its snapshots empty, and never reads them.',
    lacks: 'membership',
    edits: [
      change.snapshot(
        'lastIncludedTerm, servers, data };',
        'lastIncludedTerm, servers: [], data };',
      ),
      change.configuration('return s.snapshot?.servers ?? env.servers;', 'return env.servers;'),
    ],
  },
  'needless-snapshot': {
    story:
      'A leader also sends its snapshot to a follower that has just its last entry, and the next entries after the reply.',
    edits: [
      change.replication(
        '<= baseIndex(s);\n  if (snapshot',
        '<= baseIndex(s) + (s.hasReplied ? 0 : 1);\n  if (snapshot',
      ),
      importing('snapshot', 'replicateToAll', 'replication'),
      change.snapshot(
        'if (counts) return advance(s, m, env);',
        `if (counts) {
    const step = advance(s, m, env);
    if (step.state.role !== 'leader' || m.matchIndex !== baseIndex(s)) return step;
    const requests = replicateToAll({ ...step.state, hasReplied: true }, env);
    return { ...step, effects: [...step.effects, ...requests.filter(({ message }) => message.to === m.from && message.entries)] };
  }`,
      ),
    ],
  },
  'restores-one-step-later': {
    story: 'A follower emits `restore` when the next request arrives, but before any `apply`.',
    edits: [
      change.snapshot('    state: next,\n', '    state: isNew ? { ...next, owes: true } : next,\n'),
      change.snapshot('      ...(isNew ? [restore(m.snapshot)] : []),\n', ''),
      change.raft(
        'handleRequestVoteResponse,\n  handleAppendEntriesRequest,',
        'handleRequestVoteResponse,\n  handleAppendEntriesRequest: restoring(handleAppendEntriesRequest),',
      ),
      change.raft(
        'restart,\n  electionTimeout,',
        'restart,\n  electionTimeout: restoring(electionTimeout),',
      ),
      change.raft(
        'export const raft: Raft = {',
        `const restoring = (handler) => (s, ...rest) => {
  const step = handler({ ...s, owes: false }, ...rest);
  return s.owes ? { ...step, effects: [{ type: 'restore', snapshot: s.snapshot }, ...step.effects] } : step;
};
export const raft: Raft = {`,
      ),
    ],
  },
});

const services = habitsOf('3A', {
  'returns-for-each-reply': {
    story:
      'A client returns the same output again when a copy of the reply arrives before its next call.',
    edits: inService.client(
      'if (!isAwaited) return { state: s, effects: [] };',
      `const isCopy = s.operation === null && s.hasReturned && reply.number === s.number && reply.type === 'done' && reply.output === s.output;
  if (!isAwaited) return { state: s, effects: isCopy ? [returnOutput(reply.output)] : [] };
  s = { ...s, output: reply.output ?? null, hasReturned: reply.type === 'done' };`,
    ),
  },
});

/** In the order of their labs. */
export const habits: readonly Habit[] = [
  ...elections,
  ...replication,
  ...persistence,
  ...snapshots,
  ...services,
];
