/** Wrong services of lab 3B: replies and sessions across a change of leader, and the search for the leader. */
import { mutantsOf } from '../mutant.ts';
import { inService, LINES, serverImports } from '../service-edits.ts';

const GUIDE = "Students' Guide to Raft";
const keepsOutcome = 'replicated = outcome.replicated;';
const applies =
  'const applied = applyBatch({ ...s, lastApplied: index, appliedTerm: entry.term }, entry, env);';

/** A leader notes the request that it has proposed at each index, and `applyBatch` knows it as `waiter`. */
const waitsByIndex = [
  inService.server(
    LINES.ignoresAccepted,
    'if (result.accepted) return { state: { ...s, at: { ...s.at, [result.index]: command[0] } }, effects: [] };',
  ),
  inService.batches(
    'let { replicated } = s;',
    `let { replicated } = s;
    const { [s.lastApplied]: waiter, ...at } = s.at ?? {};
    s = { ...s, at };`,
  ),
];

export const mutants3B = mutantsOf('3B', {
  'checks-only-on-arrival': {
    story: `The service detects a duplicate when it arrives, but not in apply. A retry that arrives before the first copy
      is applied is executed too.`,
    source: GUIDE,
    edits: [
      serverImports,
      inService.sessions(LINES.dropsOlder, ''),
      inService.sessions(LINES.repeatsEqual, 'if (false) {'),
      inService.server(
        LINES.takesRequest,
        `const { number, output } = lookup(s.replicated.sessions, request.client) ?? { number: 0 };
        if (request.number <= number) return { state: s, effects: [sendPacket(request.client, { type: 'done', number, output }, env)] };
        ${LINES.takesRequest}`,
      ),
    ],
  },
  'records-the-session-on-arrival': {
    story: `A leader records a request as seen when it arrives, and never proposes it again. If the entry is lost and
      the same server leads again, the retry counts as done.`,
    source: '§8',
    edits: [
      serverImports,
      inService.server(
        LINES.takesRequest,
        `const { client, number } = request;
        const seen = lookup(s.seen ?? [], client);
        if (seen !== undefined && number <= seen.number) {
          const session = lookup(s.replicated.sessions, client);
          const isOnItsWay = seen.term === env.raft.currentTerm && session?.number !== number;
          if (isOnItsWay || number < seen.number) return { state: s, effects: [] };
          const output = session?.number === number ? session.output : null;
          return { state: s, effects: [sendPacket(client, { type: 'done', number, output }, env)] };
        }
        s = { ...s, seen: withKey(s.seen ?? [], client, { number, term: env.raft.currentTerm }) };
        ${LINES.takesRequest}`,
      ),
    ],
  },
  'replies-when-accepted': {
    story: `A leader confirms a put as soon as Raft has accepted the entry. If the next leader replaces the entry, the
      confirmed value is gone.`,
    source: 'Figure 2, "respond after entry applied"',
    edits: inService.server(
      LINES.ignoresAccepted,
      `if (result.accepted) {
        const puts = command.filter(({ operation }) => operation.type === 'put');
        return { state: s, effects: puts.map(({ client, number }) => sendPacket(client, { type: 'done', number, output: null }, env)) };
      }`,
    ),
  },
  'replies-to-the-index': {
    story: `A server replies to the client that waits at an index, whichever request is committed there. After a change
      of leader, the client gets another request's output.`,
    source: `${GUIDE}; compare RedisRaft 26`,
    edits: [
      ...waitsByIndex,
      inService.batches(
        LINES.repliesIfOwn,
        'if (waiter !== undefined && outcome.reply !== null) {',
      ),
      inService.batches(
        'sendPacket(request.client, outcome.reply, env)',
        'sendPacket(waiter.client, { ...outcome.reply, number: waiter.number }, env)',
      ),
    ],
  },
  'reused-index-means-failure': {
    story: `A server that finds another request at an index tells the waiting client that its request has failed. The
      client sends it with a new number, although a retry may have been executed at another index.`,
    source: GUIDE,
    edits: [
      ...waitsByIndex,
      inService.batches(
        keepsOutcome,
        `${keepsOutcome}
        if (waiter !== undefined && (waiter.client !== request.client || waiter.number !== request.number)) {
          effects.push(sendPacket(waiter.client, { type: 'failed', number: waiter.number }, env));
        }`,
      ),
      inService.client(
        "case 'notLeader':",
        `case 'failed':
          return attempt({ ...s, number: s.number + 1 }, env);
        case 'notLeader':`,
      ),
    ],
  },
  'only-the-leader-keeps-sessions': {
    story: `Followers update the store, but not the sessions. The next leader executes a retry again.`,
    source: 'compare RedisRaft 14',
    edits: inService.batches(
      keepsOutcome,
      "replicated = env.raft.role === 'leader' ? outcome.replicated : { ...outcome.replicated, sessions: replicated.sessions };",
    ),
  },
  'only-the-leader-writes': {
    story: `Followers count the entries, but do not execute them. The next leader has an empty store.`,
    source: 'compare RedisRaft 14',
    edits: inService.batches(keepsOutcome, `if (env.raft.role === 'leader') ${keepsOutcome}`),
  },
  'new-term-clears-the-sessions': {
    story: `Every server clears its sessions at the first entry of a term. The servers agree, but a retry after a change
      of leader is executed again.`,
    source: 'dissertation §6.3',
    edits: inService.server(
      applies,
      `if (entry.term !== s.appliedTerm) s = { ...s, replicated: { ...s.replicated, sessions: [] } };
      ${applies}`,
    ),
  },
  'not-the-leader-means-not-executed': {
    story: `The client gives a request a new number after "not the leader". An earlier copy may have been executed.`,
    source: 'compare RedisRaft 23',
    edits: inService.client(
      '{ ...s, leaderId: reply.leaderId }',
      '{ ...s, leaderId: reply.leaderId, number: s.number + 1 }',
    ),
  },
  'stays-with-one-leader': {
    story: `The client changes the server only after "not the leader". It retries a partitioned leader forever.`,
    source: '§8; dissertation §6.2',
    edits: inService.client(
      '{ ...s, leaderId: null, guesses }',
      '{ ...s, leaderId: server, guesses }',
    ),
  },
  'follows-hints-without-a-pause': {
    story: `The client asks the next server as soon as one says "not the leader". It floods a cluster without a leader.`,
    source: 'dissertation §6.2',
    edits: inService.client(
      LINES.pauses,
      'return attempt({ ...s, leaderId: reply.leaderId }, env);',
    ),
  },
  'first-call-has-no-pause': {
    story: `The pause of a client is 0 during its first call. A new client floods a cluster without a leader.`,
    source: 'dissertation §6.2',
    edits: inService.client('armTimer(PAUSE_MS)', 'armTimer(s.number === 1 ? 1 : PAUSE_MS)'),
  },
  'fails-on-a-no-op': {
    story: `The service expects a command in every entry, and throws an error at a no-op.`,
    source: '§8',
    crashes: true,
    edits: inService.batches("if (payload.kind !== 'command')", 'if (false)'),
  },
  'no-op-is-not-counted': {
    story: `The service skips a no-op without raising lastApplied.`,
    source: '§8',
    edits: inService.server(
      applies,
      `if (entry.payload.kind !== 'command') return { state: s, effects: [] };
      ${applies}`,
    ),
  },
  'waits-for-a-lost-entry': {
    story: `A leader proposes the next entry when its previous one is applied, and keeps waiting after a change of term.
      The entry is replaced, the server is elected again, and no call returns while it leads.`,
    source: 'dissertation §10.2.2',
    edits: [
      inService.batches('if (!isWanted)', 'if (s.isProposing || !isWanted)'),
      inService.batches('s.isProposing && !isOwn', 's.isProposing && term !== s.proposedIn'),
      inService.batches(
        'isProposing: true,',
        'isProposing: true, proposedIn: env.raft.currentTerm,',
      ),
      inService.server(
        'return dropWork(s, env);',
        `const { state, effects } = dropWork(s, env);
        return { state: { ...state, isProposing: s.isProposing }, effects };`,
      ),
    ],
  },
  'hints-lead-in-a-circle': {
    story: `After a timeout, the client asks the server after the last one. An old leader and the next server are cut
      off from the other three. That server names the old leader, and the client never reaches the majority.`,
    source: 'dissertation §6.2',
    edits: inService.client(
      's.leaderId === null ? s.guesses + 1 : s.guesses',
      'env.servers.indexOf(server) + 1',
    ),
  },
  'waiter-is-known-by-its-number': {
    story: `A server checks that the request at an index has the number that it waits for, but not the client. The next
      leader commits another client's request with the same number there, and a lost write is confirmed.`,
    source: GUIDE,
    edits: [
      ...waitsByIndex,
      inService.batches(
        LINES.repliesIfOwn,
        'if (waiter?.number === request.number && outcome.reply !== null) {',
      ),
      inService.batches('sendPacket(request.client,', 'sendPacket(waiter.client,'),
    ],
  },
  'failing-cas-skips-the-log': {
    story: `A leader refuses a new cas at once if its own store has another value. A replaced leader refuses a cas that
      expects the newest value, and no order of the operations explains that.`,
    source: '§8',
    edits: [
      serverImports,
      inService.server(
        LINES.takesRequest,
        `const { client, number, operation } = request;
        const isNew = number > (lookup(s.replicated.sessions, client)?.number ?? 0);
        if (isNew && operation.type === 'cas' && (lookup(s.replicated.store, operation.key) ?? null) !== operation.expected) {
          return { state: s, effects: [sendPacket(client, { type: 'done', number, output: false }, env)] };
        }
        ${LINES.takesRequest}`,
      ),
    ],
  },
  'only-a-follower-drops-its-notes': {
    story: `A leader ignores the retry of a request that it has proposed. statusChanged drops these notes only if the
      server does not lead. If that call lags until the server leads again, a lost request is ignored for ever.`,
    source: 'the contract, `Service`',
    edits: [
      inService.server(
        LINES.takesRequest,
        `if (s.noted?.[request.client] === request.number && lookup(s.replicated.sessions, request.client)?.number !== request.number)
          return { state: s, effects: [] };
        s = { ...s, noted: { ...s.noted, [request.client]: request.number } };
        ${LINES.takesRequest}`,
      ),
      inService.server(
        'return dropWork(s, env);',
        "return dropWork(env.raft.role === 'leader' ? s : { ...s, noted: {} }, env);",
      ),
      serverImports,
    ],
  },
  'lost-entries-keep-their-places': {
    story: `A leader has at most 16 open proposals, and counts down only when it applies an entry of its current term. Each
      lost entry takes a place for ever, until the server proposes nothing.`,
    source: 'dissertation §10.2.2',
    edits: [
      inService.server(
        LINES.takesRequest,
        `if (s.open >= 16) return { state: s, effects: [] };
        s = { ...s, open: (s.open ?? 0) + 1 };
        ${LINES.takesRequest}`,
      ),
      inService.batches(
        '{ ...s, replicated,',
        '{ ...s, open: (s.open ?? 0) - (isOwn ? 1 : 0), replicated,',
      ),
    ],
  },
  'only-the-last-server-counts': {
    story: `The client asks the next server after 40 ms, and ignores all servers but the one that it has asked last. If a
      round trip takes longer, no call returns.`,
    source: 'the handout of lab 3A, "Progress"',
    edits: [
      inService.client('RETRY_MS = 200', 'RETRY_MS = 40'),
      inService.client('leaderId: null, guesses }', 'leaderId: null, guesses, asked: server }'),
      inService.client(
        'reply.number === s.number',
        'reply.number === s.number && packet.from === s.asked',
      ),
    ],
  },
});
