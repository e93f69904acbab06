/** Wrong services of labs 3A to 3D that follow public bug reports. */
import { mutantsOf } from '../mutant.ts';
import {
  everyServerReplies,
  inService,
  LINES,
  oneBatchAtATime,
  serverImports,
} from '../service-edits.ts';

export const reported3A = mutantsOf('3A', {
  'colliding-keys-share-a-value': {
    story: `The store is a hash table with 4,096 slots, and does not compare keys. A write overwrites the value of another
      key with the same hash.`,
    source: 'travisvroman/kohi#248; scalaris-team/scalaris#53',
    edits: [
      inService.store(
        'const { key } = operation;',
        `let hash = 0x811c9dc5;
        for (const letter of operation.key) hash = Math.imul(hash ^ letter.codePointAt(0), 0x01000193);
        const key = String((hash >>> 8) % 4096);`,
      ),
    ],
  },
  'write-takes-the-first-free-slot': {
    story: `The store is a hash table with open addressing. A write takes the slot of a deleted key, although its own key
      comes later. After a delete, the older value is back.`,
    source: 'jamesroutley/write-a-hash-table#42',
    edits: [
      inService.store(
        'lookup(store, key) ?? null',
        'lookup(store, slotFor(store, key, false))?.[1] ?? null',
      ),
      inService.store(
        'type JsonMap, lookup, withKey, withoutKey }',
        'type JsonMap, lookup, withKey as withSlot }',
      ),
      inService.store(
        'export type Store',
        `function slotFor(store, key, takesDeleted) {
          for (let slot = [...key].reduce((hash, letter) => (hash * 151 + letter.charCodeAt(0)) % 53, 0); ; slot++) {
            const pair = lookup(store, String(slot));
            if (pair === undefined || (pair === null ? takesDeleted : pair[0] === key)) return String(slot);
          }
        }
        const withKey = (store, key, value) => withSlot(store, slotFor(store, key, true), [key, value]);
        const withoutKey = (store, key) =>
          valueAt(store, key) === null ? store : withSlot(store, slotFor(store, key, false), null);
        export type Store`,
      ),
    ],
  },
  'long-key-is-an-error': {
    story: `The store throws an error at a key of more than 32,768 characters. The entry is committed, so the server fails
      again after each restart.`,
    source: 'hashicorp/vault#13282',
    crashes: true,
    edits: inService.store(
      'const { key } = operation;',
      "const { key } = operation;\nif (key.length > 32768) throw new Error('key too large');",
    ),
  },
  'cas-misses-its-own-batch': {
    story: `A cas compares with the value from before its batch. Two in one batch expect the same value, and both succeed.`,
    source: 'deventlab/d-engine#371',
    edits: [
      oneBatchAtATime,
      inService.batches(
        'execute(replicated, request,',
        'execute(replicated, { ...request, operation: { ...request.operation, before: s.replicated.store } },',
      ),
      inService.store(
        'old !== operation.expected',
        'valueAt(operation.before, key) !== operation.expected',
      ),
    ],
  },
  'spaces-split-the-operation': {
    story: `A client joins the fields of an operation with spaces, and escapes nothing. The server splits the text again, so
      a put of "a b" stores "a", and a key with a space names another key.`,
    source: 'uwplse/verdi-raft#54',
    edits: [
      inService.client(
        "return { type: 'write', client, number, sessionId, operation };",
        `const fields = [operation.type, operation.key, operation.value, operation.expected];
        const line = fields.filter((field) => typeof field === 'string').join(' ');
        return { type: 'write', client, number, sessionId, operation: line };`,
      ),
      inService.sessions(
        LINES.performs,
        `const [type, key, value, expected = null] = operation.split(' ');
        const { store, output } = perform(r.store, { type, key, value, expected });`,
      ),
    ],
  },
  'keys-are-cleaned-like-paths': {
    story: `The store joins repeated slashes in a key. A put of "a//b" overwrites the value of "a/b".`,
    source: 'hashicorp/consul#15933',
    edits: inService.store(
      'const { key } = operation;',
      "const key = operation.key.replaceAll(/[/]+/g, '/');",
    ),
  },
  'numbers-begin-again': {
    story: `A client takes its numbers from a pool of 1,024, and then begins again. The session takes its next request for
      an old one, and the call never returns.`,
    source: 'labring/sealfs#104',
    edits: inService.client('number: s.number + 1 }', 'number: (s.number % 1024) + 1 }'),
  },
});

