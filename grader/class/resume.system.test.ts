import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { filesOf, newFolder, SCENARIOS, writeClass, writeMutant } from './samples.test-helper.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** The moment to kill a grading: some milliseconds after some lines of output. */
interface Moment {
  readonly lines: number;
  readonly ms: number;
}

/** Grades with the command line, and kills the process at a moment, if there is one. No temporary file may be left. */
async function grade(
  { folder, out }: { readonly folder: string; readonly out: string },
  moment: Moment | null,
): Promise<{ readonly code: number | null; readonly graded: readonly string[] }> {
  const args = [
    'grader/cli/raft-lab.mjs',
    'class',
    'grade',
    folder,
    '--out',
    out,
    '--resume',
    '--jobs',
    '2',
  ];
  const temporary = newFolder();
  const child = spawn(process.execPath, [...args, '--seeds', '1', '--scenario', ...SCENARIOS], {
    cwd: ROOT,
    env: { ...process.env, TMPDIR: temporary },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let text = '';
  let armed = false;
  const arm = async (): Promise<void> => {
    if (armed || moment === null || text.split('\n').length <= moment.lines) return;
    armed = true;
    await wait(moment.ms);
    child.kill('SIGKILL');
  };
  child.stdout.setEncoding('utf8').on('data', (more: string) => {
    text += more;
    void arm();
  });
  void arm();
  const [code] = await once(child, 'close');
  // A shell removes the files a moment later. If it does not, the test ends by its own limit.
  while (readdirSync(temporary).length > 0) await wait(10);
  const graded = [...text.matchAll(/^\[ *\d+\/\d+\] (\S+) /gm)].map(([, id = '']) => id);
  return { code, graded };
}

it('a grading that is killed at random moments and resumed loses nothing and repeats nothing', async () => {
  const folder = writeClass();
  for (const id of ['fay', 'gus', 'hal'])
    writeMutant(folder, { id, mutant: 'votes-for-everybody' });
  const uninterrupted = join(newFolder(), 'results');
  expect((await grade({ folder, out: uninterrupted }, null)).code).toBe(0);
  const whole = filesOf(uninterrupted);
  const out = join(newFolder(), 'results');
  const random = (most: number): number => Math.floor(Math.random() * most);
  const lines = [0, 1, 1, 2, 2, 2];
  const moments = lines.map(
    (line): Moment => ({ lines: line, ms: random(line === 0 ? 1_500 : 300) }),
  );
  const graded: string[] = [];
  for (const moment of moments) {
    graded.push(...(await grade({ folder, out }, moment)).graded);
  }
  const last = await grade({ folder, out }, null);
  graded.push(...last.graded);
  const context = JSON.stringify(moments);
  expect(last.code, context).toBe(0);
  expect(filesOf(out), context).toEqual(whole);
  expect(new Set(graded).size, `graded twice: ${graded.join(' ')}, ${context}`).toBe(graded.length);
  expect(existsSync(join(out, 'timings.csv'))).toBe(true);
});
