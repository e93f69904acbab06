/**
 * The body of the screen of `lab --watch`; `screen.ts` draws the frame around it. The usual view is the verdict, which
 * shows the next failure to work on, or says that the lab is done. The other views are pages that scroll: the full
 * report, a hint, and the list of scenarios.
 */

import { clipped, firstRows, folded, type TerminalSize } from '../../base/text/columns.ts';
import { plainly, visible } from '../../base/text/visible.ts';
import { ignoredLayerNotes } from '../../grade/go/layers.ts';
import { pathOf } from '../../practice/round/path.ts';
import {
  brokenLabLines,
  doneLines,
  failedOf,
  gradesOf,
  isPassed,
  type LabResults,
  labAfter,
  pendingText,
  savedLines,
  stubGradesOf,
  warningLines,
} from '../../practice/round/results.ts';
import { readingLines } from '../../practice/round/steps-to-read.ts';
import { isRaftLab, type Lab, supports } from '../../run/lab.ts';
import { type RaftLanguage, supportsIn } from '../../run/languages.ts';
import { inFull } from '../../run/report/failure-text.ts';
import { fittedReport } from '../../run/report/fitted-report.ts';
import { passedText, stubLines } from '../../run/report/lab-screen.ts';
import { briefly, measurementsOf, type Painter } from '../../run/report/terminal.ts';

/** A text with its colour; `null` is plain text. */
export type Span = readonly [style: Parameters<Painter>[0] | null, text: string];

export interface ScreenState {
  readonly results: LabResults;
  readonly view: 'verdict' | 'report' | 'hint' | 'list';
  /** The number of rows of a page that are scrolled away. */
  readonly scroll: number;
  /** The hint that was opened last. `stage` starts at 0. */
  readonly hint: {
    /** The scenario and the rule to which it belongs. */
    readonly about: string;
    readonly stages: readonly (readonly string[])[];
    readonly stage: number;
  } | null;
  /** A message for the status row, such as the answer to the last key. */
  readonly notice: string | null;
  /** The folder that commands use if they name none. */
  readonly usualFolder: string;
  /** The language of the student's Raft; TypeScript by default. */
  readonly language?: RaftLanguage | undefined;
  readonly serviceLanguage?: RaftLanguage;
}

/** Type errors and warnings each get at most this share of the rows above a report. */
const NOTES_SHARE = 0.25;
const WARNING_ROWS_MAX = 2;
/** An empty row follows the notes if their share is at least this many rows. */
const ROWS_FOR_GAP = 3;

/** True if `debug` can play the failure that the screen shows. */
export function canDebug({ results: { next, onOwnRaft }, language }: ScreenState): boolean {
  if (next?.failure == null || !supports(next.lab, 'debug')) return false;
  const needsRaft = onOwnRaft === true || isRaftLab(next.lab);
  return !needsRaft || language === undefined || supportsIn(language, 'debug');
}

/** True if the key `f` has something to show. */
export function hasReport({ results: { next, typeErrors, printed } }: ScreenState): boolean {
  return next?.failure != null || typeErrors.length > 0 || printed.length > 0;
}

/**
 * The lab to which the key `n` leads, once the current labs are done. While the round after a save is still running,
 * labs that passed before count as done until something fails.
 */
export function nextLab({ results }: ScreenState): Lab | undefined {
  const { labs, isPlaying, isWhole, next, passedBefore } = results;
  const wasDone = labs.every(({ scenarios }) => scenarios.every(({ id }) => passedBefore.has(id)));
  const countsAsDone = isPlaying && isWhole && next === null && wasDone;
  return countsAsDone ? labAfter(results, labs) : labAfter(results);
}

/** The mark of a lab, a step or a scenario: passed, failed, or not played yet. */
export function markOf(part: Pick<Lab, 'scenarios'>, results: LabResults): Span {
  if (failedOf(part, results).length > 0) return ['red', '✗'];
  return isPassed(part, results) ? ['green', '✓'] : ['dim', '·'];
}

/** The usual view: type errors and warnings, and then the next failure to work on. It never scrolls. */
export function verdictRows(
  state: ScreenState,
  size: TerminalSize,
  paint: Painter,
): readonly string[] {
  const { results, usualFolder } = state;
  const { problem, next, folder } = results;
  const text = (spans: readonly Span[], rows: number): readonly string[] =>
    textRows(spans, { ...size, rows }, paint);
  if (problem !== null) {
    const lines = visible(problem).split('\n');
    const heading: Span[] = size.rows > 2 ? [['bold', `${folder} cannot be loaded.`]] : [];
    return text([...heading, ...styled('red', lines)], size.rows);
  }
  const done = doneLines(results, usualFolder);
  const most = Math.floor(size.rows * NOTES_SHARE);
  const notes = [
    ...text(typeErrorsOf(results), most),
    ...text(warningsOf(results), Math.min(most, WARNING_ROWS_MAX)),
    ...text(next?.whyFirst && done.length === 0 ? [['yellow', next.whyFirst]] : [], most),
  ];
  const above = notes.length === 0 || most < ROWS_FOR_GAP ? notes : [...notes, ''];
  const rows = size.rows - above.length;
  if (next?.failure == null || done.length > 0)
    return [...above, ...text(newsOf(results, done), rows)];
  // Leave out the parts that a key shows: the scenario's description, the specification, the picture and the command.
  const { about: _about, specification: _spec, picture: _picture, ...failure } = next.failure;
  return [...above, ...fittedReport({ ...failure, replay: null }, { ...size, rows }, paint)];
}

