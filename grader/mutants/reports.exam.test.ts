/** Where the reports of all mutants of labs 2A to 2D point. `go/reports.exam.test.ts` has their twins in Go. */
import { expect, it } from 'vitest';
import { earlyElectionIn } from '../grade/debug/early-election.ts';
import { load } from '../grade/sandbox/load.ts';
import { play } from '../run/play.ts';
import { firstNeglectedDuty } from '../run/report/stall/neglected-duties.ts';
import { LONG_MS, shard } from '../testing/exam.test-helper.ts';
import {
  aimOf,
  type CensusRow,
  changedLines,
  describeCensus,
  firstReport,
  listMisses,
  medianRows,
  shareOf,
} from './census.test-helper.ts';
import { labsOf } from './labs.ts';
import { mutants } from './mutants.ts';
import { allEditsOf, codeOf, folderOf } from './mutation-test.ts';
import { mutantWith } from './rafts.test-helper.ts';
import { variants } from './variants.ts';

const ALL = { name: 'all mutants', chosen: mutants.filter(({ lab }) => lab <= '2D'), share: 0.85 };

/** Each of them needs another way to choose the step or the line. */
const SAMPLE = {
  name: 'a sample',
  chosen: [
    'answers-every-answer',
    'candidate-names-its-commit-index',
    'deposed-leader-sleeps',
    'installs-and-does-not-restore',
    'leader-outlives-its-term',
    'longest-log-wins',
    'match-index-from-its-own-end',
    'one-heartbeat-only',
    'vote-persisted-only-with-the-term',
  ].map((id) => mutantWith(id)),
  share: 1,
};

// The figures need all mutants, so they are one case.
it.each(shard([ALL], [SAMPLE]))(
  'the reports of $name point at the changed function',
  { timeout: 2 * LONG_MS },
  async ({ chosen, share }) => {
    const reports: CensusRow[] = [];
    for (const mutant of chosen) {
      const report = firstReport(mutant, load(await codeOf(mutant)));
      const changed = changedLines(
        folderOf(mutant),
        allEditsOf({ ...mutant, edits: [] }),
        allEditsOf(mutant),
      );
      reports.push({ id: mutant.id, ...report, ...aimOf(report.text, changed) });
    }
    console.info(describeCensus(reports));
    expect(shareOf(reports, 'sentence')).toBeGreaterThanOrEqual(share);
    expect(shareOf(reports, 'other')).toBeLessThanOrEqual(0.03);
    if (chosen === ALL.chosen) {
      await expect(listMisses(reports)).toMatchFileSnapshot('reports/missed-mutants.txt');
      expect(medianRows(reports)).toBeLessThanOrEqual(25);
    }
    expect(reports.filter(({ named }) => named > 6)).toEqual([]);
    expect(reports.filter(({ text }) => /\{\\?"\w+\\?":/.test(text))).toEqual([]);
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
      if (neglected !== null) return `${scenario.id} #${neglected.step.n} ${neglected.text}`;
      const early = earlyElectionIn(recording?.events.filter((one) => one.kind === 'step') ?? []);
      return early === null ? [] : `${scenario.id} #${early.event.n} ${early.remark}`;
    });
  expect(blamed).toEqual([]);
});
