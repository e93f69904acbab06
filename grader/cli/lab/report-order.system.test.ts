/** The order of the reports in a round, on a lab whose runs end as each test says. */

import { expect, it, vi } from 'vitest';
import { type RunJob, reportOf } from '../../grade/jobs.ts';
import type { LabResults } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import type { FailureKeeper } from '../../practice/round/round-options.ts';
import { runnerOf } from '../../practice/round/runner.ts';
import { RUNS } from '../../practice/round/runs.test-helper.ts';
import { unpainted } from '../../run/report/terminal.ts';
import { scenarioOf } from '../../run/scenarios.test-helper.ts';
import { scheduleWith } from '../../run/search/schedules.test-helper.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import { printed } from '../../testing/run.test-helper.ts';
import { screenRows } from '../watch/screen.ts';
import { PlainPrinter } from './play-labs.ts';

type RunName = keyof typeof RUNS;

interface StagedRound {
  readonly size?: number;
  /** The end of a saved schedule. */
  readonly saved?: RunName;
  /** Can hold a job back. */
  before?(job: RunJob): unknown;
  typeErrors?(): Promise<readonly string[]>;
  onResults?(results: LabResults): void;
}

/** Each step has one scenario, 0X.1 and so on. The last one is a search. */
function roundOf(runs: readonly RunName[], staged: StagedRound = {}): LabRound {
  const { size = 1, saved, before, ...options } = staged;
  const search = { steps: 0, find: () => null };
  const scenarios = runs.map((_, at) =>
    scenarioOf(() => {}, {
      id: `0X.${at + 1}`,
      points: 2,
      seeds: 1,
      ...(at === runs.length - 1 && { search }),
    }),
  );
  const steps = scenarios.map(({ id }) => ({ goal: 'A goal.', scenarios: [id] }));
  const lab = { id: '0X', title: '', basis: [], properties: [], scenarios, steps };
  const runner = runnerOf(async (job) => {
    await before?.(job);
    const name = runs[scenarios.findIndex(({ id }) => id === job.scenario)] ?? saved ?? 'passed';
    return reportOf(job, { ...resultWithoutRun(job, 'passed', 'a text'), ...RUNS[name] });
  });
  const keeper: FailureKeeper = {
    withPicture: async (failure) => failure,
    keep: async () => null,
    saved: async () => ({ schedules: new Map(saved && [['saved', scheduleWith()]]), problems: [] }),
  };
  const workers = { open: async () => ({ ...runner, size }) };
  return new LabRound(
    { labs: [lab], earlier: [], folder: 'skeleton', isWhole: true, past: [] },
    { ...options, workers, keeper, signal: new AbortController().signal },
  );
}

async function reportsOf(round: LabRound, first?: string): Promise<readonly unknown[]> {
  const reports: unknown[] = [];
  await round.play(first, ({ next }) => reports.push(next?.whyFirst ?? next?.grade.id));
  return reports;
}

function screenOf(results: LabResults): string {
  const state = { results, scroll: 0, hint: null, notice: null, usualFolder: 'skeleton' };
  const size = { columns: 100, rows: 24 };
  return screenRows({ ...state, view: 'verdict' }, size, unpainted).join('\n');
}

it.each<[readonly RunName[], string]>([
  [['habit', 'habit', 'habit'], '1 report 2 3'],
  [['passed', 'stall', 'stall', 'passed'], '1 2 report 3 4'],
  [['habit', 'stall', 'unsafe', 'unsafe'], '1 report 2 report 3 report 4'],
  [['stall', 'unsafe', 'stub', 'passed'], '1 report 2 3 4'],
  [['stall', 'killed'], '1 report 2'],
])('one worker reports before it plays on: %j', async (runs, order) => {
  const seen: string[] = [];
  const before = ({ kind, scenario }: RunJob): unknown =>
    kind === 'play' && seen.push(scenario.slice(3));
  await roundOf(runs, { before }).play(undefined, () => seen.push('report'));
  expect(seen.join(' ')).toBe(order);
});

it.each<[RunName, number, string]>([
  ['habit', 1, 'breaks a rule, but goes on and passes'],
  ['stall', 2, 'makes no progress'],
])(
  'prints a %s before the search ends, and then why a worse failure comes first',
  async (run, size, harm) => {
    const isPrinted = (): boolean => vi.mocked(console.log).mock.calls.join().includes('0X.1');
    const before = ({ scenario }: RunJob): unknown =>
      scenario === '0X.2' && vi.waitUntil(isPrinted, LONG_MS);
    const round = roundOf([run, 'unsafe'], { size, before });
    const { text } = await printed(async () => Number(await new PlainPrinter(false).play(round)));
    const why = `Fix 0X.2 first: it breaks a safety rule, while 0X.1 ${harm}.`;
    const named = text.split(why).map((part) => [...new Set(part.match(/0X\.\d/g))]);
    expect(named).toEqual([['0X.1'], ['0X.2']]);
    expect(screenOf(round.results)).toContain(why);
  },
);

it('prints a type error only above the first report', async () => {
  const typeErrors = async (): Promise<readonly string[]> => ['log.ts:1: wrong type'];
  const round = roundOf(['habit', 'stall', 'unsafe'], { typeErrors });
  const { text } = await printed(async () => Number(await new PlainPrinter(false).play(round)));
  expect(text.match(/wrong type|Verdict/g)).toEqual([
    'wrong type',
    'Verdict',
    'Verdict',
    'Verdict',
  ]);
});

it('has the same reports if the scenarios end in reverse order, and denies no failure meanwhile', async () => {
  const runs = ['habit', 'stall', 'unsafe', 'passed'] as const;
  const screens: string[] = [];
  const round: LabRound = roundOf(runs, {
    size: runs.length,
    before: ({ scenario }) =>
      vi.waitUntil(
        () => round.results.grades.size + Number(scenario.slice(3)) >= runs.length,
        LONG_MS,
      ),
    onResults: (results) => screens.push(screenOf(results)),
  });
  expect(await reportsOf(round)).toEqual(await reportsOf(roundOf(runs)));
  expect([...round.results.grades.keys()]).toEqual(['0X.4', '0X.3', '0X.2', '0X.1']);
  for (const screen of screens)
    expect(screen.includes('No failure so far')).toBe(!screen.includes('✗'));
});

it('reports the last failure first, and ends with the choice of a first round', async () => {
  expect(await reportsOf(roundOf(['habit', 'stall', 'passed']), '0X.2')).toEqual(['0X.2']);
  expect(await reportsOf(roundOf(['stall', 'stall', 'passed']), '0X.2')).toEqual([
    '0X.2',
    'Fix 0X.1 first: it comes before 0X.2 in the lab.',
  ]);
});

it('reports a saved schedule first, and only a worse scenario after it', async () => {
  expect(await reportsOf(roundOf(['habit', 'stall', 'passed'], { saved: 'stall' }))).toEqual([
    'saved',
  ]);
  expect(await reportsOf(roundOf(['unsafe'], { saved: 'stall' }))).toEqual([
    'saved',
    expect.stringContaining('Fix 0X.1 first'),
  ]);
});

it('names a killed run beside the report that it does not replace', async () => {
  const round = roundOf(['habit', 'killed']);
  expect(await reportsOf(round)).toEqual(['0X.1']);
  expect(screenOf(round.results)).toContain('0X.2 was stopped: a text.');
});
