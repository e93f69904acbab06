/** Measures where the report of a wrong Raft points. */

import { expect } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { compiledOnce } from '../../formal/conformance/spec-query.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import type { JobReport } from '../../grade/jobs.ts';
import { describedFailure } from '../../grade/scenario-jobs.ts';
import { pathOf } from '../../practice/round/path.ts';
import type { Lab } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { gradeScenario } from '../../run/points.ts';
import { fittedReport } from '../../run/report/fitted-report.ts';
import { replayHint } from '../../run/report/replay-hint.ts';
import { stepSentence } from '../../run/report/step-sentence.ts';
import { unpainted } from '../../run/report/terminal.ts';
import type { Scenario } from '../../run/scenario.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import { recordingOf } from '../../run/search/shrink.ts';
import type { Subject } from '../../run/subject.ts';
import { isServiceTrace, readServiceRecording } from '../../service/trace/lines.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { readRecording } from '../../trace/lines.ts';
import { type Flight, flightOf, PICTURED_EVENTS } from '../../viewer/recorder/flight.ts';
import { judgedIn } from '../../worker/play-job.ts';
import { raftRuns } from '../../worker/raft-runs.ts';
import { labOf } from '../labs.ts';
import type { Mutant } from '../mutant.ts';
import { falseActsIn } from './acts.test-helper.ts';
import {
  type CodeChange,
  changedDeclarations,
  changedFiles,
  changedPlaces,
} from './changed-code.test-helper.ts';
import { changesInEvents, changesInServiceTrace, falseClaimsIn } from './claims.test-helper.ts';
import { falseFactsIn, falseRowsIn, falseServiceFactsIn } from './facts.test-helper.ts';
import { linesNearTop } from './first-screen.test-helper.ts';
import { growthOf, linesIn, picturedEvents } from './pictured-code.test-helper.ts';

const setting = { labs: allLabs, specification: compiledOnce(await readableSpec()) };
const SIGNALS = { calling(): void {}, alive(): void {}, keepTrace(): void {} };

export interface FirstReport {
  /** The verdict, and the lines about the code. */
  readonly text: string;
  /** The whole report of `grade`, at 100 columns. */
  readonly rows: readonly string[];
  /** The number of the marked event. */
  readonly marked: number | undefined;
  /** The data of its picture. */
  readonly flight: Flight;
  /** The sentences about fields of the state, acts such as a deletion, and other facts, that its run contradicts. */
  findFalseClaims(): readonly string[];
}

/**
 * The report of the first failing scenario in the handout's order. Searches are slow, so they come last.
 *
 * @param only - The id of the one scenario to play.
 */
export function firstReport(mutant: Mutant, subject: Subject, only?: string): FirstReport {
  const scenarios = pathOf(labOf(mutant), true)
    .flatMap((step) => step.scenarios)
    .filter(({ id }) => id === (only ?? id))
    .sort((one, other) => Number(one.search !== undefined) - Number(other.search !== undefined));
  const report = firstReportIn(labOf(mutant), scenarios, subject);
  if (report === null) throw new Error(`${mutant.id} passes its lab`);
  return report;
}

/** Returns `null` if all these scenarios pass. */
export function firstReportIn(
  lab: Lab,
  scenarios: readonly Scenario[],
  subject: Subject,
): FirstReport | null {
  const doJob = raftRuns(subject, setting);
  for (const scenario of scenarios) {
    for (let seed = 1; seed <= scenario.seeds; seed++) {
      const job = { scenario: scenario.id, seed };
      const played = doJob(
        { ...job, kind: 'play', checkDeterminism: seed === 1, cachesRun: true },
        SIGNALS,
      );
      if (played.result.verdict === 'passed') continue;
      const describing = { kind: 'describe', traceUpTo: PICTURED_EVENTS, isLocal: true } as const;
      const described = doJob({ ...job, ...describing }, SIGNALS);
      // A nondeterministic run passes when it is described.
      const { result } = described.result.verdict === 'passed' ? played : described;
      return reportOf(lab, scenario, { ...described, result }, () => reportedEvents(subject, job));
    }
  }
  return null;
}

