import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { buildPrograms, builtName } from '../grade/build.ts';
import { textsIn } from '../output/disk.test-helper.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { raftLab } from '../testing/run.test-helper.ts';

// The worker of this installation is damaged.
const damaged = temporaryFolder();
beforeAll(async () => {
  const { reader } = await buildPrograms();
  copyFileSync(reader, join(damaged, builtName('grader/cli/entries/reader.ts')));
  writeFileSync(join(damaged, builtName('grader/cli/entries/worker.ts')), 'function serve() {');
});

let folder = '';
beforeEach(() => {
  folder = temporaryFolder();
  vi.stubEnv('RAFT_LAB_BUILT', damaged); // `raftLab` restores it.
});

async function expectRefusal(...args: readonly string[]): Promise<void> {
  const { code, text } = await raftLab(...args);
  expect(text).toMatch(/^installation error: a worker cannot start .*\n$/m);
  expect(text).not.toMatch(/points|\n\s+at /);
  expect(code).toBe(2);
}

it('grade leaves no results file', async () => {
  const json = join(folder, 'results.json');
  await expectRefusal('grade', 'skeleton', '--scenario', '2A.1', '--jobs', '1', '--json', json);
  expect(existsSync(json)).toBe(false);
});

it.each([[[]], [['--to', 'gradescope']]])(
  'grade %s leaves an earlier score only under another name',
  async (to) => {
    const json = join(folder, 'results.json');
    writeFileSync(json, 'earlier');
    await expectRefusal('grade', 'skeleton', '--lab', '2A', '--json', json, ...to);
    expect(Object.entries(textsIn(folder))).toEqual([
      [expect.stringMatching(/^results\.json\.earlier-/), 'earlier'],
    ]);
  },
);

it.each(['--out', '--check'])('class grade %s stores nothing', async (flag) => {
  const [submissions, out] = [join(folder, 'class'), join(folder, 'results')];
  mkdirSync(join(submissions, 'ada'), { recursive: true });
  writeFileSync(join(submissions, 'ada', 'notes.txt'), 'no Raft');
  await expectRefusal('class', 'grade', submissions, ...(flag === '--out' ? [flag, out] : [flag]));
  expect(existsSync(out)).toBe(false);
});

it('doctor says what is wrong', async () => {
  const { code, text } = await raftLab('doctor');
  expect(text).toMatch(/^ {2}ses: does not work here: a worker cannot start .*SyntaxError/m);
  expect(code).toBe(1);
});
