/** A reporter for the summary of `.ci/run`. It adds lines to two files in the folder `RAFT_LAB_CI_LOGS`. */
import { appendFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Reporter, SerializedError, TestModule } from 'vitest/node';

export default class CiReporter implements Reporter {
  /** Writes the seconds with imports and hooks; the passed, failed and skipped tests; and the path. */
  onTestModuleEnd(file: TestModule): void {
    const { collectDuration, duration } = file.diagnostic();
    const seconds = ((collectDuration + duration) / 1_000).toFixed(1);
    const states = ['passed', 'failed', 'skipped'] as const;
    const counts = states.map((state) => [...file.children.allTests(state)].length);
    log('files', [seconds, ...counts, file.relativeModuleId].join(' '));
  }

  /** Names each failure, for readers who get only the end of the output. */
  onTestRunEnd(files: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    for (const file of files) {
      const { relativeModuleId: path, children } = file;
      logFailure(path, file.errors());
      for (const suite of children.allSuites())
        logFailure(`${path} > ${suite.fullName}`, suite.errors());
      for (const test of children.allTests('failed'))
        logFailure(`${path} > ${test.fullName}`, test.result().errors ?? []);
    }
    logFailure('outside of a test', unhandled);
  }
}

function logFailure(name: string, [error]: readonly SerializedError[]): void {
  if (error === undefined) return;
  const [frame] = error.stacks ?? [];
  const place = frame === undefined ? '' : ` (${basename(frame.file)}:${frame.line})`;
  const reason = stripVTControlCharacters(error.message).replace(/\s+/g, ' ').slice(0, 300);
  log('failures', `${name}${place}: ${reason}`);
}

function log(file: 'files' | 'failures', line: string): void {
  appendFileSync(join(process.env['RAFT_LAB_CI_LOGS'] ?? '', file), `${line}\n`);
}
