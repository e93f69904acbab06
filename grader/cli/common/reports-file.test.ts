import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../grade/process/cleanup.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { readReports, reportsFileOf, reportsText } from './reports-file.ts';

it.each(['utf8', 'utf16le'] as const)(
  'results that were saved again in %s keep their reports',
  (encoding) => {
    const file = join(temporaryFolder(), 'grade.json');
    const run = resultWithoutRun({ scenario: '2A.1', seed: 1 }, 'crashed', 'It threw.');
    const reports = [{ run, steps: ['#1 s1 starts'] }];
    writeFileSync(file, '{"earned": 1}');
    writeFileSync(reportsFileOf(file), reportsText(file, reports));
    writeFileSync(file, '\uFEFF{"earned": 1}\r\n', encoding);
    expect(readReports(file)).toEqual(reports);
  },
);
