import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { studentRaft } from '../mutants/student.test-helper.ts';
import { play } from '../run/play.ts';
import { firstDivergence } from '../run/replay.ts';
import { bundle } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { debuggable } from './debugger/debuggable.ts';
import { ProbedCode } from './probed-code.ts';

/** Syntax that a probe or a line break in the wrong place would change. */
const ODD = `import data from './data.json';
export let calls = 0;
export const { a = 1, b: [b] } = { a: undefined, b: [2] };
enum Colour { Red, Green }
class Base { x = 1; get twice() { return 2 * this.x; } }
class Derived extends Base { #y; constructor() { super(); this.#y = 3; } y = () => this.#y; }
function* numbers() { yield (
  1); yield* [2,
  3]; }
const pair = (x: number) => (y: number) => ({ x,
  y });
export function odd(o?: { f?(): { g: number } }) {
  calls++;
  const named = () => {};
  let sum = 0;
  outer: for (const n of numbers()) for (;;) if (n === 2) continue outer; else if ((sum += n) > 0) break;
  switch (sum) { case 4: sum *= 2; default: sum++; }
  for (const key in [2, 10].sort()) if (key in [1]) sum += o?.list.sort().length ?? 0;
  do sum--; while (sum > 7);
  try { throw (
    new Error('import(')); } catch { sum = (sum++, sum); } finally { sum += b; }
  return (
    [a, sum, named.name, o?.f?.().g, Colour[1], data.k, new Derived().y(), new Derived().twice,
      pair(1)(2), typeof TextEncoder, /=>[/]/.source, \`one
  \${
    sum > 0 ? \`\${sum}\` : ''}\`, [, ...new Set([1]).union(new Set([2]))]]
  );
}
`;

async function expectSameRuns(folder: string, id: string): Promise<string> {
  const lab = labs.find((one) => id.startsWith(one.id)) ?? expect.fail(id);
  const scenario = lab.scenarios.find((one) => one.id === id) ?? expect.fail(id);
  const subject = load(await bundle(folder), { copied: true });
  const { verdict, recording } = play({ scenario, seed: 1, subject, properties: [], record: true });
  expect(verdict).toBe('passed');
  for (const other of [new ProbedCode(subject, { logs: true }), debuggable(subject, folder)]) {
    expect(firstDivergence(recording ?? expect.fail('no recording'), other, {})).toBeNull();
  }
  return JSON.stringify(
    recording?.events.find((event) => 'input' in event && event.input.type === 'electionTimeout'),
  );
}

it('odd syntax behaves the same with probes and in a debugger', async () => {
  const folder = await studentRaft({
    lab: '2A',
    file: 'election.ts',
    within: 'electionTimeout',
    find: '[persist(s), armElectionTimer(env)];',
    replace:
      "[persist(s), armElectionTimer(env), { type: 'note', text: JSON.stringify([all.odd(), calls]) }];",
    append: "import * as all from './odd.ts';\nimport { calls } from './odd.ts';",
  });
  await writeFile(join(folder, 'odd.ts'), ODD);
  await writeFile(join(folder, 'data.json'), '{ "k": 5 }');
  expect(await expectSameRuns(folder, '2A.1')).toContain(
    '[[1,10,\\"named\\",null,\\"Green\\",5,3,2,',
  );
});

it.each(['reference', 'grader/mutants/conversing'])('so does %s', async (folder) => {
  await expectSameRuns(fileURLToPath(new URL(`../../${folder}`, import.meta.url)), '2B.1');
});
