import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, vi } from 'vitest';
import { Stream } from '../sim/random.ts';
import { describeSlow, LONG_MS } from '../testing/exam.test-helper.ts';
import { filesOf, newFolder, SCENARIOS, writeClass, writeMutant } from './samples.test-helper.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Returns the URL of a module that kills its process after a number of changes to the files in a folder. */
function killer(folder: string, changes: number): string {
  return `data:text/javascript,${encodeURIComponent(`
    import fs from 'node:fs';
    import { syncBuiltinESMExports } from 'node:module';
    let left = ${changes};
    const count = (path) => {
      if (String(path).startsWith(${JSON.stringify(folder)}) && --left === 0) process.kill(process.pid, 'SIGKILL');
    };
    for (const name of ['appendFile', 'rename', 'writeFile']) {
      const change = fs.promises[name];
      fs.promises[name] = (path, ...rest) => change(path, ...rest).then(() => count(path));
    }
    const { writeFile, writeFileSync } = fs;
    fs.writeFile = (path, content, options, done) =>
      writeFile(path, content, options, (error) => {
        count(path);
        done(error);
      });
    fs.writeFileSync = (path, ...rest) => {
      writeFileSync(path, ...rest);
      count(path);
    };
    syncBuiltinESMExports();`)}`;
}

/** Grades with the command line, and kills the process at a moment, if there is one. No temporary file may be left. */
async function grade(
  { folder, out }: { readonly folder: string; readonly out: string },
  moment: number | null,
): Promise<{ readonly code: number | null; readonly graded: readonly string[] }> {
  const args = [
    ...(moment === null ? [] : ['--import', killer(out, moment)]),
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
  // Each folder would get a salt of its own.
  const selection = ['--salt', 'pepper', '--seeds', '1', '--scenario', ...SCENARIOS];
  const temporary = newFolder();
  const child = spawn(process.execPath, [...args, ...selection], {
    cwd: ROOT,
    env: { ...process.env, TMPDIR: temporary },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (more: string) => {
    text += more;
  });
  const [code] = await once(child, 'close');
  // A shell removes the files a moment later.
  await vi.waitUntil(() => readdirSync(temporary).length === 0, LONG_MS);
  const graded = [...text.matchAll(/^\[ *\d+\/\d+\] (\S+) /gm)].map(([, id = '']) => id);
  return { code, graded };
}

describeSlow('a class', () => {
  it('a grading that is killed at random moments and resumed loses nothing and repeats nothing', async () => {
    const folder = writeClass();
    for (const id of ['fay', 'gus', 'hal'])
      writeMutant(folder, { id, mutant: 'votes-for-everybody' });
    const uninterrupted = join(newFolder(), 'results');
    expect((await grade({ folder, out: uninterrupted }, null)).code).toBe(0);
    const whole = filesOf(uninterrupted);
    const out = join(newFolder(), 'results');
    const random = new Stream('1', 'kills');
    // The first kill comes before the folder has a manifest.
    const moments = [1, ...Array.from({ length: 5 }, () => random.int(2, 40))];
    const graded: string[] = [];
    for (const moment of moments) {
      const killed = await grade({ folder, out }, moment);
      expect(killed.code, `killed after change ${moment}`).toBeNull();
      graded.push(...killed.graded);
    }
    const last = await grade({ folder, out }, null);
    graded.push(...last.graded);
    const context = JSON.stringify(moments);
    expect(last.code, context).toBe(0);
    expect(filesOf(out), context).toEqual(whole);
    expect(new Set(graded).size, `graded twice: ${graded.join(' ')}, ${context}`).toBe(
      graded.length,
    );
    expect(existsSync(join(out, 'timings.csv'))).toBe(true);
  });
});
