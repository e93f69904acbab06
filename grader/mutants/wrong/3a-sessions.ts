/** Wrong services of lab 3A: the store, the retries of a client, and sessions. */
import { mutantsOf } from '../mutant.ts';
import { inService, LINES, oneBatchAtATime } from '../service-edits.ts';

const retries = 'return attempt(s, env);';

export const mutants3A = mutantsOf('3A', {
  'no-sessions': {
    story: `The service executes every copy of a request. A retry after a lost reply appends twice.`,
    source: 'Nebula 3109; §8',
    edits: [
      inService.sessions(LINES.dropsOlder, ''),
      inService.sessions(LINES.repeatsEqual, 'if (false) {'),
    ],
  },
  'retry-gets-a-new-number': {
    story: `The client gives each retry a new number. The service takes it for a new operation, and executes it again.`,
    source: '§8',
    edits: inService.client(retries, 'return attempt({ ...s, number: s.number + 1 }, env);'),
  },
  'number-never-rises': {
    story: `The client gives all operations the same number. Each one gets the output of the first.`,
    source: '§8',
    edits: inService.client('operation, number: s.number + 1 }', 'operation, number: 1 }'),
  },
  'one-session-for-all': {
    story: `One counter serves all clients. A client's request counts as a duplicate of another client's.`,
    source: '§8',
    edits: [
      inService.sessions(
        'session = lookup(r.sessions, client)',
        "session = lookup(r.sessions, '')",
      ),
      inService.sessions('withKey(r.sessions, client,', "withKey(r.sessions, '',"),
    ],
  },
  'older-duplicate-runs-again': {
    story: `The service detects only a request with the number of the last one. A delayed copy of an older request is
      executed again.`,
    source: 'dissertation §6.3',
    edits: inService.sessions(LINES.dropsOlder, ''),
  },
  'duplicate-answered-from-the-store': {
    story: `The service does not execute a duplicate, but computes its output from the current value. If another client
      has written since, the output is wrong.`,
    source: '§8',
    edits: inService.sessions(
      "return { replicated: r, reply: { type: 'done', number, output: session.output } };",
      `const now = valueAt(r.store, operation.key);
      const outputs = { get: now, put: null, append: now?.length ?? 0, cas: now === operation.value, delete: now === null };
      return { replicated: r, reply: { type: 'done', number, output: outputs[operation.type] } };`,
    ),
  },
  'failed-cas-is-not-saved': {
    story: `A cas that fails changes nothing, so the service does not record it. A late copy succeeds after the client
      has learned that it failed.`,
    source: '§8',
    edits: inService.sessions(
      LINES.performs,
      `${LINES.performs}
      if (operation.type === 'cas' && !output) return { replicated: r, reply: { type: 'done', number, output } };`,
    ),
  },
  'accepts-a-late-reply': {
    story: `The client ignores the number of a reply. The second copy of a reply becomes the output of the next
      operation.`,
    source: 'dissertation §6.3',
    edits: inService.client(' && reply.number === s.number', ''),
  },
  'retries-only-once': {
    story: `The client does not arm its timer again after a retry. If the retry is lost too, it waits forever.`,
    source: '§8',
    edits: inService.client(
      retries,
      `const { state, effects } = attempt(s, env);
      return { state, effects: effects.filter(({ type }) => type !== 'setTimer') };`,
    ),
  },
  'store-is-a-plain-object': {
    story: `The store inherits from Object. The key "constructor" has a value that nobody wrote.`,
    source: 'the contract, `Operation`',
    crashes: true,
    edits: inService.store('lookup(store, key) ?? null', 'lookup(store, key) ?? {}[key] ?? null'),
  },
  'empty-value-is-no-value': {
    story: `The store takes the empty string for a missing value.`,
    source: 'the contract, `Operation`',
    edits: inService.store('lookup(store, key) ?? null', 'lookup(store, key) || null'),
  },
  'duplicate-gets-no-reply': {
    story: `The service drops a duplicate without a reply. If the first reply is lost, the call never returns.`,
    source: '§8',
    edits: inService.sessions('if (number < session.number)', 'if (number <= session.number)'),
  },
  'saved-null-is-no-output': {
    story: `The service takes a saved output of null for "not executed yet". A put is executed, another client
      overwrites the key, and a copy of the put brings the old value back.`,
    source: '§8',
    edits: inService.sessions(
      LINES.repeatsEqual,
      'if (number === session.number && session.output !== null) {',
    ),
  },
  'numbers-compare-as-text': {
    story: `The service compares the numbers of requests as strings. "10" is less than "9", so a client's tenth call
      counts as an old duplicate, and never returns.`,
    source: '§8',
    edits: inService.sessions(
      'if (number < session.number)',
      'if (String(number) < String(session.number))',
    ),
  },
  'equal-write-is-a-duplicate': {
    story: `The service also takes a write for a duplicate if it equals the client's previous operation. A client
      appends the same text twice, both calls return, and the value has the text once.`,
    source: '§8',
    edits: [
      inService.sessions(
        LINES.repeatsEqual,
        `const text = JSON.stringify(operation);
        if (number === session.number || (operation.type !== 'get' && text === session.text)) {`,
      ),
      inService.sessions(
        'usedAt: clock, number, output });',
        'usedAt: clock, number, output, text });',
      ),
    ],
  },
  'cas-takes-missing-for-empty': {
    story: `A cas compares a missing value as the empty string, as an append does. After a put of "", a cas that expects
      null succeeds.`,
    source: 'the contract, `Operation`',
    edits: inService.store(
      'old !== operation.expected',
      "(old ?? '') !== (operation.expected ?? '')",
    ),
  },
  'backoff-without-a-limit': {
    story: `The client doubles its timeout after each attempt without a reply, and has no upper limit. After an outage of
      half a minute, it sleeps for more than 10 s although the cluster is back.`,
    source: 'dissertation §6.2',
    edits: [
      inService.client(
        'operation, number: s.number + 1 }',
        'operation, number: s.number + 1, silences: 0 }',
      ),
      inService.client(
        '{ ...s, leaderId: reply.leaderId }',
        '{ ...s, leaderId: reply.leaderId, silences: 0 }',
      ),
      inService.client(
        'leaderId: null, guesses }',
        'leaderId: null, guesses, silences: s.silences + 1 }',
      ),
      inService.client('armTimer(RETRY_MS)', 'armTimer(RETRY_MS * 2 ** s.silences)'),
    ],
  },
  'repeated-cas-says-true': {
    story: `The service answers each duplicate of a cas with true. The retry of a cas that has failed reports a success.`,
    source: '§8',
    edits: inService.sessions(
      'output: session.output',
      "output: operation.type === 'cas' || session.output",
    ),
  },
  'missing-value-is-undefined': {
    story: `A write takes a missing value as undefined, and compares it with null. A cas that expects null fails.`,
    source: 'the contract, `Operation`',
    edits: inService.store(
      'old !== operation.expected',
      'lookup(store, operation.key) !== operation.expected',
    ),
  },
  'keeps-128-sessions': {
    story: `The service has room for 128 sessions, whatever env.limits says. It executes the retry of an evicted client
      again.`,
    source: 'dissertation §6.3',
    edits: inService.sessions(
      'const sessions = withKey(r.sessions, client,',
      `const hasRoom = session.number > 0 || sizeOf(r.sessions) < 128;
      const sessions = withKey(hasRoom ? r.sessions : evictOldest(r.sessions), client,`,
    ),
  },
  'long-value-is-cut': {
    story: `The store keeps only the first 65,535 characters of a value.`,
    source: 'the contract, `Operation`',
    edits: inService.store(
      'lookup(store, key) ?? null',
      'lookup(store, key)?.slice(0, 65535) ?? null',
    ),
  },
  'newest-request-goes-first': {
    story: `The server proposes one request at a time, and takes the newest. While other clients keep it busy, an older
      request waits for ever.`,
    source: 'the handout, "Progress"',
    edits: [
      oneBatchAtATime,
      inService.batches(
        'nextBatch: [] }, effects: [propose(s.nextBatch)]',
        'nextBatch: s.nextBatch.slice(0, -1) }, effects: [propose(s.nextBatch.slice(-1))]',
      ),
    ],
  },
  'each-request-puts-off-the-batch': {
    story: `The server proposes its batch after 5 ms without a request. While requests keep coming, it proposes nothing.`,
    source: 'dissertation §10.2.2',
    edits: [
      inService.server(
        LINES.takesRequest,
        "return { state: { ...s, nextBatch: enqueue(s.nextBatch, request) }, effects: [{ type: 'setTimer', ms: 5 }] };",
      ),
      inService.batches('s.nextBatch.length > 0 || needsEntry(s, env)', 'false'),
      inService.kv(
        'restore, statusChanged };',
        `restore, statusChanged, timeout: (s) =>
          ({ state: { ...s, nextBatch: [] }, effects: [{ type: 'propose', command: s.nextBatch }] }) };`,
      ),
    ],
  },
  'only-the-last-attempt-counts': {
    story: `The client retries after 40 ms, and takes only the reply to its last attempt. If a round trip takes longer, no
      call returns.`,
    source: 'the handout, "Progress"',
    edits: [
      inService.client('RETRY_MS = 200', 'RETRY_MS = 40'),
      inService.client(
        "assert(server !== undefined, 'a cluster has a server');",
        's = { ...s, tries: (s.tries ?? 0) + 1 };',
      ),
      inService.client("type: 'write', client,", "type: 'write', tries: s.tries, client,"),
      inService.batches(
        'request.client, outcome.reply,',
        'request.client, { ...outcome.reply, tries: request.tries },',
      ),
      inService.client(
        'reply.number === s.number',
        'reply.number === s.number && (reply.tries ?? s.tries) === s.tries',
      ),
    ],
  },
});