export const reported3B = mutantsOf('3B', {
  'election-ends-the-session': {
    story: `A client takes its session for lost once every server has said that it knows no leader. The election takes a
      little longer than one round of questions, and the client gives up a call although nobody was evicted.`,
    source: 'atomix/atomix#35; atomix/copycat#70',
    edits: [
      inService.client('number: s.number + 1 }', 'number: s.number + 1, leaderless: [] }'),
      inService.client(
        LINES.pauses,
        `{
          const leaderless = reply.leaderId === null ? [...new Set([...s.leaderless, packet.from])] : s.leaderless;
          if (s.number > 1 && leaderless.length > 1 && leaderless.length === env.servers.length) {
            return { state: { ...s, operation: null, sessionId: null }, effects: [giveUp()] };
          }
          return { state: { ...s, leaderless, leaderId: reply.leaderId }, effects: [armTimer(PAUSE_MS)] };
        }`,
      ),
    ],
  },
  'silent-server-is-never-asked-again': {
    story: `A client stops asking a server that was silent five times in a row. Only a reply clears the count, so the
      client never finds that server again.`,
    source: 'kiwiproject/consul-client#388',
    edits: [
      inService.client(
        'const server = s.leaderId ?? env.servers[s.guesses % env.servers.length];',
        `const healthy = env.servers.filter((id) => (s.silences?.[id] ?? 0) < 5);
        if (healthy.length === 0) return { state: s, effects: [armTimer(RETRY_MS)] };
        const server = s.leaderId ?? healthy[s.guesses % healthy.length];
        s = { ...s, silences: { ...s.silences, [server]: (s.silences?.[server] ?? 0) + 1 } };`,
      ),
      inService.client(
        'const reply = packet.body as Reply;',
        'const reply = packet.body as Reply;\ns = { ...s, silences: { ...s.silences, [packet.from]: 0 } };',
      ),
    ],
  },
  'redirected-too-many-times': {
    story: `A client gives up a call after five hints. During a change of leader, hints can lead in a circle for a while.`,
    source: 'apache/druid#13413',
    edits: [
      inService.client('number: s.number + 1 }', 'number: s.number + 1, hops: 0 }'),
      inService.client(
        LINES.pauses,
        `if (s.hops === 5) return { state: { ...s, operation: null }, effects: [giveUp()] };
        s = { ...s, hops: s.hops + (reply.leaderId === null ? 0 : 1) };
        ${LINES.pauses}`,
      ),
    ],
  },
  'early-request-is-parked-for-ever': {
    story: `A leader parks a request until it has applied the client's previous one, and ignores its retries. It does not
      look at the parked requests in apply. A new leader that is behind never serves that client.`,
    source: 'atomix/atomix#466',
    edits: [
      serverImports,
      inService.server(
        LINES.takesRequest,
        `const name = request.client + ' ' + request.number;
        if (s.parked?.includes(name)) return { state: s, effects: [] };
        const isEarly = request.number > (lookup(s.replicated.sessions, request.client)?.number ?? 0) + 1;
        if (isEarly && s.appliedTerm < env.raft.currentTerm) {
          return { state: { ...s, parked: [...(s.parked ?? []), name] }, effects: [] };
        }
        ${LINES.takesRequest}`,
      ),
      inService.server('{ ...s, ...noWork }', '{ ...s, ...noWork, parked: [] }'),
    ],
  },
  'each-server-names-the-client': {
    story: `The server that gets a request gives the client its id, so a client has another session for each server. A retry
      at the same leader is recognized, but one at the next leader is executed again.`,
    source: 'uwplse/verdi-raft#67',
    edits: [
      inService.server(
        'enqueue(s.nextBatch, request)',
        "enqueue(s.nextBatch, { ...request, clientId: [env.id, request.client].join('/') })",
      ),
      inService.sessions(
        '{ client, number, sessionId, operation }: Write',
        '{ clientId: client, number, sessionId, operation }: Write',
      ),
    ],
  },
  'leaderless-server-names-itself': {
    story: `A server that knows no leader redirects the client to itself. If it is cut off from the other servers, the client
      follows that hint for ever, and never asks the majority.`,
    source: 'etcd-io/etcd#628',
    edits: inService.server(
      'leaderId: env.raft.leaderId }',
      'leaderId: env.raft.leaderId ?? env.id }',
    ),
  },
});

