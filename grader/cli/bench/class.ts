/** Measures how `class grade --check` and `class report` scale with the size of a class. */
import { join, resolve } from 'node:path';
import { temporaryFolder } from '../../grade/process/cleanup.ts';
import { inKit } from '../places.ts';
import { writeExport, writeResults, writeSamples } from './class-data.ts';
import { type Cost, costOf } from './cost.ts';

const [SMALL, LARGE] = [200, 2_000];

/** @param parts - `check`, `report` or both. */
export async function* measureClass(parts: readonly string[]): AsyncGenerator<string> {
  const folder = temporaryFolder();
  const run = async (...args: readonly string[]): Promise<Cost> => {
    const cost = await costOf(
      process.execPath,
      [resolve(inKit('grader/cli/raft-lab.mjs')), 'class', ...args],
      folder,
    );
    if (cost.failed)
      throw new Error(`class ${args.join(' ')} failed: ${cost.output.slice(-1_000)}`);
    return cost;
  };
  if (parts.includes('check')) {
    yield* compareSizes('class grade --check', async (size) => {
      const path = join(folder, `export-${size}`);
      await writeExport(path, size);
      return run(
        'grade',
        join(path, 'submissions'),
        '--check',
        '--roster',
        join(path, 'class.csv'),
      );
    });
  }
  if (parts.includes('report')) {
    yield 'Grading four Rafts, from which the results of the classes are made.';
    await writeSamples(join(folder, 'samples'));
    await run(
      'grade',
      'samples',
      '--seeds',
      '1',
      '--traces',
      '1',
      '--sandbox',
      'none',
      '--out',
      'graded',
    );
    yield* compareSizes('class report', async (size) => {
      const path = join(folder, `results-${size}`);
      await writeResults(join(folder, 'graded'), path, size);
      return run('report', path);
    });
  }
}

async function* compareSizes(
  name: string,
  measure: (size: number) => Promise<Cost>,
): AsyncGenerator<string> {
  const line = (size: number, { processor, memory }: Cost): string =>
    `${name}, ${size} submissions: ${processor.toFixed(1)} s of processor time, ${memory.toFixed(0)} MB`;
  const small = await measure(SMALL);
  yield line(SMALL, small);
  const large = await measure(LARGE);
  yield line(LARGE, large);
  const ratio = (of: 'processor' | 'memory'): string => (large[of] / small[of]).toFixed(1);
  yield `${name}: ${ratio('processor')} times the time (goal: 12), ${ratio('memory')} times the memory (goal: 3)`;
}
