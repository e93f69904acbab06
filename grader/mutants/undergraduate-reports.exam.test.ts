/** Where the reports point in a second style of code. */
import { expect, it } from 'vitest';
import { bundle, type Edit } from '../grade/sandbox/bundle.ts';
import { load } from '../grade/sandbox/load.ts';
import { describeSlow, LONG_MS } from '../testing/exam.test-helper.ts';
import { scenariosUpTo } from './omissions.test-helper.ts';
import {
  type CensusRow,
  censusRow,
  checkCensus,
  type FirstReport,
  firstReportIn,
  listMisses,
} from './reports/census.test-helper.ts';
import { UNDERGRADUATE_MISTAKES, undergraduateRaft } from './undergraduate.test-helper.ts';

async function firstReportOf(
  id: string,
  folder: string,
  edits: readonly Edit[],
): Promise<FirstReport | null> {
  const { lab, scenarios } = scenariosUpTo(id);
  return firstReportIn(lab, scenarios, load(await bundle(folder, { edits, isQuoted: true })));
}

describeSlow("the census in an undergraduate's style", () => {
  it('misses only the known cases', { timeout: LONG_MS }, async () => {
    const folder = await undergraduateRaft();
    const reports: CensusRow[] = [];
    for (const [lab, mistakes] of Object.entries(UNDERGRADUATE_MISTAKES)) {
      // Otherwise a report could be about another mistake.
      expect(await firstReportOf(lab, folder, []), lab).toBeNull();
      for (const [id, wrong] of Object.entries(mistakes)) {
        const report = await firstReportOf(lab, folder, wrong);
        expect.soft(report, id).not.toBeNull();
        if (report !== null) reports.push(await censusRow(id, report, { folder, wrong }));
      }
    }
    checkCensus("An undergraduate's style", reports, [29, 29]);
    await expect(listMisses(reports)).toMatchFileSnapshot('reports/missed-undergraduate.txt');
  });
});
