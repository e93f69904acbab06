import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { subjectsText } from '../../practice/own-scenarios/test-subjects.ts';
import { makeSubjects } from '../../publish/handout/lab-2t/subjects.ts';
import { ROOT } from '../../sandbox/root.ts';
import { type Printed, raftLab } from '../../testing/run.test-helper.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-lab-2t-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** One correct Raft and one wrong one, to save time. */
const small = join(folder, 'panel.json');
beforeAll(async () => {
  const { rafts } = await makeSubjects();
  const few = rafts.filter(({ id }) => ['plain', 'one-heartbeat-only'].includes(id));
  writeFileSync(small, subjectsText({ version: 1, rafts: few }));
});

function lab2T(text: string, subjects = small, ...others: readonly string[]): Promise<Printed> {
  const file = join(folder, 'scenarios.ts');
  writeFileSync(file, text);
  return raftLab('lab', '2T', '--file', file, '--subjects', subjects, ...others);
}

const SCENARIO = `{ id: 'T.1', name: 'one', seeds: 1, sometimes: [], setup: () => ({ servers: ['a', 'b'] }),
  play(world) { const first = world.expect('a leader', () => world.leader());
    world.watch(5000, { id: 'stays' }, () => world.leader() === first ? null : 'it fell'); } }`;

describe('lab 2T', () => {
  it('ends with exit code 0 if every wrong Raft is exposed', async () => {
    const { code, text } = await lab2T(`export const scenarios = [${SCENARIO}];`);
    expect(text).toMatch(/\nLab 2T: 1 of 1 wrong Rafts are exposed, and 0 of 1 correct .*\n$/);
    expect(code).toBe(0);
  });

  it('ends with exit code 1 if a scenario is set aside', async () => {
    const bad = SCENARIO.replace('T.1', 'T.2').replace('world.expect', 'world.hope');
    const { code, text } = await lab2T(`export const scenarios = [${SCENARIO}, ${bad}];`);
    expect(text).toMatch(/T\.2 one is set aside[\s\S]* world\.hope is not a function/);
    expect(code).toBe(1);
  });

  it.each([
    [
      'scenarios of another lab',
      `export { agreement as scenarios } from '${ROOT}labs/2B/agreement.ts';`,
      /imports labs\/2B\/[\w.-]+\. Import no file of another lab/,
    ],
    ['a file without scenarios', 'export {};', /it must have `export const scenarios/],
  ])('refuses %s', async (_, source, message) => {
    const { code, text } = await lab2T(source);
    expect(text).toMatch(message);
    expect(code).toBe(2);
  });

  it('shows the steps of a failed run on one Raft, without the totals', async () => {
    const text = `export const scenarios = [${SCENARIO}, ${SCENARIO.replace('T.1', 'T.2')}];`;
    const chosen = ['--test', 'T.2', '--raft', 'one-heartbeat-only'];
    const played = await lab2T(text, small, ...chosen);
    expect(played.text).toMatch(/^exposed +wrong one-heartbeat-only, by T\.2$/m);
    expect(played.text).toContain('\n  Last steps:\n');
    expect(played.text).not.toMatch(/T\.1|plain|are exposed/);
    const unknown = await lab2T(text, small, '--raft', 'x');
    expect(unknown.text).toBe('error: There is no Raft x. To see all, leave out --raft.\n');
  });

  it('lets a file change no other file', async () => {
    const target = join(folder, 'corrections.csv');
    const { code, text } = await lab2T(
      `import { writeFileSync } from 'node:fs'; writeFileSync(${JSON.stringify(target)}, '');`,
    );
    expect(text).toContain('scenarios.ts:1: a scenario cannot import node:fs');
    expect([code, existsSync(target)]).toEqual([2, false]);
  });

  it('refuses a file without Rafts', async () => {
    const none = join(folder, 'none.json');
    writeFileSync(none, '{}');
    const { text } = await lab2T('', none);
    expect(text).toContain('contains no Rafts. To make the file: npx raft-lab kit subjects');
  });
});
