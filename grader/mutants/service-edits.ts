/** Edits of the reference service that several wrong and correct services share. */
import type { Edit } from '../sandbox/compile/bundle.ts';
import { editsOf } from './mutant.ts';

/** `inService.store('old', 'new')` replaces a text that appears exactly once in `service/store.ts`. */
export const inService = {
  batches: editsOf('service/batches.ts'),
  client: editsOf('service/client.ts'),
  kv: editsOf('kv.ts'),
  reads: editsOf('service/reads.ts'),
  server: editsOf('service/server.ts'),
  sessions: editsOf('service/sessions.ts'),
  store: editsOf('service/store.ts'),
};

/** Lines of the reference that many edits replace. */
export const LINES = {
  dropsOlder: 'if (number < session.number) return { replicated: r, reply: null };',
  repeatsEqual: 'if (number === session.number) {',
  performs: 'const { store, output } = perform(r.store, operation);',
  takesRequest:
    'return proceed({ state: { ...s, nextBatch: enqueue(s.nextBatch, request) }, effects: [] }, env);',
  ignoresAccepted: 'if (result.accepted) return { state: s, effects: [] };',
  repliesIfOwn: 'if (isOwn && outcome.reply !== null) {',
  pauses: 'return { state: { ...s, leaderId: reply.leaderId }, effects: [armTimer(PAUSE_MS)] };',
};

/** Lets an edit of `server.ts` use the map and `execute`. */
export const serverImports = inService.server(
  'const noWork =',
  `import { lookup, pairsOf, withKey, withoutKey } from './map.ts';
  import { execute } from './sessions.ts';
  const noWork =`,
);

/** Every server replies to every entry that it applies. */
export const everyServerReplies = inService.batches(
  LINES.repliesIfOwn,
  'if (outcome.reply !== null) {',
);

/** The reference without lab 3D: a read goes through the log. */
export const asInLab3C: readonly Edit[] = [
  inService.server("body.type === 'read' && env.raft.role === 'leader'", 'false'),
];

/**
 * The reference as a student has it in labs 3A and 3B. Nobody registers, a read is a request like any other, and each
 * request has an entry of its own. Registration and batches would hide or distort the mistakes of these labs.
 */
export const asInLab3B: readonly Edit[] = [
  inService.client('const { number, sessionId } = s;', 'const { number } = s, sessionId = 0;'),
  inService.client("if (operation.type === 'get') return", 'if (false) return'),
  inService.sessions(
    'const session = lookup(r.sessions, client);',
    'const session = lookup(r.sessions, client) ?? { id: 0, number: 0, output: null };',
  ),
  inService.batches('if (s.isProposing || !isWanted)', 'if (!isWanted)'),
];

/** Gives a service of lab 3A or 3B its batches back: a leader proposes the next one when the previous one is applied. */
export const oneBatchAtATime = inService.batches(
  'if (!isWanted)',
  'if (s.isProposing || !isWanted)',
);
