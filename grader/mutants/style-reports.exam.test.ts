/** Where the reports point in five students' styles of code. */
import { expect, it } from 'vitest';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { load } from '../sandbox/load/load.ts';
import { describeSlow, LONG_MS } from '../testing/exam.test-helper.ts';
import { CLASSES_MISTAKES, classesRaft } from './classes.test-helper.ts';
import { FUNCTIONAL_MISTAKES, functionalRaft } from './functional.test-helper.ts';
import { scenariosUpTo } from './omissions.test-helper.ts';
import {
  type CensusRow,
  censusRow,
  checkCensus,
  type FirstReport,
  firstReportIn,
  listMisses,
} from './reports/census.test-helper.ts';
import { MIT_MISTAKES, mitRaft, UNSEEN_MIT_MISTAKES } from './reports/mit.test-helper.ts';
import { ROLES_MISTAKES, rolesRaft, UNSEEN_MISTAKES } from './roles.test-helper.ts';
import { UNDERGRADUATE_MISTAKES, undergraduateRaft } from './undergraduate.test-helper.ts';

async function firstReportOf(
  id: string,
  folder: string,
  edits: readonly Edit[],
): Promise<FirstReport | null> {
  const { lab, scenarios } = scenariosUpTo(id);
  // Searches are slow, so only a mistake that passes all else gets them.
  const searches = lab.scenarios.filter(({ search }) => search && edits.length > 0);
  return firstReportIn(
    lab,
    [...scenarios, ...searches],
    load(await bundle(folder, { edits, isQuoted: true })),
  );
}

describeSlow("the census in students' styles", () => {
  it.each([
    ['undergraduate', undergraduateRaft, UNDERGRADUATE_MISTAKES, [23, 29]],
    ['classes', classesRaft, CLASSES_MISTAKES, [24, 28]],
    ['roles', rolesRaft, ROLES_MISTAKES, [39, 45]],
    ['roles-unseen', rolesRaft, UNSEEN_MISTAKES, [31, 35]],
    ['functional', functionalRaft, FUNCTIONAL_MISTAKES, [24, 28]],
    ['mit', mitRaft, MIT_MISTAKES, [42, 44]],
    ['mit-unseen', mitRaft, UNSEEN_MIT_MISTAKES, [21, 24]],
  ] as const)(
    'misses only the known cases: %s',
    { timeout: LONG_MS },
    async (style, writeRaft, all, floors) => {
      const folder = await writeRaft();
      const reports: CensusRow[] = [];
      for (const [lab, mistakes] of Object.entries(all)) {
        // Otherwise a report could be about another mistake.
        expect(await firstReportOf(lab, folder, []), lab).toBeNull();
        for (const [id, wrong] of Object.entries(mistakes)) {
          const report = await firstReportOf(lab, folder, wrong);
          expect.soft(report, id).not.toBeNull();
          if (report !== null) reports.push(await censusRow(id, report, { folder, wrong }));
        }
      }
      checkCensus(style, reports, floors);
      await expect(listMisses(reports)).toMatchFileSnapshot(`reports/missed-${style}.txt`);
    },
  );
});