/** Plays a failed run again, and returns the events that its report is about. */
function reportedEvents(
  subject: Subject,
  job: { readonly scenario: string; readonly seed: number },
): readonly TraceEvent[] {
  const { scenario, ...rules } = judgedIn({ ...setting, subject }, job);
  const result = play({ ...rules, scenario, subject, seed: job.seed, record: true });
  const shortest = shortestRun(result, { ...rules, subject });
  return (shortest === null ? result.recording : recordingOf(shortest))?.events ?? [];
}

/**
 * @param described - The description of a failed run.
 * @param playAgain - Returns the events of a run that is too long for a trace.
 */
export function reportOf(
  lab: Lab,
  scenario: Scenario,
  described: JobReport,
  playAgain = (): readonly TraceEvent[] => [],
): FirstReport {
  const { result } = described;
  const brief = {
    scenario: gradeScenario(scenario, [result]),
    run: result,
    replay: replayHint('skeleton', result),
    picture: `out/${scenario.id}.html`,
  };
  const { details, traces } = describedFailure(brief, lab, described);
  const { run, code = [], focus, keySteps = [] } = details;
  return {
    text: [run.text, ...code].join('\n'),
    rows: fittedReport(details, { columns: 100, rows: Infinity }, unpainted),
    marked: focus?.n,
    flight: flightOf(details, traces),
    findFalseClaims() {
      const trace = traces.shortest ?? traces.whole;
      if (trace !== null && isServiceTrace(trace))
        return [
          ...falseClaimsIn(code, changesInServiceTrace(trace)),
          ...falseServiceFactsIn(code, readServiceRecording(trace).events),
        ];
      const events = trace === null ? playAgain() : readRecording(trace).events;
      const steps = events.filter((event) => event.kind === 'step');
      // A verdict that blames a handler is about the last step.
      const verdict = run.handler === null ? run.text : `#${steps.at(-1)?.n}: ${run.text}`;
      const ofSteps = steps.map((step) => `#${step.n}: ${stepSentence(step)}`);
      return [
        ...falseClaimsIn(code, changesInEvents(events)),
        ...falseActsIn([verdict, ...code, ...ofSteps.slice(-PICTURED_EVENTS)], events),
        ...falseFactsIn(code, events),
        ...(run.verdict === 'no progress' && steps.length > 0 ? falseRowsIn(keySteps, events) : []),
      ];
    },
  };
}

/** True if a row such as `77 │ code` has a line that `wrong` changes. A deleted line cannot be quoted. */
function quotesChange({ rows }: FirstReport, change: CodeChange): boolean {
  const quotes = [...rows.join('\n').matchAll(/(\d+) │ +([^…\n]{1,30})/g)];
  return changedFiles(change).some(({ before, after }) =>
    quotes.some(([, number, start = '']) => {
      const line = after.split('\n')[Number(number) - 1] ?? '';
      return line.includes(start.trim()) && !before.split('\n').includes(line);
    }),
  );
}

export interface ReportAim {
  /** Where the changed function is: in a sentence, only in the listing of the marked event, or nowhere, beside other code or none. */
  readonly kind: 'sentence' | 'list' | 'other' | 'none';
  /** The number of lines that the sentences name. */
  readonly named: number;
}

export function aimOf({ text, marked, flight }: FirstReport, change: CodeChange): ReportAim {
  const changed = changedDeclarations(change);
  const [named, listed] = [placesIn(text), linesIn(flight, marked)];
  const hits = (places: ReadonlySet<string>): boolean => changed.some((line) => places.has(line));
  const missed = named.size + listed.size > 0 ? 'other' : 'none';
  return { kind: hits(named) ? 'sentence' : hits(listed) ? 'list' : missed, named: named.size };
}

/** `a.ts:3-4,9` has `a.ts:3`, `a.ts:4` and `a.ts:9`. */
function placesIn(text: string): ReadonlySet<string> {
  const lists = [...text.matchAll(/([\w/-]+\.(?:ts|go)):([\d,-]*\d)/g)];
  return new Set(
    lists.flatMap(([, file, list = '']) =>
      list.split(',').flatMap((range) => {
        const [from = 0, to = from] = range.split('-').map(Number);
        return Array.from({ length: to - from + 1 }, (_, at) => `${file}:${from + at}`);
      }),
    ),
  );
}

export interface CensusRow extends Pick<FirstReport, 'text' | 'rows'>, ReportAim {
  readonly id: string;
  readonly isQuoted: boolean;
  /** Where the picture shows a changed line: in the event at which it opens, on the first screen or not; only in another event; or nowhere. */
  readonly shown: 'near the top' | 'further down' | 'elsewhere' | 'nowhere';
}

