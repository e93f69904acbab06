/** Where the reports point if the step-by-step solution lacks one of its parts. */
import { expect, it } from 'vitest';
import { describeSlow, LONG_MS } from '../testing/exam.test-helper.ts';
import { allOmissions, censusRowOf } from './omissions.test-helper.ts';
import {
  type CensusRow,
  checkCensus,
  listMisses,
  medianRows,
} from './reports/census.test-helper.ts';

describeSlow('the census of omissions', () => {
  it('misses only the known cases', { timeout: 2 * LONG_MS }, async () => {
    const reports: CensusRow[] = [];
    for (const versions of await allOmissions()) {
      const row = await censusRowOf(versions);
      if (row !== null) reports.push(row);
    }
    checkCensus('Omissions', reports, [142, 149]);
    await expect(listMisses(reports)).toMatchFileSnapshot('reports/missed-omissions.txt');
    expect(medianRows(reports)).toBeLessThanOrEqual(29);
  });
});
