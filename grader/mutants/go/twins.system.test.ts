import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { goCopy } from '../../testing/go.test-helper.ts';
import { expectFailureOfTwin } from './compare.test-helper.ts';
import { goTwins } from './twins.test-helper.ts';

it('the edits of all wrong Rafts fit the Go solution', () => {
  expect(Object.values(goTwins).map((edits) => goCopy(edits))).toHaveLength(11);
});

it('a Raft in Go that panics fails like its twin, and the report names the line', async () => {
  const { text, folder } = await expectFailureOfTwin('search-for-a-term-runs-below-the-snapshot');
  const lines = readFileSync(join(folder, 'log.go'), 'utf8').split('\n');
  const line = lines.findIndex((one) => one.includes('s.Log[s.offsetOf(index-1)]')) + 1;
  expect(text).toMatch(new RegExp(`\\blog\\.go:${line}\\b`));
});
