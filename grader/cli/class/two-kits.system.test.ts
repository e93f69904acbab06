import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { manifestText, regradeOf } from '../../class/manifest.ts';
import { readManifest } from '../../class/upgrade/manifest.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { Term } from './term.test-helper.ts';

it('the gradebook and the report say that two kits have graded, also after a second regrade', async () => {
  const term = new Term();
  const results = term.results('results', ['2A'], [{ id: 'bob' }], 1);
  const own = readManifest(readFileSync(term.at('results/manifest.json')), 'manifest.json');
  const upgraded = { ...own, regrade: regradeOf({ ...own, kitHash: 'old' }, 'latest') };
  for (const from of [own, upgraded]) {
    const manifest = { ...own, regrade: regradeOf(from, 'latest') };
    term.write('results/manifest.json', manifestText(manifest));
    await raftLab('class', 'report', results);
    const report = readFileSync(term.at('results/report.html'), 'utf8');
    for (const text of [report, (await term.gradebook(results)).text])
      expect(text.includes('can come from another version')).toBe(from === upgraded);
  }
});
