/** Variants of lab 2H: other ways to wait for a slow disk. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { editsOf, variantsOf } from '../mutant.ts';

export const writes = editsOf('disk/writes.ts');

/** The number of the write that a new message waits for. */
export const WAITS = 'mustWait(message) ? needed : 0';

/** New messages leave at once if a condition holds. */
export function leavesAtOnce(condition: string): Edit {
  return writes(WAITS, `(${condition}) ? 0 : ${WAITS}`);
}

/** A server begins a write as long as fewer than this number are in flight. */
export function inFlight(most: number): readonly Edit[] {
  return [
    writes('s.stored === s.begun;', `s.begun - s.stored < ${most};`),
    writes(
      'begunIndex },',
      'ends: [...(s.ends ?? []).filter(([n]) => n > s.stored), [s.begun + 1, begunIndex]] },',
    ),
    writes('stored: before.begun,', 'stored: m.body.write,'),
    writes('before.begunIndex', 'before.ends.find(([n]) => n === m.body.write)[1]'),
    writes('s.next !== null)', 's.next !== null || s.stored < s.begun)'),
  ];
}

/** While a write is in flight and a condition holds, messages wait in a queue. The next notice handles them all. */
export function queuesIf(condition: string): readonly Edit[] {
  return [
    writes(
      '      settle(s, handler(s, input, env));',
      `      s.stored < s.begun && 'from' in Object(input) && (s.queue?.length > 0 || ${condition})
        ? { state: { ...s, queue: [...(s.queue ?? []), input] }, effects: [] }
        : settle(s, handler(s, input, env));`,
    ),
    writes(
      '(isStored(m) ? handleStored(core, s, m, env) :',
      '(isStored(m) ? catchUp(core, handleStored(core, s, m, env), env) :',
    ),
    writes(
      'function isStored(',
      `function catchUp(core, { state, effects }, env) {
        let all = { state: { ...state, queue: [] }, effects: [] };
        for (const m of state.queue ?? []) {
          const step = core['handle' + m.type](all.state, m, env);
          all = { state: step.state, effects: [...all.effects, ...step.effects] };
        }
        const last = settle(state, all);
        return { state: last.state, effects: [...effects, ...last.effects] };
      }
      function isStored(`,
    ),
  ];
}

/** A follower learns of a commit only up to an index. */
export function commitsUpTo(index: string): Edit {
  return writes(
    'layered(core.handleAppendEntriesRequest)',
    `layered((s, m, env) => {
      const leaderCommit = Math.min(m.leaderCommit, ${index});
      const told = { ...s, told: { term: m.term, index: m.leaderCommit } };
      return core.handleAppendEntriesRequest(told, { ...m, leaderCommit }, env);
    })`,
  );
}

/** A candidate counts its own vote when it is stored, and sends its requests at once if a condition holds. */
export function asksEarlyIf(condition: string): readonly Edit[] {
  return [
    leavesAtOnce(`message.type === 'RequestVoteRequest' && ${condition}`),
    writes(
      'if (!hasWon) return step;',
      `if (role === 'candidate' && currentTerm > s.currentTerm)
          return { ...step, state: { ...step.state, votesGranted: [] } };
        if (!hasWon) return step;`,
    ),
    writes('s.votesGranted.length === 0', '!s.votesGranted.includes(env.id)'),
    writes(
      'layered(core.handleRequestVoteResponse)',
      `layered((s, m, env) =>
          s.role === 'candidate' && m.term === s.currentTerm && m.voteGranted && !s.votesGranted.includes(env.id)
            ? { state: { ...s, votesGranted: [...new Set([...s.votesGranted, m.from])] }, effects: [] }
            : core.handleRequestVoteResponse(s, m, env))`,
    ),
  ];
}

export const diskVariants = variantsOf({
  'on-slow-disk': {
    story: `The reference with chapter 15. It sends held messages even if their term is over, and applies entries before
      its own write is done.`,
    hasSlowDisk: true,
    edits: [],
  },
  'holds-only-promises': {
    story:
      'Refusals leave at once, even in a term that is not stored. A new term drops all held messages.',
    hasSlowDisk: true,
    edits: [
      leavesAtOnce('message.success === false || message.voteGranted === false'),
      writes('[...s.held,', '[...s.held.filter(({ message }) => message.term === s.currentTerm),'),
    ],
  },
  'three-writes-in-flight': {
    story: 'Up to three writes are in flight, and a notice can cover several of them.',
    hasSlowDisk: true,
    edits: inFlight(3),
  },
  'queues-while-it-writes': {
    story: `A follower or candidate reads no message while it writes. It handles the whole queue in the step of the
      notice, which can pass through several terms.`,
    hasSlowDisk: true,
    edits: queuesIf("s.role !== 'leader'"),
  },
  'applies-after-its-write': {
    story: 'A follower applies only entries that it has stored.',
    hasSlowDisk: true,
    edits: commitsUpTo('s.stored === s.begun ? lastIndex(s) : s.commitIndex'),
  },
  'asks-for-votes-early': {
    story: `As in etcd, a candidate sends its requests while it writes, and counts its own vote last. It does so only if
      its log is stored: after a crash, votes for a longer log would otherwise elect a shorter one.`,
    hasSlowDisk: true,
    edits: asksEarlyIf('s.next !== null && s.stored === s.begun'),
  },
  'alone-leads-and-rejects': {
    story: `A server that is alone leads at once. Until its vote is stored, it rejects all proposals, and holds its requests
      to a server that it has just removed.`,
    hasSlowDisk: true,
    edits: [
      writes(
        'awaitOwnVote(s, core.electionTimeout(s, env))',
        `core.electionTimeout(s.role === 'leader' ? s
          : { ...s, ownMatchIndex: 0, begunIndex: 0, voteIn: s.begun + 1 }, env)`,
      ),
      writes('? needed : 0', '? needed : (s.voteIn ?? 0)'),
      ...['clientRequest', 'changeServers'].map((name) =>
        writes(
          `layered(core.${name})`,
          `layered((s, input, env) => s.stored < s.voteIn
            ? { state: s, effects: [{ type: 'rejected', leaderId: null }] }
            : core.${name}(s, input, env))`,
        ),
      ),
    ],
  },
});
