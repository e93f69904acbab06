import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sentence } from '../../run/report/blocks.ts';
import { plainText } from '../../run/report/plain-text.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { filesOfRelease } from '../../testing/releases/releases.test-helper.ts';
import { readReports, reportsFileOf, reportsText } from './reports-file.ts';

it.each(['utf8', 'utf16le'] as const)(
  'results that were saved again in %s keep their reports',
  (encoding) => {
    const file = join(temporaryFolder(), 'grade.json');
    const run = resultWithoutRun({ scenario: '2A.1', seed: 1 }, 'crashed', 'It threw.');
    const reports = [{ run, steps: [sentence('Last steps:')] }];
    writeFileSync(file, '{"earned": 1}');
    writeFileSync(reportsFileOf(file), reportsText(file, reports));
    writeFileSync(file, '\uFEFF{"earned": 1}\r\n', encoding);
    expect(readReports(file)).toEqual(reports);
  },
);

it('the reports of release 0.16.0 keep their lines', () => {
  const file = filesOfRelease('0.16.0')('grade.json');
  const [stored] = JSON.parse(readFileSync(reportsFileOf(file), 'utf8')).reports;
  expect(stored.keySteps.length).toBeGreaterThan(1);
  expect(plainText(readReports(file)[0]?.keySteps ?? [])).toEqual(stored.keySteps);
});