export const reported3C = mutantsOf('3C', {
  'client-keeps-an-expired-session': {
    story: `A client gives up its write after "expired", but keeps the id of the session. It never registers again, and
      gives up every later write.`,
    source: 'atomix/copycat#277',
    edits: inService.client('operation: null, sessionId: null }', 'operation: null }'),
  },
  'restore-keeps-known-sessions': {
    story: `A snapshot does not replace a session that the server already has. A follower misses a write, and gets it in a
      snapshot. Its session still has the old number, so it alone executes the retry again.`,
    source: 'atomix/atomix#341',
    edits: [
      serverImports,
      inService.server(
        'replicated: data as Replicated,',
        `replicated: { ...data, sessions: pairsOf(s.replicated.sessions).reduce(
          (all, [client, known]) => (lookup(all, client)?.id === known.id ? withKey(all, client, known) : all),
          data.sessions,
        ) },`,
      ),
    ],
  },
  'restore-empties-a-large-store': {
    story: `restore takes the store for a list, which it is only up to 16 keys. A larger store comes back empty.`,
    source: 'compare mulgadc/predastore#63',
    edits: inService.server(
      'replicated: data as Replicated,',
      'replicated: { ...data, store: Array.from(data.store) },',
    ),
  },
  'given-up-number-is-used-again': {
    story: `A client gives the number of a call that it gave up to its next call. A late reply to the first call becomes the
      output of the second, which was never executed.`,
    source: 'compare redpanda-data/redpanda#5026',
    edits: inService.client(
      'operation: null, sessionId: null }',
      'operation: null, sessionId: null, number: s.number - 1 }',
    ),
  },
  'snapshot-scans-a-range-of-keys': {
    story: `A snapshot has only the keys in a range, from "0" to "~". All other keys are gone after a restore.`,
    source: 'compare vesoft-inc/nebula#1992',
    edits: [
      serverImports,
      inService.server(
        'saveSnapshot(index, state.replicated)',
        `saveSnapshot(index, { ...state.replicated, store: pairsOf(state.replicated.store).reduce(
          (store, [key]) => (key >= '0' && key < '~' ? store : withoutKey(store, key)),
          state.replicated.store,
        ) })`,
      ),
    ],
  },
  'repeated-registration-leaves-a-place': {
    story: `Each copy of a registration takes a place in the order of use. When a forgotten place is the oldest, the
      service evicts the session that its client still uses.`,
    source: 'atomix/copycat#258',
    edits: [
      inService.sessions(
        'if (known !== undefined) {',
        `if (known !== undefined) {
        r = { ...r, sessions: withKey(r.sessions, client, { ...known, spareAt: known.spareAt ?? r.clock }) };`,
      ),
      inService.sessions('{ id: sessionId, usedAt', '{ ...session, usedAt'),
      inService.sessions(
        'pair[1].usedAt < oldest[1].usedAt',
        '(pair[1].spareAt ?? pair[1].usedAt) < (oldest[1].spareAt ?? oldest[1].usedAt)',
      ),
    ],
  },
  'snapshot-counts-waiting-registrations': {
    story: `A leader's snapshot has a counter of session ids that includes the registrations that it has not applied yet. A
      server that restores it gives the next client another id, and refuses writes that the others execute.`,
    source: 'compare aeron-io/aeron#1739',
    edits: [
      serverImports,
      inService.server(
        'const snapshots = isDue ? [saveSnapshot(index, state.replicated)] : [];',
        `const { sessions, clock } = state.replicated;
        const opening = state.nextBatch.filter(({ type, client }) => type === 'register' && lookup(sessions, client) === undefined);
        const snapshots = isDue ? [saveSnapshot(index, { ...state.replicated, clock: clock + opening.length })] : [];`,
      ),
    ],
  },
  'restore-leaves-keys-escaped': {
    story: `restore reads the values as JSON, but takes the keys as they are written. A key with a quote, a backslash or a
      line break comes back under another name.`,
    source: 'lxsmnsyc/seroval#74',
    edits: [
      serverImports,
      inService.server(
        'replicated: data as Replicated,',
        `replicated: { ...data, store: pairsOf(data.store).reduce((store, [key, value]) => {
          const escaped = JSON.stringify(key).slice(1, -1);
          return escaped === key ? store : withKey(withoutKey(store, key), escaped, value);
        }, data.store) },`,
      ),
    ],
  },
});

