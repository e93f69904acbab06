import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll } from 'vitest';
import { buildProgram } from '../../grade/build.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { writeSubmission } from '../../sandbox/submissions.test-helper.ts';
import { compileScenarios } from './compile.ts';
import { runStudentTests, type TestRun, type TestRunOptions } from './run-tests.ts';
import type { TestSubject, TestSubjects } from './test-subjects.ts';

const REFERENCE = fileURLToPath(new URL('../../../reference/', import.meta.url));

/** A leader that sends heartbeats too rarely, so that no server stays leader for long. */
const silent = {
  file: 'timing.ts',
  find: "setTimer('heartbeat', heartbeatIntervalMs)",
  replace: "setTimer('heartbeat', 100 * heartbeatIntervalMs)",
};

let program = '';

let subjects: TestSubjects = { version: 1, rafts: [] };

/** The text of a scenario. */
export function scenario(id: string, play: string, others = ''): string {
  return `{ id: '${id}', name: 'name-of-${id}', seeds: 2, sometimes: [], setup: () => ({ servers: ['a', 'b', 'c'] }),
    play(world) { ${play} }, ${others} }`;
}

export const KEEPS_ITS_LEADER = scenario(
  'keeps',
  `const leader = world.expect('a leader', () => world.leader());
   const rule = { id: 'keeps-its-leader', sentence: 'A leader stays.', paper: '§5.2' };
   world.watch(3000, rule, () => world.state(leader).role === 'leader' ? null : leader + ' fell');`,
);

export async function run(
  scenarios: readonly string[],
  change: Partial<TestRunOptions> = {},
): Promise<TestRun> {
  const text = `export const scenarios = [\n${scenarios.join(',\n')}\n];\n`;
  return runFiles({ 'mine.ts': text }, change);
}

export async function runFiles(
  files: Readonly<Record<string, string>>,
  change: Partial<TestRunOptions> = {},
): Promise<TestRun> {
  const source = join(await writeSubmission(files), 'mine.ts');
  const script = await compileScenarios(source);
  return runStudentTests({ subjects, program, script, sandbox: 'process', jobs: 2, ...change });
}

export function prepareRuns(): void {
  beforeAll(async () => {
    program = await buildProgram('grader/practice/own-scenarios/worker.ts');
    const right = { id: 'right', kind: 'right', story: 'Right.', bundle: await bundle(REFERENCE) };
    const wrong = {
      id: 'wrong',
      kind: 'wrong',
      story: 'Wrong.',
      bundle: await bundle(REFERENCE, { edits: [silent] }),
    };
    subjects = { version: 1, rafts: [right, wrong] as readonly TestSubject[] };
  });
}
