import { defineConfig } from 'vitest/config';

/** `npm test` runs the labs on the reference, `npx raft-lab lab --ui` on the student's folder. */
const submission = process.env['RAFT_LAB_SUBMISSION'] ?? 'reference';

/** A test that hangs ends after five minutes. Under `test:all`, a few slow tests set a longer limit themselves. */
const TIMEOUT_MS = 300_000;

/** Test files share a process, which halves the time to load them. */
const shared = { testTimeout: TIMEOUT_MS, hookTimeout: TIMEOUT_MS, isolate: false };

export default defineConfig(({ mode }) => ({
  test: {
    // `npm run test:all` sets the mode, because cmd.exe cannot set a variable in front of a command.
    env: mode === 'all' ? { RAFT_LAB_TESTS: 'all' } : {},
    // Vitest leaves one core free, which is half of a small machine.
    maxWorkers: '100%',
    globalSetup: 'grader/temporary-folder.test-helper.ts',
    // A submission is bundled by the engine and not imported by the suites, so vitest must be told to watch it.
    forceRerunTriggers: [`**/${submission}/**/*.ts`, '**/vitest.config.*'],
    projects: [
      {
        test: {
          name: 'reference',
          include: ['reference/**/*.test.ts', 'skeleton/**/*.test.ts'],
          // This example fails until a student has written the handler. A students' folder runs it.
          exclude: ['skeleton/election.test.ts'],
          ...shared,
        },
      },
      { test: { name: 'grader', include: ['grader/**/*.test.ts'], ...shared } },
      {
        test: {
          name: 'labs',
          include: ['labs/**/*.test.ts'],
          env: { RAFT_LAB_SUBMISSION: submission },
          ...shared,
        },
      },
    ],
  },
}));