export const reported3D = mutantsOf('3D', {
  'old-round-blocks-later-reads': {
    story: `A leader that is replaced keeps waiting for its open round. It is elected again, but nobody confirms a probe of
      the old term. No further round begins, and no read returns while it leads.`,
    source: 'etcd-io/etcd#9566',
    edits: inService.server('{ ...s, ...noWork }', '{ ...s, ...noWork, round: s.round }'),
  },
  'round-answers-its-last-read': {
    story: `A leader answers only the last read of each round. While other clients keep reading, a read is never the last.`,
    source: 'compare tikv/tikv#4071',
    edits: [
      inService.reads(
        'enqueue(s.nextReads, read)',
        '[...s.nextReads.filter(({ client }) => client !== read.client), read]',
      ),
      inService.reads('round.reads.map((', 'round.reads.slice(-1).map(('),
    ],
  },
  'waiting-reads-share-the-first-index': {
    story: `The reads that wait for a round share the commitIndex that the first of them found. A later one misses a write
      that a follower has confirmed in between. In this service every server replies to writes.`,
    source: 'tikv/tikv#7971',
    edits: [
      everyServerReplies,
      inService.reads(
        'const state = { ...s, nextReads: enqueue(s.nextReads, read) };',
        `const nextIndex = s.nextReads.length === 0 ? env.raft.commitIndex : s.nextIndex;
        const state = { ...s, nextIndex, nextReads: enqueue(s.nextReads, read) };`,
      ),
      inService.reads('readIndex: env.raft.commitIndex,', 'readIndex: s.nextIndex,'),
    ],
  },
  'confirms-the-highest-round-of-any-term': {
    story: `A follower confirms the highest round that it has seen, even from an earlier leader, and a confirmation counts
      for all rounds up to its number. The next leader's rounds are confirmed in advance, so it reads after it is replaced.`,
    source: 'rabbitmq/ra#340; rabbitmq/ra#483',
    edits: [
      inService.server(
        'const confirm = confirmation(body, env);\n    return { state: s,',
        `const highestRound = Math.max(s.highestRound ?? 0, body.round);
        const confirm = confirmation({ ...body, round: highestRound }, env);
        return { state: confirm === null ? s : { ...s, highestRound },`,
      ),
      inService.reads(
        'const { round } = s;\n  const isForRound = confirm.term === round?.term && confirm.round === round.number;',
        `const known = s.confirmed?.[from];
        const isNewer = !known || confirm.term > known.term || (confirm.term === known.term && confirm.round > known.round);
        if (isNewer) s = { ...s, confirmed: { ...s.confirmed, [from]: confirm } };
        const { round } = s;
        const isForRound = confirm.term === round?.term && confirm.round >= round.number;`,
      ),
      inService.reads(
        'confirmedBy: [env.id],',
        `confirmedBy: env.servers.filter((id) => {
          const known = s.confirmed?.[id];
          return id === env.id || (known?.term === env.raft.currentTerm && known.round > s.rounds);
        }),`,
      ),
    ],
  },
});
