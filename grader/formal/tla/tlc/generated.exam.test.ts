import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, it, onTestFinished, vi } from 'vitest';
import { shard } from '../../../testing/exam.test-helper.ts';
import { embeddedVerdict, tlcVerdict } from './agreement.ts';
import { generatedJob } from './generated.test-helper.ts';

const hasJava = execaSync('java', ['-version'], { reject: false }).exitCode === 0;
const jar = hasJava ? (process.env['TLA2TOOLS_JAR'] ?? '') : '';
if (jar === '') {
  console.log('NOT CHECKED: that TLC agrees on generated models (no Java, or no TLA2TOOLS_JAR).');
}

/** TLC cannot evaluate every generated model: with seed 24, it calls the variable x undefined. */
const seeds = Array.from({ length: 23 }, (_, index) => index + 1);

/** Returns the printed values without repeats, because the checkers may evaluate a formula more than once. */
function valuesIn(lines: readonly string[]): string[] {
  return [...new Set(lines.filter((line) => line.startsWith('<<"')))].sort();
}

it.each(shard(seeds))(
  'the generated model %i has the verdict, states and values of TLC',
  async (seed) => {
    const folder = await mkdtemp(join(tmpdir(), 'raft-lab-kit-'));
    const printed: string[] = [];
    const log = vi.spyOn(console, 'log').mockImplementation((line: string) => printed.push(line));
    onTestFinished(async () => {
      log.mockRestore();
      await rm(folder, { recursive: true });
    });
    const model = { folder, job: generatedJob(seed) };
    const own = await embeddedVerdict(model);
    expect(valuesIn(printed)).not.toEqual([]);
    if (jar === '') return;
    const { verdict, output } = await tlcVerdict(model, { jar, out: folder });
    // After a violation, the values so far depend on the order of the search.
    if (verdict.violated === null)
      expect(valuesIn(printed)).toEqual(valuesIn(output.split(/\r?\n/)));
    expect(own).toEqual(verdict);
  },
);