function typeErrorsOf({ typeErrors }: LabResults): readonly Span[] {
  const { length } = typeErrors;
  return typeErrors.map((error, at) => {
    return ['red', `Type error${length === 1 ? '' : ` ${at + 1} of ${length}`}: ${error}`];
  });
}

function warningsOf(results: LabResults): readonly Span[] {
  return styled('yellow', [
    ...ignoredLayerNotes(results.folder, results.next ? [results.next.lab] : []),
    ...warningLines(results),
    ...(results.kept === null ? [] : [results.kept]),
    ...readingLines(results),
  ]);
}

/**
 * The text in place of a report: a finished lab, a stub, or the result of the selected scenarios. The second argument
 * has the `doneLines`: the sentence that a lab is done, and then what to try next.
 */
function newsOf(results: LabResults, [heading, ...tries]: readonly string[]): readonly Span[] {
  const { next, labs, isPlaying } = results;
  const stubs = stubsToWrite(results);
  const grades = labs.flatMap((lab) => gradesOf(lab, results));
  const measured = styled(null, measurementsOf(grades));
  if (heading !== undefined) {
    const broken = styled('red', brokenLabLines(results));
    return [...measured, ['green', heading], ...styled(null, [...tries, '']), ...broken, ...stubs];
  }
  if (next !== null) {
    const { id, name, title } = next.grade;
    const step = next.step === null ? [] : ['', `Step ${next.step.number}: ${next.step.text}`];
    return [
      ['bold', `${id} ${name}: ${title}`],
      ['yellow', `Verdict: ${briefly(next.grade)}`],
      ...styled(null, [...step, '']),
      ...stubs,
    ];
  }
  if (isPlaying) return [['dim', pendingText(results)]];
  return [
    ...measured,
    ...styled('green', [...savedLines(results), passedText(grades)]),
    ...styled(null, results.printed),
  ];
}

/** Names the stubs that the student must write, beginning with that of the next failure. */
function stubsToWrite(results: LabResults): readonly Span[] {
  const { next } = results;
  if (next === null) return [];
  const others = stubGradesOf(next, results).filter((grade) => grade !== next.grade);
  return styled(null, stubLines([next.grade, ...others]));
}

/** A page, and the verdict that stays above it. `size.rows` limits only the verdict. */
export function pageOf(
  { results, view, hint }: ScreenState,
  size: TerminalSize,
  paint: Painter,
): { readonly above: readonly string[]; readonly page: readonly string[] } {
  const { next } = results;
  const whole = { ...size, rows: Infinity };
  if (view === 'report') {
    const notes = textRows([...typeErrorsOf(results), ...warningsOf(results)], whole, paint);
    const report =
      next?.failure == null
        ? textRows(styled(null, results.printed), whole, paint)
        : fittedReport(inFull(next.failure), whole, paint);
    return { above: [], page: [...notes, ...(notes.length === 0 ? [] : ['']), ...report] };
  }
  const run = next?.failure?.run ?? next?.grade.failure;
  const verdict = run ? `${next?.grade.id}: ${run.verdict}: ${run.text}` : results.problem;
  const above = verdict === null ? [] : [...textRows([['red', verdict]], size, paint), ''];
  if (view === 'list' || hint === null)
    return { above, page: listRows(results, size.columns, paint) };
  const [heading, ...paragraphs] = hint.stages[hint.stage] ?? [];
  const title = `Hint ${hint.stage + 1} of ${hint.stages.length}. ${heading}`;
  const spans = styled(
    null,
    paragraphs.flatMap((paragraph) => ['', paragraph]),
  );
  return { above, page: textRows([['bold', title], ...spans], whole, paint) };
}

/** A row for each step. A step that does not pass also has a row for each scenario. */
function listRows(results: LabResults, columns: number, paint: Painter): readonly string[] {
  const row = ([style, mark]: Span, indent: string, text: string): string => {
    const line = clipped(`${indent}${mark} ${plainly(text)}`, columns);
    return style === null ? line : line.replace(mark, paint(style, mark));
  };
  return [...results.earlier, ...results.labs].flatMap((lab) => {
    const title = row(markOf(lab, results), '', `Lab ${lab.id} ${lab.title}`);
    if (isPassed(lab, results) && lab !== results.labs.at(-1)) return [title];
    const steps = pathOf(lab, results.isWhole).flatMap((part) => {
      const { step, scenarios } = part;
      const heading =
        step === null
          ? []
          : [row(markOf(part, results), '  ', `Step ${step.number}: ${step.text}`)];
      if (step !== null && isPassed(part, results)) return heading;
      const rows = scenarios.map((scenario) => {
        const [failed] = failedOf({ scenarios: [scenario] }, results);
        const name = `${scenario.id.padEnd(5)} ${scenario.name}`;
        const text = failed === undefined ? name : `${name}: ${briefly(failed)}`;
        return row(markOf({ scenarios: [scenario] }, results), '    ', text);
      });
      return [...heading, ...rows];
    });
    return [title, ...steps];
  });
}

function styled(style: Span[0], lines: readonly string[]): readonly Span[] {
  return lines.map((line) => [style, line]);
}

/** Breaks lines into rows, and cuts those that do not fit. */
function textRows(spans: readonly Span[], size: TerminalSize, paint: Painter): readonly string[] {
  const all = spans.flatMap(([style, line]) =>
    folded(plainly(line), size.columns).map((row): Span => [style, row]),
  );
  const kept = firstRows(
    all.map(([, row]) => row),
    size,
  );
  return kept.map((row, at) => {
    const style = all[at]?.[0] ?? null;
    return style === null ? row : paint(style, row);
  });
}
