import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { defineConfig, type TestProjectConfiguration } from 'vitest/config';

/** The name of a test file decides its tier, see docs/contributors/contributing.md. Each tier is a project. */
const TIERS = {
  unit: {
    include: ['{grader,labs,reference,skeleton}/**/*.test.ts'],
    // The example in the skeleton fails until a student has written the handler.
    exclude: [
      '**/*.{smoke,system,exam}.test.ts',
      'labs/*/lab.test.ts',
      'skeleton/election.test.ts',
    ],
  },
  labs: { include: ['labs/*/lab.test.ts'] },
  smoke: { include: ['grader/**/*.smoke.test.ts'] },
  system: { include: ['{grader,labs}/**/*.system.test.ts'] },
  exam: { include: ['{grader,labs}/**/*.exam.test.ts'] },
};

/** The tiers of each `--mode`. The default mode is `test`. */
const MODES: Readonly<Record<string, readonly string[]>> = {
  test: ['unit', 'labs', 'smoke'],
  system: ['system'],
  exam: ['exam'],
  all: Object.keys(TIERS),
};

/** A test that hangs ends after five minutes. A few slow tests set a longer limit themselves. */
const TIMEOUT_MS = 300_000;

/** The system tests and catalogues that need Go. */
const WITH_GO = ['**/{go,etcd}{,-*}.{system,exam}.test.ts', '**/go/*.{system,exam}.test.ts'];

/** Returns the files that cannot run on this machine, and says so. */
function impossibleIn(mode: string): string[] {
  if (mode === 'test' || spawnSync('go', ['version']).status === 0) return [];
  console.warn('NOT CHECKED: RAFTS IN GO: the command go is missing');
  return WITH_GO;
}

const shared = {
  testTimeout: TIMEOUT_MS,
  hookTimeout: TIMEOUT_MS,
  expect: { poll: { timeout: TIMEOUT_MS } },
  setupFiles: ['grader/testing/seed.test-helper.ts'],
  // Test files share a process, which halves the time to load them.
  isolate: false,
  // A concurrent test keeps a core busy.
  maxConcurrency: availableParallelism(),
};

function projectsOf(mode: string): TestProjectConfiguration[] {
  const exclude = impossibleIn(mode);
  return Object.entries(TIERS)
    .filter(([name]) => MODES[mode]?.includes(name))
    .map(([name, files]) => ({ test: { name, exclude, ...files, ...shared } }));
}

/** The labs run on the reference, or on the student's folder for `npx raft-lab lab --ui`. */
const submission = process.env['RAFT_LAB_SUBMISSION'] ?? 'reference';

export default defineConfig(({ mode }) => ({
  test: {
    // Vitest leaves one core free, which is half of a small machine.
    maxWorkers: '100%',
    globalSetup: 'grader/testing/temporary-folder.test-helper.ts',
    // A submission is bundled by the engine and not imported by the suites, so vitest must be told to watch it.
    forceRerunTriggers: [`**/${submission}/**/*.{ts,go,wasm}`, '**/vitest.config.*'],
    ...(process.env['RAFT_LAB_CI_LOGS'] === undefined
      ? {}
      : { reporters: ['default', './grader/testing/ci-reporter.test-helper.ts'] }),
    projects: projectsOf(mode),
  },
}));
