/** Where the reports of all mutants point. `go/reports.exam.test.ts` has their twins in Go. */
import { expect, it } from 'vitest';
import { earlyElectionIn } from '../diagnosis/finders/early-election.ts';
import { play } from '../run/play.ts';
import { firstNeglectedDuty } from '../run/report/stall/neglected-duties.ts';
import { load } from '../sandbox/load/load.ts';
import { describeSlow, LONG_MS, shard } from '../testing/exam.test-helper.ts';
import { labsOf } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { mutants } from './mutants.ts';
import { allEditsOf, codeOf, folderOf } from './mutation-test.ts';
import { mutantWith } from './rafts.test-helper.ts';
import {
  type CensusRow,
  censusRow,
  checkCensus,
  firstReport,
  listMisses,
  medianRows,
  type PictureFloors,
  shareOf,
} from './reports/census.test-helper.ts';
import { variants } from './variants.ts';

async function rowOf(mutant: Mutant, scenario?: string): Promise<CensusRow> {
  const report = firstReport(mutant, load(await codeOf(mutant)), scenario);
  const row = await censusRow(mutant.id, report, {
    folder: folderOf(mutant),
    right: allEditsOf({ ...mutant, edits: [] }),
    wrong: allEditsOf(mutant),
  });
  expect.soft(row.text, mutant.id).not.toMatch(/\{\\?"\w+\\?":|layer\.ts:\d+.*where/);
  expect.soft(row.named, mutant.id).toBeLessThanOrEqual(mutant.lab <= '2D' ? 6 : 7);
  return row;
}

/** Prints the figures of each lab. */
async function censusOf(
  labs: Readonly<Record<string, PictureFloors>>,
): Promise<readonly CensusRow[]> {
  const all: CensusRow[] = [];
  for (const [lab, floors] of Object.entries(labs)) {
    const reports: CensusRow[] = [];
    for (const mutant of mutants) if (mutant.lab === lab) reports.push(await rowOf(mutant));
    checkCensus(`Lab ${lab}`, reports, floors);
    all.push(...reports);
  }
  return all;
}

describeSlow('the census of labs 2A to 2D', () => {
  it('misses only the known cases', { timeout: 2 * LONG_MS }, async () => {
    const reports = await censusOf({
      '2A': [62, 68],
      '2B': [102, 123],
      '2C': [43, 53],
      '2D': [78, 97],
    });
    expect(shareOf(reports, 'sentence')).toBeGreaterThanOrEqual(0.85);
    expect(shareOf(reports, 'other')).toBeLessThanOrEqual(0.03);
    await expect(listMisses(reports)).toMatchFileSnapshot('reports/missed-mutants.txt');
    expect(medianRows(reports)).toBeLessThanOrEqual(29);
  });
});

describeSlow('the census of the later labs', () => {
  it('names most changed functions', { timeout: 2 * LONG_MS }, async () => {
    const reports = await censusOf({
      '2E': [69, 95],
      '2F': [43, 67],
      '2G': [44, 66],
      '2H': [24, 38],
    });
    expect(shareOf(reports, 'sentence')).toBeGreaterThanOrEqual(0.7);
    expect(shareOf(reports, 'other')).toBeLessThanOrEqual(0.1);
  });
});

/** Each of them needs another way to choose the step or the line. */
const SAMPLE = [
  ['answers-every-answer', '2A.29'],
  ['candidate-names-its-commit-index', '2B.14'],
  ['deposed-leader-sleeps', '2A.24'],
  ['installs-and-does-not-restore', '2D.9'],
  ['leader-outlives-its-term', '2A.37'],
  ['longest-log-wins', '2B.28'],
  ['match-index-from-its-own-end', '2B.1'],
  ['one-heartbeat-only', '2A.29'],
  ['vote-persisted-only-with-the-term', '2C.24'],
] as const;

it.each(shard(SAMPLE, SAMPLE))(
  'the report of %s in %s names the changed function',
  async (id, scenario) => {
    expect((await rowOf(mutantWith(id), scenario)).kind).toBe('sentence');
  },
);

const FACTS = [
  ['members-as-text', '2E.11', /allowed the change/],
  ['knows-the-first-servers-only', '2E.15', /s4, s3, s1 and s2 in entry 3.*looked up the servers/],
  ['pre-vote-needs-a-free-vote', '2F.4', /did not give its pre-vote/],
  ['lease-until-own-timeout', '2F.10', /> #[^#]*has a heartbeat timeout/],
  ['no-check-quorum', '2F.11', /(s\d) still leads.*> #[^:]*: \1 \(leader/],
  ['voters-ignore-the-target', '2F.19', /ignored the vote request/],
  ['pre-vote-counts-learners', '2G.3', /had a majority of the pre-votes/],
  ['check-quorum-counts-learners', '2G.4', /(s\d) still leads.*> #[^:]*: \1 \(leader/],
  ['promotes-without-waiting', '2G.14', /matchIndex\[s4\] at 0.*s4 crashes/],
  ['candidate-asks-only-new-voters', '2G.20', /did not ask s\d for its pre-vote/],
  ['snapshots-wait-for-the-disk', '2H.7', /held its InstallSnapshotRequest.*disk of s2 stalls/],
] as const;

it.each(shard(FACTS, []))(
  'the report of %s in %s has the deciding fact',
  async (id, scenario, fact) => {
    const { kind, rows } = await rowOf(mutantWith(id), scenario);
    expect(rows.join(' ')).toMatch(fact);
    expect(kind).toBe('sentence');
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