/** Also checks that the report claims no false change, and that the code at most doubles the size of the picture. */
export async function censusRow(
  id: string,
  report: FirstReport,
  change: CodeChange,
): Promise<CensusRow> {
  const { text, rows, flight } = report;
  const places = changedPlaces(change);
  const hasChange = (lines: ReadonlySet<string>): boolean =>
    places.some((place) => place.every((line) => lines.has(line)));
  const showsChange = (n: number | undefined): boolean => hasChange(linesIn(flight, n));
  const { opening, all } = picturedEvents(flight);
  const inOpening = hasChange(linesNearTop(flight, opening)) ? 'near the top' : 'further down';
  const inOthers = () => (all.some((n) => showsChange(n)) ? 'elsewhere' : 'nowhere');
  const shown = showsChange(opening) ? inOpening : inOthers();
  expect.soft(report.findFalseClaims(), id).toEqual([]);
  expect.soft(await growthOf(flight), id).toBeLessThanOrEqual(2);
  return {
    id,
    text,
    rows,
    ...aimOf(report, change),
    isQuoted: quotesChange(report, change),
    shown,
  };
}

/** The least numbers of pictures that show the changed line: on their first screen, and in any event. */
export type PictureFloors = readonly [nearTop: number, any: number];

/** Prints the figures of some reports, and checks those of their pictures. */
export function checkCensus(
  name: string,
  reports: readonly CensusRow[],
  [nearTop, any]: PictureFloors,
): void {
  console.info(`${name}: ${describeCensus(reports)}`);
  const count = (wanted: CensusRow['shown']): number =>
    reports.filter(({ shown }) => shown === wanted).length;
  expect.soft(count('near the top'), name).toBeGreaterThanOrEqual(nearTop);
  expect.soft(reports.length - count('nowhere'), name).toBeGreaterThanOrEqual(any);
}

export function shareOf(reports: readonly CensusRow[], wanted: ReportAim['kind']): number {
  return reports.filter(({ kind }) => kind === wanted).length / reports.length;
}

/** The ids of the reports whose sentences name some lines, but none in the changed function. */
function misleading(reports: readonly CensusRow[]): readonly string[] {
  return reports.flatMap(({ id, kind, named }) => (kind !== 'sentence' && named > 0 ? id : []));
}

export function medianRows(reports: readonly CensusRow[]): number {
  return reports.map(({ rows }) => rows.length).sort((a, b) => a - b)[reports.length >> 1] ?? 0;
}

function describeCensus(reports: readonly CensusRow[]): string {
  const ids = (wanted: CensusRow['kind' | 'shown']): string[] =>
    reports.flatMap(({ id, kind, shown }) => (kind === wanted || shown === wanted ? id : []));
  return [
    `${ids('sentence').length} of ${reports.length} reports name the changed function in a sentence.`,
    `${misleading(reports).length} name only lines of correct functions: ${misleading(reports).join(' ')}`,
    `${ids('list').length} only list it: ${ids('list').join(' ')}`,
    `${ids('other').length} name only other code: ${ids('other').join(' ')}`,
    `${ids('none').length} name no code: ${ids('none').join(' ')}`,
    `${reports.filter(({ isQuoted }) => isQuoted).length} quote the changed line.`,
    `${ids('near the top').length} pictures open with the changed line near the top.`,
    `${ids('further down').length} have it further down: ${ids('further down').join(' ')}`,
    `${ids('elsewhere').length} show it only in another event: ${ids('elsewhere').join(' ')}`,
    `${ids('nowhere').length} do not show it: ${ids('nowhere').join(' ')}`,
    `The sentences name at most ${Math.max(...reports.map(({ named }) => named))} lines.`,
    `${reports.filter(({ rows }) => rows.slice(0, 6).some((row) => placesIn(row).size > 0)).length} name a line in their first six rows.`,
    `The median report has ${medianRows(reports)} rows.`,
  ].join('\n');
}

/** One line for each report whose sentences do not name the changed function. */
export function listMisses(reports: readonly CensusRow[]): string {
  return reports
    .flatMap(({ id, kind }) => (kind === 'sentence' ? [] : `${kind}: ${id}\n`))
    .join('');
}
