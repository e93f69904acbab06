/** The report that the handout of lab 3A quotes is real. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { it, onTestFinished } from 'vitest';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import { expectQuote, withoutPlaces } from '../../testing/quotes.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

it('a service that executes a repeated request gets the report of the handout', {
  tags: 'renew',
  timeout: LONG_MS,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-3a-handout-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await raftLab('kit', 'solution', '3A', '--out', folder);
  const file = join(folder, 'service/sessions.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace('number === session.number', 'false'));
  const { text } = await raftLab('grade', folder, '--scenario', '3A.8');

  // The handout quotes the two paragraphs below the report's heading.
  const [report = ''] = /(?<=^3A\.8 .*\n)(.+\n)+\n(.+\n)+/m.exec(text) ?? [];
  expectQuote(
    { page: 'labs/3A/README.md', after: '## Failures in this lab' },
    withoutPlaces(report),
  );
});
