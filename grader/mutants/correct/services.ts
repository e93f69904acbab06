/** Correct services whose design differs from that of the reference. */
import { variantsOf } from '../mutant.ts';
import { asInLab3B, asInLab3C, everyServerReplies, inService, LINES } from '../service-edits.ts';

const redirects =
  "if (env.raft.role !== 'leader') return { state: s, effects: [redirect(request, env)] };";
const sends =
  'effects: [sendPacket(server, requestFor(s, s.operation, env), env), armTimer(RETRY_MS)],';
const readsBody = 'const body = packet.body as ToServer;';

export const services = variantsOf({
  'reference-service': { story: 'The unchanged reference service.', lastLab: '3D', edits: [] },
  'timed-batches': {
    story: `A leader collects requests for 5 ms, and proposes them as one entry. It does not wait until the previous
      entry is applied.`,
    lastLab: '3D',
    edits: [
      inService.server(
        LINES.takesRequest,
        `const effects = s.nextBatch.length === 0 ? [{ type: 'setTimer', ms: 5 }] : [];
        return { state: { ...s, nextBatch: enqueue(s.nextBatch, request) }, effects };`,
      ),
      inService.batches('s.nextBatch.length > 0 || needsEntry(s, env)', 'needsEntry(s, env)'),
      inService.kv(
        'restore, statusChanged };',
        `restore, statusChanged, timeout(s) {
          const effects = s.nextBatch.length === 0 ? [] : [{ type: 'propose', command: s.nextBatch }];
          return { state: { ...s, nextBatch: [] }, effects };
        } };`,
      ),
    ],
  },
  forwards: {
    story: `A follower that knows a leader forwards requests to it. The leader replies to the client.`,
    lastLab: '3D',
    edits: inService.server(
      redirects,
      `if (env.raft.role !== 'leader' && env.raft.leaderId !== null && request.isForwarded !== true) {
        return { state: s, effects: [sendPacket(env.raft.leaderId, { ...request, isForwarded: true }, env)] };
      }
      ${redirects}`,
    ),
  },
  'asks-all-servers': {
    story: `The client sends every request to all servers, and ignores "not the leader".`,
    lastLab: '3D',
    edits: [
      inService.client(
        sends,
        'effects: [...env.servers.map((to) => sendPacket(to, requestFor(s, s.operation, env), env)), armTimer(RETRY_MS)],',
      ),
      inService.client(LINES.pauses, 'return { state: s, effects: [] };'),
    ],
  },
  'followers-read': {
    story: `The client sends its reads to all servers in turn. A follower asks the leader for a confirmed index, waits
      until it has applied that entry, and answers from its own store (dissertation §6.4).`,
    lastLab: '3D',
    edits: [
      inService.client(
        'const server = s.leaderId ??',
        `if (s.operation.type === 'get') {
          const server = env.servers[s.guesses % env.servers.length];
          return { state: { ...s, guesses: s.guesses + 1 }, ${sends} };
        }
        const server = s.leaderId ??`,
      ),
      inService.client(
        'const answered = { ...s, leaderId: packet.from };',
        "const answered = s.operation.type === 'get' ? s : { ...s, leaderId: packet.from };",
      ),
      inService.reads(
        'round.reads.map(({ client, number, key }) => {',
        `round.reads.map(({ client, number, key, via }) => {
          if (via !== undefined) return sendPacket(via, { type: 'readAt', client, number, key, index: round.readIndex }, env);`,
      ),
      inService.server(
        readsBody,
        `${readsBody}
        if (body.type === 'readAt') return proceed({ state: { ...s, parked: enqueue(s.parked ?? [], body) }, effects: [] }, env);
        if (body.type === 'read' && body.via === undefined && env.raft.role !== 'leader' && env.raft.leaderId !== null) {
          return { state: s, effects: [sendPacket(env.raft.leaderId, { ...body, via: env.id }, env)] };
        }`,
      ),
      inService.server(
        "if (env.raft.role !== 'leader') return step;",
        `const { parked = [], lastApplied, replicated } = step.state;
        const replies = parked.filter(({ index }) => index <= lastApplied).map(({ client, number, key }) =>
          sendPacket(client, { type: 'done', number, output: valueAt(replicated.store, key) }, env));
        if (replies.length > 0) {
          const state = { ...step.state, parked: parked.filter(({ index }) => index > lastApplied) };
          step = { state, effects: [...step.effects, ...replies] };
        }
        if (env.raft.role !== 'leader') return step;`,
      ),
      inService.server('const noWork =', "import { valueAt } from './store.ts';\nconst noWork ="),
    ],
  },
  'every-server-replies': {
    story: `No server knows who waits for it. Each one replies to every entry that it applies, also after a restart.`,
    lastLab: '3D',
    edits: everyServerReplies,
  },
  'cleans-up-late': {
    story: `A server notes its last 200 terms, and a leader notes its proposals. A timer drops the proposals every 50 s.
      The state grows for a long time, but has a bound.`,
    lastLab: '3D',
    edits: [
      inService.server(
        '...noWork }, effects: [] };',
        "...noWork, terms: [], notes: [] }, effects: [{ type: 'setTimer', ms: 50_000 }] };",
      ),
      inService.server(
        LINES.ignoresAccepted,
        'if (result.accepted) return { state: { ...s, notes: [...s.notes, { result, command }] }, effects: [] };',
      ),
      inService.server(
        'const { state } = applied;',
        `const notes = s.notes.filter(({ result }) => result.index !== index || result.term !== entry.term);
        const state = { ...applied.state, notes };`,
      ),
      inService.server(
        'ServerStep {\n  return dropWork(s, env);',
        'ServerStep {\n  return dropWork({ ...s, terms: [...s.terms, env.raft.currentTerm].slice(-200) }, env);',
      ),
      inService.kv(
        'restore, statusChanged };',
        `restore, statusChanged, timeout: (s) =>
          ({ state: { ...s, notes: [] }, effects: [{ type: 'setTimer', ms: 50_000 }] }) };`,
      ),
    ],
  },
  'last-1000-lines': {
    story: `A global variable has a line for each of the last 1,000 applied entries, for debugging.`,
    lastLab: '3D',
    edits: [
      inService.server('const noWork =', 'const trace = [];\nconst noWork ='),
      inService.server(
        'const { state } = applied;',
        `if (trace.push(env.id + ' applies entry ' + index + ' of term ' + entry.term) > 1_000) trace.shift();
        const { state } = applied;`,
      ),
    ],
  },
  'reads-through-the-log': {
    story: `A read has a log entry, like a write. The wrong services of lab 3C are edits of this one.`,
    lastLab: '3C',
    edits: asInLab3C,
  },
  'without-registration': {
    story: `Clients do not register, and each request has an entry of its own. The wrong services of labs 3A and 3B are
      edits of this one.`,
    lastLab: '3B',
    edits: asInLab3B,
  },
  'any-server': {
    story: `A model wrote this service from the handouts alone. The server that gets a request forwards it to the leader,
      and answers it from its own state, also a read. No server says "not the leader", and the pause of a client doubles
      up to 1 s.`,
    lastLab: '3D',
    folder: 'any-server',
    edits: [],
  },
});
