/** Compares a grading in Go with one in TypeScript, and measures `lab --watch` in Go. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findGo } from '../grade/go/toolchain.ts';
import type { Edit } from '../sandbox/compile/bundle.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { ROOT } from '../sandbox/root.ts';
import { costIn, GO_SOLUTION, line } from './grading.ts';
import { median } from './median.ts';
import { measureSaves } from './watch.ts';

const ROUNDS = 3;
/** An edit that puts a bug into the model solution in Go: it votes for a candidate whose log is not up to date. */
export const ANY_LOG: Edit = {
  file: 'election.go',
  find: 'grant = grant && s.isUpToDate(',
  replace: '_ = s.isUpToDate(',
};

const LAB_3 = ['--lab', '3A', '3B', '3C', '3D', '--jobs', '1'];

/** @param scenarios - The scenarios to grade; all of labs 2A to 2E if there are none. */
export async function* measureGo(scenarios: readonly string[]): AsyncGenerator<string> {
  if (scenarios.length === 0) yield* compareLanguages('a whole grading', []);
  else yield* compareLanguages(scenarios.join(', '), ['--scenario', ...scenarios]);
  yield '';
  const name = 'a Raft in Go that votes for any log';
  yield* measureSaves({ folder: wrongGoRaft(), lab: '2B', file: ANY_LOG.file, name });
}

export function measureGoService(): AsyncGenerator<string> {
  return compareLanguages('labs 3A to 3D (goal: 4.4)', LAB_3);
}

/**
 * Grades the solution in Go and the reference in turns, and yields the ratios of their processor times.
 *
 * @param choice - The options of `grade` that select labs or scenarios.
 */
async function* compareLanguages(what: string, choice: readonly string[]): AsyncGenerator<string> {
  const { version } = findGo();
  const seconds = async (folder: string, options: readonly string[]): Promise<number> =>
    (await costIn(ROOT, ['grade', folder, ...options])).processor;
  // A short grading warms up, because the first one builds the kit's commands and the standard library of Go.
  await seconds(GO_SOLUTION, ['--scenario', choice === LAB_3 ? '3A.1' : '2A.1']);
  const ratios: number[] = [];
  for (let round = 1; round <= ROUNDS; round++) {
    const typescript = await seconds('reference', choice);
    const go = await seconds(GO_SOLUTION, choice);
    ratios.push(go / typescript);
    yield line(go / typescript, `round ${round} (${go.toFixed(2)} s / ${typescript.toFixed(2)} s)`);
  }
  yield line(
    median(ratios, (ratio) => ratio),
    `${what}: processor time of all processes, Go ${version} / TypeScript, the median`,
  );
}

function wrongGoRaft(): string {
  const folder = temporaryFolder();
  cpSync(join(ROOT, GO_SOLUTION), folder, { recursive: true });
  const text = readFileSync(join(folder, ANY_LOG.file), 'utf8');
  if (!text.includes(ANY_LOG.find))
    throw new Error(`${GO_SOLUTION}/${ANY_LOG.file} lacks ${ANY_LOG.find}`);
  writeFileSync(join(folder, ANY_LOG.file), text.replace(ANY_LOG.find, ANY_LOG.replace));
  return folder;
}
