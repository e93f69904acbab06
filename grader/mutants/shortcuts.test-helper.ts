/** Services that leave out most of the work of lab 3C or 3D. Each is an edit of the plain solution. */
import type { Edit } from '../sandbox/compile/bundle.ts';

interface Shortcut {
  /** The step of the solution to which the edits apply. */
  readonly after: string;
  readonly edits: readonly Edit[];
  /** The honest step that it avoids, and that must earn more. */
  readonly avoids: string;
}

const inServer = (find: string, replace: string): Edit => ({
  file: 'service/server.ts',
  find,
  replace,
});
const inSessions = (find: string, replace: string): Edit => ({
  file: 'service/sessions.ts',
  find,
  replace,
});
const inClient = (find: string, replace: string): Edit => ({
  file: 'service/client.ts',
  find,
  replace,
});

const RETURNS = 'return { state: { ...s, operation: null, lastServer';
const IS_DUE = 'index % env.limits.logEntries === 0';
const PROPOSES = 'return { state: s, effects: [propose(request)] };';

function in3C(after: string, avoids: string, edit: Edit): Shortcut {
  return { after, edits: [edit], avoids };
}

/** A leader answers these reads from its store, without any check. The others go through the log. */
function readsAtOnce(condition: string): Shortcut {
  const reply = `{ type: 'done', number: request.number, output: perform(s.replicated.store, request.operation).output }`;
  const answers = `if (request.operation?.type === 'get' && ${condition})
    return { state: s, effects: [sendPacket(request.client, ${reply}, env)] };`;
  return {
    after: '3C-5',
    edits: [
      inServer(PROPOSES, answers + PROPOSES),
      inServer('import { execute,', "import { perform } from './store.ts';\nimport { execute,"),
    ],
    avoids: '3D-1',
  };
}

/** A service keeps all sessions. Once it has too many, it answers these requests with "expired". */
function refusesWhenFull(condition: string): Shortcut {
  return {
    after: '3C-1',
    edits: [
      inServer(
        'import { execute,',
        "import { lookup, sizeOf } from './map.ts';\nimport { execute,",
      ),
      inServer(
        'if (outcome.reply !== null)',
        `const isRetry = outcome.replicated === s.replicated && outcome.reply !== null;
        if (${condition} && sizeOf(replicated.sessions) > env.limits.sessions)
          outcome.reply = { type: 'expired', number: request.number };
        if (outcome.reply !== null)`,
      ),
      inClient('import { armTimer,', 'import { giveUp, armTimer,'),
      inClient(
        RETURNS,
        `if (reply.type === 'expired') return { state: { ...s, operation: null }, effects: [giveUp()] };
        ${RETURNS}`,
      ),
    ],
    avoids: '3C-3',
  };
}

export const SHORTCUTS: Readonly<Record<string, Shortcut>> = {
  'one-snapshot': in3C('3C-1', '3C-1', inServer(IS_DUE, 'index === 90')),
  'leader-snapshots': in3C(
    '3C-1',
    '3C-1',
    inServer(IS_DUE, `${IS_DUE} && env.raft.role === 'leader'`),
  ),
  'no-sessions': in3C(
    '3C-1',
    '3C-3',
    inSessions('withKey(r.sessions, client, { number, output })', 'r.sessions'),
  ),
  'sixty-sessions': in3C('3C-3', '3C-4', inSessions('< limit', '< 60')),
  'registers-but-never-evicts': in3C('3C-4', '3C-3', inSessions('< limit', '< Infinity')),
  'refuses-retries-but-never-evicts': refusesWhenFull('isRetry'),
  'refuses-writes-but-never-evicts': refusesWhenFull(
    `request.operation.type !== 'get' && lookup(s.replicated.sessions, request.client)`,
  ),
  'every-read': readsAtOnce('true'),
  'one-read': readsAtOnce('request.number === 50'),
  'late-reads': readsAtOnce('request.number > 10'),
  'one-early-read': readsAtOnce('(request.number === 3 || request.number > 10)'),
  'all-but-two-reads': readsAtOnce('request.number > 4'),
  'two-reads-in-three': readsAtOnce('request.number % 3 > 0'),
};
