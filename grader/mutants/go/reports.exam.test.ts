/** The points and the first reports of wrong Rafts in Go, beside those of their twins in TypeScript. */
import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { labWith, scenarioIn } from '../../run/lab.ts';
import { LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { GO_SOLUTION, goCopy } from '../../testing/go.test-helper.ts';
import { typeScriptIn } from '../../testing/go-words.test-helper.ts';
import { loadRaft } from '../../worker/load-raft.ts';
import { compile } from '../../worker/local/compile.ts';
import { editsOf } from '../mutant.ts';
import { mutants } from '../mutants.ts';
import {
  type CensusRow,
  censusRow,
  checkCensus,
  firstReport,
  firstReportIn,
  shareOf,
} from '../reports/census.test-helper.ts';
import { graded, namesChange, REFERENCE } from './graded.test-helper.ts';
import { goSlips, goTwins } from './twins.test-helper.ts';

const twins = mutants.filter(({ id }) => id in goTwins);

it.each(shard(twins, []))(
  '$id has the points of its twin, and a line',
  async ({ id, lab, edits }) => {
    const go = await graded(GO_SOLUTION, goTwins[id] ?? [], `--lab=${lab}`);
    const typescript = await graded(REFERENCE, edits, `--lab=${lab}`);
    expect.soft(go.points).toBeLessThan(100);
    expect.soft(go.points).toBe(typescript.points);
    expect.soft(typeScriptIn(go.report)).toEqual([]);
    expect.soft(namesChange(go), 'Go').toBe(true);
    expect.soft(namesChange(typescript), 'TypeScript').toBe(true);
  },
);

it.each(shard([twins.length], []))(
  'the reports of %i twins point at the changed function',
  { timeout: LONG_MS },
  async () => {
    const reports: CensusRow[] = [];
    for (const twin of twins) {
      const edits = goTwins[twin.id] ?? [];
      const report = firstReport(twin, loadRaft(await compile(goCopy(edits))));
      reports.push(await censusRow(twin.id, report, { folder: GO_SOLUTION, wrong: edits }));
    }
    checkCensus('Twins in Go', reports, [11, 11]);
    expect(shareOf(reports, 'sentence')).toBeGreaterThanOrEqual(0.85);
    expect(reports.filter(({ kind, named }) => kind === 'other' || named > 6)).toEqual([]);
  },
);

it.each(shard(['a loop that never ends without peers'], []))(
  '%s costs the same points',
  async () => {
    const [term, candidate] = ['s.CurrentTerm++', 'if (!mayStart)'];
    const inGo = editsOf('election.go')(term, `for n := len(s.peers()); n < 2; n *= 2 {}\n${term}`);
    const inTypeScript = editsOf('election.ts')(
      candidate,
      `for (let n = env.servers.length - 1; n < 2; n *= 2);\n${candidate}`,
    );
    const go = await graded(GO_SOLUTION, [inGo], '--lab=2A');
    expect(go.report).toMatch(/Verdict: endless loop/);
    expect(go.points).toBe((await graded(REFERENCE, [inTypeScript], '--lab=2A')).points);
  },
);

const slips = Object.entries(goSlips);
const sample = slips.filter(([id], at) => at === 0 || id === 'sends-in-a-map-loop');

it.each(shard(slips, sample))('the report of %s names its line', async (_, slip) => {
  const { report, changed } = await graded(GO_SOLUTION, slip.edits, `--scenario=${slip.scenario}`);
  expect(changed).not.toEqual([]);
  expect(report).toMatch(new RegExp(slip.report.replace('@', `(${changed.join('|')})\\b`)));
});

/** `services.exam.test.ts` counts those of lab 3. */
const raftSlips = slips.filter(([, { scenario }]) => scenario.startsWith('2'));

it.each(shard([raftSlips.length], []))(
  'the pictures of %i slips show the changed line',
  { timeout: LONG_MS },
  async () => {
    const reports: CensusRow[] = [];
    for (const [id, { scenario, edits }] of raftSlips) {
      const subject = loadRaft(await compile(goCopy(edits)));
      const report =
        firstReportIn(labWith(allLabs, scenario), [scenarioIn(allLabs, scenario)], subject) ??
        expect.fail(`${id} passes`);
      reports.push(await censusRow(id, report, { folder: GO_SOLUTION, wrong: edits }));
    }
    checkCensus('Slips in Go', reports, [19, 21]);
  },
);
