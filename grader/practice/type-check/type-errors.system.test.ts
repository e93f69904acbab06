import { appendFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { studentRaft } from '../../mutants/student.test-helper.ts';
import { typeErrors } from './type-errors.ts';

const { signal } = new AbortController();

/** Each line is an error for the kit's `tsconfig.json`, and runs as its author means it. */
const HARMLESS = `\uFEFFimport { Environment, ServerState, Step, NoSuchType } from './contract';
import { send } from './effects';
import { assert } from './assert.js';
import type { Gone } from './gone.ts';
enum Colour { Red }
export function unused(state: ServerState, env: Environment) { const left = 1; }
export function untyped(state, m) { const next = {}; next[m.from] = 1; return next; }
export const notImported = (é: Effect[], m: RequestVoteResponse): Effect[] => ['RequestVoteResponse'];
export function widened(state: ServerState): Step {
  const next = { ...state, role: 'leader' };
  const timer = { type: 'cancelTimer', timer: 'election' };
  const reply = { type: 'RequestVoteResponse', from: 'a', to: 'b', term: 1, voteGranted: true };
  if (state.currentTerm > 2) return { state, effects: [send(reply)] };
  return state.currentTerm > 1 ? { state: next, effects: [] } : { state, effects: [timer] };
}
export function copied(state: ServerState): ServerState {
  const next: ServerState = structuredClone(state);
  next.currentTerm = state.nextIndex.a + state.log[0].term;
  next.nextIndex['a'] = 1;
  const voters: string[] = next.votesGranted;
  console.log(voters); console.table(voters);
  return next;
}
export const newer = new Set([1]).intersection(new Set([1])).values().toArray();
`;

const HARMFUL = `import type { ServerState, Step } from './contract/index.ts';
export const role = (state: ServerState): Step => ({ state: { ...state, role: 'Leader' }, effects: [] });
export const compared = (state: ServerState) => state.role === 'canditate';
export const base = (state: ServerState) => state.snapshot.lastIncludedIndex;
export const é = (state: Unknown) => lastIndex(state);
export function partly(state: ServerState): Step { if (state.votedFor === null) return { state, effects: [] }; }
export const forgot = (state: ServerState): Step => ({ state });
`;

/** Returns the errors of a Raft that also imports a file with this code. */
async function errorsWith(code: string, folder: string): Promise<readonly string[]> {
  await writeFile(join(folder, 'more.ts'), code);
  await appendFile(join(folder, 'raft.ts'), "import './more.ts';\n");
  return typeErrors(folder, signal);
}

describe('typeErrors', () => {
  it('names a typo, and no harmless error', async () => {
    expect(await errorsWith(HARMLESS, await studentRaft('typo'))).toEqual([
      "election.ts:45: Property 'votedGranted' does not exist on type 'RequestVoteResponse'. Did you mean 'voteGranted'?",
    ]);
  });

  it.each(['skeleton', 'reference'])('finds nothing in %s', async (folder) => {
    expect(await typeErrors(folder, signal)).toEqual([]);
  });

  it('names each kind of harmful error, also with CRLF', { tags: 'renew' }, async () => {
    const folder = await studentRaft('typo-state');
    expect(await errorsWith(HARMFUL.replaceAll('\n', '\r\n'), folder)).toMatchInlineSnapshot(`
      [
        "election.ts:36: Object literal may only specify known properties, but 'voteFor' does not exist in type 'ServerState'. Did you mean to write 'votedFor'?",
        "more.ts:2: Type '"Leader"' is not assignable to type 'Role'. Did you mean '"leader"'?",
        "more.ts:3: This comparison appears to be unintentional because the types 'Role' and '"canditate"' have no overlap.",
        "more.ts:4: 'state.snapshot' is possibly 'null'.",
        "more.ts:5: Cannot find name 'lastIndex'.",
        "more.ts:6: Function lacks ending return statement and return type does not include 'undefined'.",
        "more.ts:7: Property 'effects' is missing in type '{ state: ServerState; }' but required in type 'Step<ServerState>'.",
      ]
    `);
  });

  it('needs no contract, and ignores tests and tsconfig.json', async () => {
    const folder = await studentRaft('typo', await mkdtemp(join(tmpdir(), 'my raft (1) é ')));
    await rm(join(folder, 'contract'), { recursive: true });
    await writeFile(join(folder, 'election.test.ts'), 'nothing();');
    await writeFile(join(folder, 'tsconfig.json'), '{ "compilerOptions": { "noCheck": true } }');
    expect(await typeErrors(folder, signal)).toEqual([expect.stringMatching(/^election\.ts:45: /)]);
  });

  it('gives nothing after an abort', async () => {
    expect(await typeErrors(await studentRaft('typo'), AbortSignal.abort())).toEqual([]);
  });
});
