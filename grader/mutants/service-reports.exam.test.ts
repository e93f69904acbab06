/** Where the reports of lab 3 point, for the wrong services and for omissions in the step-by-step solution. */
import { expect, it } from 'vitest';
import { describeSlow, LONG_MS } from '../testing/exam.test-helper.ts';
import {
  type CensusRow,
  checkCensus,
  listMisses,
  type PictureFloors,
} from './reports/census.test-helper.ts';
import {
  furtherMistakes,
  mutantMistakes,
  omissionMistakes,
  type ServiceMistake,
  serviceRowOf,
} from './reports/service-census.test-helper.ts';

async function rowsOf(mistakes: readonly ServiceMistake[]): Promise<readonly CensusRow[]> {
  const reports: CensusRow[] = [];
  for (const mistake of mistakes) {
    const row = await serviceRowOf(mistake);
    if (row === null) continue;
    const [_verdict, ...code] = row.text.split('\n');
    expect.soft(code.join(), row.id).not.toMatch(/service.(map|effects)\.ts/);
    reports.push(row);
  }
  return reports;
}

const FLOORS: Readonly<Record<string, PictureFloors>> = {
  '3A': [35, 43],
  '3B': [21, 26],
  '3C': [47, 53],
  '3D': [31, 57],
};

describeSlow('the census of lab 3', () => {
  it.each(Object.entries(FLOORS))(
    'misses only the known cases of %s',
    { timeout: LONG_MS },
    async (lab, floors) => {
      const omissions = (await omissionMistakes()).filter(({ step }) => step.startsWith(lab));
      const groups = {
        'Wrong services': [...mutantMistakes(lab), ...furtherMistakes(lab)],
        Omissions: omissions,
      };
      const all: CensusRow[] = [];
      const parts: string[] = [];
      for (const [name, mistakes] of Object.entries(groups)) {
        const reports = await rowsOf(mistakes);
        const named = reports.filter(({ kind }) => kind === 'sentence');
        const hits = `${named.length} of their reports name the changed function`;
        parts.push(
          `${name}: ${reports.length} of ${mistakes.length} fail, and ${hits}.\n${listMisses(reports)}`,
        );
        all.push(...reports);
      }
      checkCensus(`Lab ${lab}`, all, floors);
      await expect(parts.join('\n')).toMatchFileSnapshot(`reports/missed-${lab}.txt`);
    },
  );
});
