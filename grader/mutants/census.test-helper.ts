/** Measures where the report of a wrong Raft points. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allLabs } from '../../labs/optional.ts';
import { compiledOnce } from '../formal/conformance/spec-query.ts';
import { readableSpec } from '../formal/conformance/spec-source.ts';
import { applyEdit, type Edit } from '../grade/sandbox/bundle.ts';
import { describedFailure } from '../grade/scenario-jobs.ts';
import { raftRuns } from '../grade/worker/raft-runs.ts';
import type { Lab } from '../run/lab.ts';
import { gradeScenario } from '../run/points.ts';
import { fittedReport } from '../run/report/fitted-report.ts';
import { replayHint } from '../run/report/replay-hint.ts';
import type { Scenario } from '../run/scenario.ts';
import type { Subject } from '../run/subject.ts';
import { pathOf } from '../student/round/path.ts';
import { labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';

const setting = { labs: allLabs, specification: compiledOnce(await readableSpec()) };
const SIGNALS = { calling(): void {}, alive(): void {}, keepTrace(): void {} };

export interface FirstReport {
  /** The verdict, and the lines about the code. */
  readonly text: string;
  /** The whole report of `grade`, at 100 columns. */
  readonly rows: readonly string[];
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
        { ...job, kind: 'play', checkDeterminism: seed === 1, keepsRun: true },
        SIGNALS,
      );
      if (played.result.verdict === 'passed') continue;
      const report = doJob({ ...job, kind: 'describe', traceUpTo: 0, isLocal: true }, SIGNALS);
      const { result } = report;
      const brief = {
        scenario: gradeScenario(scenario, [result]),
        run: result,
        replay: replayHint('skeleton', result),
        picture: `out/${scenario.id}.html`,
      };
      const { details } = describedFailure(brief, lab, report);
      const { run, code = [] } = details;
      const rows = fittedReport(details, { columns: 100, rows: Infinity }, (_, text) => text);
      return { text: [run.text, ...code].join('\n'), rows };
    }
  }
  return null;
}

/** A declaration at the top level of a formatted file, in TypeScript or Go: one line, or all up to its closing bracket. */
const DECLARATION =
  /^(?:export )?(?:(?:func|function) [\s\S]*?^}$|const (\w+)(?:.*;$|[\s\S]*?^[}\])]+;$))/gm;

/**
 * The lines of the declarations that `wrong` changes, such as `log.ts:17`. A changed constant includes its readers.
 *
 * @param right - The edits of the same Raft without its mistake.
 */
export function changedLines(
  folder: string,
  right: readonly Edit[],
  wrong: readonly Edit[],
): readonly string[] {
  return changedFiles(folder, right, wrong).flatMap(({ file, before, after }) => {
    const all = [...after.matchAll(DECLARATION)];
    const changed = all.filter(([code]) => !before.includes(code));
    return all
      .filter(
        (one) => changed.includes(one) || changed.some(([, name]) => name && one[0].includes(name)),
      )
      .flatMap(({ 0: code, index }) => {
        const first = after.slice(0, index).split('\n').length;
        return code.split('\n').map((_, at) => `${file}:${first + at}`);
      });
  });
}

function changedFiles(
  folder: string,
  right: readonly Edit[],
  wrong: readonly Edit[],
): readonly Record<'file' | 'before' | 'after', string>[] {
  return [...new Set(wrong.map(({ file }) => file))].map((file) => {
    const [before = '', after = ''] = [right, wrong].map((edits) =>
      edits
        .filter((edit) => edit.file === file)
        .reduce(applyEdit, readFileSync(join(folder, file), 'utf8')),
    );
    return { file, before, after };
  });
}

/** True if a row such as `77 │ code` has a line that `wrong` changes. A deleted line cannot be quoted. */
export function quotesChange(
  { rows }: FirstReport,
  folder: string,
  right: readonly Edit[],
  wrong: readonly Edit[],
): boolean {
  const quotes = [...rows.join('\n').matchAll(/(\d+) │ +([^…\n]{1,30})/g)];
  return changedFiles(folder, right, wrong).some(({ before, after }) =>
    quotes.some(([, number, start = '']) => {
      const line = after.split('\n')[Number(number) - 1] ?? '';
      return line.includes(start.trim()) && !before.split('\n').includes(line);
    }),
  );
}

export interface ReportAim {
  /** Where the changed function is: in a sentence, only in the list of lines that ran, or nowhere, beside other code or none. */
  readonly kind: 'sentence' | 'list' | 'other' | 'none';
  /** The number of lines that the sentences name. */
  readonly named: number;
}

export function aimOf(text: string, changed: readonly string[]): ReportAim {
  const [all, named] = [placesIn(text), placesIn(text.replace(/^Event #\d+ ran .*/gm, ''))];
  const hits = (places: ReadonlySet<string>): boolean => changed.some((line) => places.has(line));
  const missed = all.size > 0 ? 'other' : 'none';
  return { kind: hits(named) ? 'sentence' : hits(all) ? 'list' : missed, named: named.size };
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

export type CensusRow = FirstReport &
  ReportAim & { readonly id: string; readonly isQuoted?: boolean };

export function shareOf(reports: readonly CensusRow[], wanted: ReportAim['kind']): number {
  return reports.filter(({ kind }) => kind === wanted).length / reports.length;
}

export function medianRows(reports: readonly CensusRow[]): number {
  return reports.map(({ rows }) => rows.length).sort((a, b) => a - b)[reports.length >> 1] ?? 0;
}

export function describeCensus(reports: readonly CensusRow[]): string {
  const ids = (wanted: ReportAim['kind']): string[] =>
    reports.flatMap(({ id, kind }) => (kind === wanted ? id : []));
  return [
    `${ids('sentence').length} of ${reports.length} reports name the changed function in a sentence.`,
    `${ids('list').length} only list it: ${ids('list').join(' ')}`,
    `${ids('other').length} name only other code: ${ids('other').join(' ')}`,
    `${ids('none').length} name no code: ${ids('none').join(' ')}`,
    ...(reports.some((one) => 'isQuoted' in one)
      ? [`${reports.filter(({ isQuoted }) => isQuoted).length} quote the changed line.`]
      : []),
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
