/** Wrong services of lab 3C: snapshots, and the eviction of sessions. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { editsOf, mutantsOf } from '../mutant.ts';
import { inService, LINES, serverImports } from '../service-edits.ts';

const saves = 'saveSnapshot(index, state.replicated)';
const receives = 'const body = packet.body as ToServer;';
const changesStatus = 'ServerStep {\n  return dropWork(s, env);';
const applies = 'const { state } = applied;';

/** A leader notes each accepted proposal in `waiters`. After an apply, it keeps those for which the condition holds. */
const keepsWaiters = (condition: string): readonly Edit[] => [
  inService.server(
    LINES.ignoresAccepted,
    `if (result.accepted) {
      return { state: { ...s, waiters: [...(s.waiters ?? []), { index: result.index, term: result.term }] }, effects: [] };
    }`,
  ),
  inService.server(
    applies,
    `const state = { ...applied.state, waiters: (s.waiters ?? []).filter((waiter) => ${condition}) };`,
  ),
];

export const mutants3C = mutantsOf('3C', {
  'snapshot-without-sessions': {
    story: `A snapshot has only the store. A server that restores it does not know its clients.`,
    source: 'dissertation §6.3',
    edits: inService.server(saves, 'saveSnapshot(index, { ...state.replicated, sessions: [] })'),
  },
  'snapshot-without-outputs': {
    story: `A snapshot has the number of each session, but not its output. After a restore, a retry gets null.`,
    source: 'dissertation §6.3',
    edits: [
      serverImports,
      inService.server(
        saves,
        `saveSnapshot(index, { ...state.replicated, sessions: pairsOf(state.replicated.sessions).reduce(
          (all, [client, session]) => withKey(all, client, { ...session, output: null }), []) })`,
      ),
    ],
  },
  'snapshot-lacks-its-last-entry': {
    story: `A snapshot has the state before the entry at its index. A restore loses that entry.`,
    source: '§7',
    edits: inService.server(saves, 'saveSnapshot(index, s.replicated)'),
  },
  'snapshot-has-one-entry-more': {
    story: `The index of a snapshot is one less than that of its data. After a restore, the server is ahead of its log.`,
    source: '§7',
    edits: inService.server(saves, 'saveSnapshot(Math.max(index - 1, 1), state.replicated)'),
  },
  'restore-merges': {
    story: `A restore adds the keys of the snapshot to the store. Keys that were deleted in the meantime return.`,
    source: 'Figure 13, receiver 8',
    edits: [
      serverImports,
      inService.server(
        'replicated: data as Replicated',
        `replicated: { ...data, store: pairsOf(data.store).reduce(
          (all, [key, value]) => withKey(all, key, value), s.replicated.store) }`,
      ),
    ],
  },
  'evicts-by-a-timer': {
    story: `Each server has a timer, and evicts the sessions that were not used since it fired last. The servers disagree
      on which writes to refuse.`,
    source: 'dissertation §6.3',
    edits: [
      serverImports,
      inService.server(
        '...noWork }, effects: [] };',
        `...noWork }, effects: [{ type: 'setTimer', ms: 500 }] };
        }
        export function expire(s) {
          const idle = pairsOf(s.replicated.sessions).filter(([, { usedAt }]) => usedAt <= (s.sweptAt ?? 0));
          const sessions = idle.reduce((all, [client]) => withoutKey(all, client), s.replicated.sessions);
          const state = { ...s, replicated: { ...s.replicated, sessions }, sweptAt: s.replicated.clock };
          return { state, effects: [{ type: 'setTimer', ms: 500 }] };`,
      ),
      inService.kv('  apply,\n', '  apply,\n  expire,\n'),
      inService.kv('restore, statusChanged };', 'restore, statusChanged, timeout: expire };'),
    ],
  },
  'evicts-by-arrival': {
    story: `A server evicts the client from which it has not heard for the longest time. Each server hears other packets,
      so they evict different sessions.`,
    source: 'dissertation §6.3',
    edits: [
      inService.server(
        receives,
        `${receives}
        s = { ...s, heard: [...(s.heard ?? []).filter((one) => one !== packet.from), packet.from].slice(-50) };`,
      ),
      inService.batches('env.limits.sessions)', 'env.limits.sessions, s.heard ?? [])'),
      inService.sessions('request: Request, sessionsMax: number)', 'request, sessionsMax, heard)'),
      inService.sessions(
        'register(r, request, sessionsMax)',
        'register(r, request, sessionsMax, heard)',
      ),
      inService.sessions('Register, sessionsMax: number)', 'Register, sessionsMax, heard)'),
      inService.sessions('evictOldest(r.sessions)', 'evictOldest(r.sessions, heard)'),
      inService.sessions('(sessions: JsonMap<Session>)', '(sessions, heard)'),
      inService.sessions(
        'pair[1].usedAt < oldest[1].usedAt',
        'heard.indexOf(pair[0]) < heard.indexOf(oldest[0])',
      ),
    ],
  },
  'evicted-client-is-new': {
    story: `The service opens a session for a write whose session is unknown. It executes the retry of an evicted client
      again.`,
    source: 'Ratis 915',
    edits: [
      inService.sessions(
        'return write(r, request);',
        `const { replicated } = register(r, request, sessionsMax);
        return write(replicated, { ...request, sessionId: lookup(replicated.sessions, request.client).id });`,
      ),
    ],
  },
  'retries-in-a-new-session': {
    story: `A client whose session has expired registers again, and retries its write. The old session may have executed
      it.`,
    source: 'dissertation §6.3',
    edits: inService.client(
      'return { state: { ...answered, operation: null, sessionId: null }, effects: [giveUp()] };',
      'return attempt({ ...answered, sessionId: null }, env);',
    ),
  },
  'never-takes-a-snapshot': {
    story: `The service takes no snapshots, so the log grows without a bound.`,
    source: '§7',
    edits: inService.server('index % env.limits.logEntries === 0', 'false'),
  },
  'keeps-all-outputs': {
    story: `A session keeps the output of every write, so the state grows without a bound.`,
    source: 'dissertation §6.3',
    edits: inService.sessions(
      'usedAt: clock, number, output });',
      'usedAt: clock, number, output, all: [...(session.all ?? []), { number, output }] });',
    ),
  },
  'session-is-known-by-its-client': {
    story: `The service does not compare the id of a session. A write is executed and its session is evicted. A late copy
      of the registration opens a new session, in which a retry is executed again.`,
    source: 'dissertation §6.3',
    edits: inService.sessions('session?.id !== sessionId', 'session === undefined'),
  },
  'registration-resets-the-session': {
    story: `A second copy of a registration keeps the id of the session, but resets its number. If it comes between a
      write and its retry, the write is executed twice.`,
    source: 'dissertation §6.3',
    edits: inService.sessions(
      'if (known !== undefined) {',
      `if (known !== undefined) {
        r = { ...r, sessions: withKey(r.sessions, client, { ...known, number: 0, output: null }) };`,
    ),
  },
  'snapshot-at-the-commit-index': {
    story: `A snapshot gets Raft's commitIndex as its index. If committed entries are still on their way to apply, it
      claims entries that its data lacks.`,
    source: '§7',
    edits: inService.server(saves, 'saveSnapshot(env.raft.commitIndex, state.replicated)'),
  },
  'only-the-leader-takes-snapshots': {
    story: `Only a leader takes snapshots. A follower that keeps up never gets one, and its log grows without a bound.`,
    source: '§7, "each server takes snapshots independently"',
    edits: inService.server('const isDue =', "const isDue = env.raft.role === 'leader' &&"),
  },
  'expires-on-arrival': {
    story: `A leader answers "expired" as soon as a write with an unknown session arrives. A new leader has not applied
      the registration yet, so the client gives up although no session was evicted.`,
    source: 'dissertation §6.3',
    edits: [
      serverImports,
      inService.server(
        LINES.takesRequest,
        `if (request.type === 'write' && lookup(s.replicated.sessions, request.client) === undefined) {
          return { state: s, effects: [sendPacket(request.client, { type: 'expired', number: request.number }, env)] };
        }
        ${LINES.takesRequest}`,
      ),
    ],
  },
  'waiter-outlives-its-entry': {
    story: `A leader forgets a waiting request only when it applies that request, or restores a snapshot. If the entry
      is replaced, the request stays for as long as the server keeps up with the log.`,
    source: 'dissertation §6.3',
    edits: [
      ...keepsWaiters('waiter.index !== index || waiter.term !== entry.term'),
      inService.server('replicated: data as Replicated', 'replicated: data, waiters: []'),
    ],
  },
  'waiter-outlives-a-snapshot': {
    story: `A leader forgets a waiting request only when it applies that index. If a snapshot covers the index, the
      request stays forever.`,
    source: '§7',
    edits: keepsWaiters('waiter.index !== index'),
  },
  'remembers-every-term': {
    story: `A server lists the terms that it has seen. Its state gains a few characters with each leader change.`,
    source: 'dissertation §6.3',
    edits: inService.server(
      changesStatus,
      'ServerStep {\n  return dropWork({ ...s, terms: [...(s.terms ?? []), env.raft.currentTerm] }, env);',
    ),
  },
  'remembers-every-session-id': {
    story: `The service lists the ids of all sessions that it has opened. The list is short after 150 clients, but has no
      bound.`,
    source: 'dissertation §6.3',
    edits: [
      inService.sessions(
        '{ ...r, sessions, clock }',
        '{ ...r, sessions, clock, ids: [...(r.ids ?? []), clock] }',
      ),
      inService.sessions('{ store, sessions, clock }', '{ ...r, store, sessions, clock }'),
    ],
  },
  'remembers-every-reader': {
    story: `A server notes the number of each client's last read. A client that only reads has no session, so no eviction
      removes its note.`,
    source: 'dissertation §6.3',
    edits: inService.server(
      receives,
      `${receives}
      if (body.type === 'read') s = { ...s, readers: { ...s.readers, [body.client]: body.number } };`,
    ),
  },
  'remembers-every-timeout': {
    story: `A server notes its lastApplied once an hour, and keeps all notes. Its state grows while nobody calls.`,
    source: 'dissertation §6.3',
    edits: [
      inService.server(
        '...noWork }, effects: [] };',
        "...noWork, notes: [] }, effects: [{ type: 'setTimer', ms: 3_600_000 }] };",
      ),
      inService.kv(
        'restore, statusChanged };',
        `restore, statusChanged, timeout: (s) =>
          ({ state: { ...s, notes: [...s.notes, s.lastApplied] }, effects: [{ type: 'setTimer', ms: 3_600_000 }] }) };`,
      ),
    ],
  },
  'client-remembers-every-retry': {
    story: `A client lists the requests that it has retried, and never shortens the list.`,
    source: 'dissertation §6.3',
    edits: inService.client(
      'return attempt(s, env);',
      'return attempt(s.operation === null ? s : { ...s, retried: [...(s.retried ?? []), { number: s.number }] }, env);',
    ),
  },
  'no-op-takes-no-snapshot': {
    story: `A server takes a snapshot only after a command. While leaders change and nobody writes, their no-ops fill the
      log.`,
    source: '§7',
    edits: inService.server(
      'const isDue = index % env.limits.logEntries === 0;',
      `const isDue = entry.payload.kind === 'command' && index - (s.savedAt ?? 0) >= env.limits.logEntries;
      if (isDue) state.savedAt = index;`,
    ),
  },
  'registration-replaces-the-session': {
    story: `Each copy of a registration opens a new session. A late copy ends the session that the client uses, and the
      client gives up although it was not evicted.`,
    source: 'dissertation §6.3',
    edits: inService.sessions('if (known !== undefined) {', 'if (known?.number === 0) {'),
  },
  'evicts-by-number-of-writes': {
    story: `A session notes the number of its last request in place of the time. A client that wrote often and left long
      ago keeps its session, and a new one that is at work must give up.`,
    source: 'dissertation §6.3',
    edits: inService.sessions(
      'usedAt: clock, number, output',
      'usedAt: session.number, number, output',
    ),
  },
  'takes-an-old-registration': {
    story: `A client without a session takes any reply to a registration. A late one gives it the evicted session back,
      and it gives up a second write.`,
    source: 'dissertation §6.3',
    edits: inService.client(
      'reply.number === s.number',
      "(reply.number === s.number || reply.type === 'registered')",
    ),
  },
  'registration-is-proposed-once': {
    story: `A leader ignores a repeated registration until it has applied the first one, also in a later term. If that
      entry was replaced, the client never gets a session from this server.`,
    source: 'dissertation §6.3',
    edits: [
      inService.server(
        LINES.takesRequest,
        `if (request.type === 'register' && lookup(s.replicated.sessions, request.client) === undefined) {
          if (s.registering === request.client) return { state: s, effects: [] };
          s = { ...s, registering: request.client };
        }
        ${LINES.takesRequest}`,
      ),
      inService.server(
        'const { state } = applied;',
        `const isOpen = lookup(applied.state.replicated.sessions, s.registering ?? '') === undefined;
        const state = isOpen ? applied.state : { ...applied.state, registering: null };`,
      ),
      serverImports,
    ],
  },
  'new-session-is-the-oldest': {
    story: `A registration does not count as a use of its session. If two clients register at the same time, the second
      one evicts the first, which gives up its first write.`,
    source: 'dissertation §6.3',
    edits: inService.sessions('usedAt: clock, number: 0', 'usedAt: 0, number: 0'),
  },
  'large-map-has-no-size': {
    story: `A map of more than 16 keys forgets its size. With a higher limit than that, no session is evicted.`,
    source: 'dissertation §6.3',
    edits: editsOf('service/map.ts')('{ size: pairs.length,', '{ size: 0,'),
  },
  'lost-proposal-stops-snapshots': {
    story: `A follower takes no snapshot while one of its proposals is open. If that entry was replaced, the log grows until
      the server leads again.`,
    source: '§7',
    edits: [
      inService.batches('isProposing: true,', 'isProposing: true, isOpen: true,'),
      inService.batches(
        'replicated, isProposing:',
        'replicated, isOpen: !!s.isOpen && !isOwn, isProposing:',
      ),
      inService.server(
        'logEntries === 0;',
        "logEntries === 0 && (!state.isOpen || env.raft.role === 'leader');",
      ),
    ],
  },
  'session-id-is-the-highest-plus-one': {
    story: `A new session gets the highest id in the table plus one. After evictions, a client gets its old id again, and
      a late copy of its write is executed twice.`,
    source: 'dissertation §6.3',
    edits: [
      inService.sessions(
        'const sessions = withKey(others, client, { id: clock,',
        `const id = Math.max(0, ...pairsOf(others).map(([, one]) => one.id)) + 1;
        const sessions = withKey(others, client, { id,`,
      ),
      inService.sessions('sessionId: clock }', 'sessionId: id }'),
    ],
  },
  'restore-skips-an-empty-store': {
    story: `restore takes an empty store for a missing one, and keeps the server's own. The deleted keys live on there.`,
    source: 'Figure 13, receiver 8',
    edits: inService.server(
      'replicated: data as Replicated,',
      'replicated: data.store.length === 0 ? { ...data, store: s.replicated.store } : data,',
    ),
  },
  'snapshot-has-32-sessions': {
    story: `A snapshot has room for 32 sessions, whatever env.limits says.`,
    source: 'dissertation §6.3',
    edits: [
      serverImports,
      inService.server(
        'saveSnapshot(index, state.replicated)',
        `saveSnapshot(index, { ...state.replicated, sessions: pairsOf(state.replicated.sessions).slice(32)
          .reduce((all, [client]) => withoutKey(all, client), state.replicated.sessions) })`,
      ),
    ],
  },
  'snapshot-waits-for-a-quiet-moment': {
    story: `A leader puts off its snapshot while requests wait. Its log grows for as long as clients keep it busy.`,
    source: '§7',
    edits: inService.server(
      'const { state } = applied;\n  const isDue = index % env.limits.logEntries === 0;',
      `const isWanted = s.owesSnapshot === true || index % env.limits.logEntries === 0;
      const isDue = isWanted && s.nextBatch.length === 0;
      const state = { ...applied.state, owesSnapshot: isWanted && !isDue };`,
    ),
  },
  'registers-again-only-once': {
    story: `A client drops its session only after its first eviction. After the second, it gives up every write.`,
    source: 'dissertation §6.3',
    edits: inService.client(
      'operation: null, sessionId: null }',
      'operation: null, sessionId: s.wasEvicted ? s.sessionId : null, wasEvicted: true }',
    ),
  },
});
