import { expect, it } from 'vitest';
import { load } from '../grade/sandbox/load.ts';
import { play } from '../run/play.ts';
import { firstNeglectedDuty } from '../run/report/stall/neglected-duties.ts';
import { LONG_MS, shard } from '../testing/exam.test-helper.ts';
import { labsOf } from './labs.ts';
import { codeOf } from './mutation-test.ts';
import { mutantWith } from './rafts.test-helper.ts';
import { type StallReport, stallReportOf } from './stall-reports.test-helper.ts';
import { STALLS } from './stalls.test-helper.ts';
import { variants } from './variants.ts';

const stalling = Object.entries(STALLS).flatMap(([scenario, ids]) =>
  ids.map((id) => ({ mutant: mutantWith(id), scenario })),
);

// The figure needs all of them, so they are one case.
it.each(shard([stalling.length], []))(
  'two thirds of %i reports of a stall name the changed function, and few others',
  { timeout: LONG_MS },
  async () => {
    const reports: StallReport[] = [];
    for (const { mutant, scenario } of stalling)
      reports.push(await stallReportOf(mutant, scenario));
    const found = reports.filter(({ isFound }) => isFound).length;
    const counts = reports.map(({ named }) => named.length).filter((count) => count > 0);
    const mean = counts.reduce((sum, count) => sum + count) / counts.length;
    console.info(
      `${found} of ${reports.length} reports name the changed function. ` +
        `${counts.length} name any: ${mean.toFixed(2)} on average, and at most ${Math.max(...counts)}.`,
    );
    expect(found / reports.length).toBeGreaterThanOrEqual(2 / 3);
    expect(mean).toBeLessThan(2);
  },
);

/** Each variant plays one in this many scenarios, and its neighbours play the others. */
const STRIDE = 12;

it.each(shard(variants))('no step of $id is said to go wrong', async (variant) => {
  const subject = load(await codeOf(variant));
  const place = variants.indexOf(variant);
  const blamed = labsOf(variant)
    .flatMap(({ scenarios }) => scenarios.filter(({ search }) => search === undefined))
    .filter((_, at) => (at + place) % STRIDE === 0)
    .flatMap((scenario) => {
      const { recording } = play({ scenario, subject, seed: 1, properties: [], record: true });
      const neglected = recording && firstNeglectedDuty(recording);
      return neglected === null ? [] : `${scenario.id} #${neglected.step.n} ${neglected.text}`;
    });
  expect(blamed).toEqual([]);
});
