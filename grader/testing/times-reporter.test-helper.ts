/** A reporter for `.ci/run`. It adds a line for each test file to the file `RAFT_LAB_TIMES`. */
import { appendFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';

export default class TimesReporter implements Reporter {
  /** Writes the seconds with imports and hooks; the passed, failed and skipped tests; and the path. */
  onTestModuleEnd(file: TestModule): void {
    const { collectDuration, duration } = file.diagnostic();
    const seconds = ((collectDuration + duration) / 1_000).toFixed(1);
    const states = ['passed', 'failed', 'skipped'] as const;
    const counts = states.map((state) => [...file.children.allTests(state)].length);
    const line = [seconds, ...counts, file.relativeModuleId].join(' ');
    appendFileSync(process.env['RAFT_LAB_TIMES'] ?? '', `${line}\n`);
  }
}
