/** The report of a failure for a terminal of any size. The verdict and the failing step are the last to be cut. */
import { clipped, firstRows, folded, type TerminalSize, widthOf } from './columns.ts';
import { type FailureDetails, failureText } from './failure-text.ts';
import { SERVERS_HEADING } from './server-table.ts';
import { shorterAndShorter } from './shorter-steps.ts';
import { type Painter, plainly } from './terminal.ts';

/** The indent of a line that `wrap` in `story.ts` has broken off a step. */
const CONTINUED = ' '.repeat(10);
const CONSOLE = /^ +console: /;
/** The maximum number of rows for the console output of a step, once the report must be shortened. */
const CONSOLE_ROWS = 2;

/** A line of the report, broken into rows. */
interface FoldedLine {
  readonly text: string;
  readonly rows: readonly string[];
}

/**
 * Returns the fullest form of a report that fits. With `Infinity` rows, that is the whole report.
 *
 * @param options - `keepsCommands` leaves it to the terminal to break a command, so that it can be copied.
 */
export function fittedReport(
  failed: FailureDetails,
  size: TerminalSize,
  paint: Painter,
  { keepsCommands = false } = {},
): readonly string[] {
  const whole = { ...failed, steps: unbroken(failed.steps ?? []) };
  let lines: readonly FoldedLine[] = [];
  for (const form of leanerAndLeaner(whole, size.columns)) {
    lines = foldedLines(form, size.columns);
    if (heightOf(lines) <= size.rows) break;
  }
  const step = lines.findLastIndex(({ text }) => isStep(text));
  return essentials(lines, size).flatMap(({ text, rows }, at) => {
    if (keepsCommands && rows.length > 0 && text.startsWith('  npx ')) return [text];
    if (at === 0 || at === step) return rows.map((row) => paint('bold', row));
    return isVerdict(text) ? rows.map((row) => paint('red', row)) : rows;
  });
}

/** Joins the lines that were broken for a wide terminal, so that no line breaks twice. */
function unbroken(steps: readonly string[]): readonly string[] {
  return joined(steps, (line) => (line.startsWith(CONTINUED) ? line.trim() : null));
}

/** @param restOf - Returns the text that a line adds to the one before it; `null` if it is a line of its own. */
function joined(
  lines: readonly string[],
  restOf: (line: string, before: string) => string | null,
): string[] {
  const result: string[] = [];
  for (const line of lines) {
    const before = result.at(-1);
    const rest = before === undefined ? null : restOf(line, before);
    if (rest === null) result.push(line);
    else result[result.length - 1] = `${before} ${rest}`;
  }
  return result;
}

function* leanerAndLeaner(whole: FailureDetails, columns: number): Generator<FailureDetails> {
  yield whole;
  const { about: _about, specification: _specification, ...plain } = whole;
  yield plain;
  const { picture: _picture, others: _others, scenario, run, steps: all = [], ...rest } = plain;
  const title = clipped(scenario.title, columns - `${scenario.id} ${scenario.name}: `.length);
  const lean = { ...rest, scenario: { ...scenario, title, seeds: 1 }, replay: null };
  // The steps end with the verdict, which the report already has. Only its reference to a step is new.
  const steps = withShortConsole(all, columns).flatMap((line) =>
    line.startsWith(`  ${run.verdict}: `) ? (line.match(/ See #\d+\.$/) ?? []) : [line],
  );
  const see = steps.find((line) => line.startsWith(' See #')) ?? '';
  const told = { ...lean, run: { ...run, text: see === '' ? run.text : sentence(run.text) + see } };
  const shown = (lines: readonly string[]): FailureDetails => ({
    ...told,
    steps: lines.filter((line) => line !== see),
  });
  yield shown(steps);
  const table = steps.indexOf(SERVERS_HEADING);
  for (const some of shorterAndShorter(table < 0 ? steps : steps.slice(0, table))) {
    // A step that is cut to its first line takes one row.
    yield shown(some.map((line) => (line.endsWith(' …') ? clipped(line, columns) : line)));
  }
}

function sentence(text: string): string {
  return text.endsWith('.') ? text : `${text}.`;
}

/** Puts the console output of each step on one line. */
function withShortConsole(steps: readonly string[], columns: number): readonly string[] {
  const lines = joined(steps, (line, before) =>
    CONSOLE.test(line) && CONSOLE.test(before) ? line.replace(CONSOLE, '').trim() : null,
  );
  const most = Math.max(columns, CONSOLE_ROWS * (columns - CONTINUED.length));
  return lines.map((line) => (CONSOLE.test(line) ? clipped(line, most) : line));
}

function foldedLines(form: FailureDetails, columns: number): readonly FoldedLine[] {
  const { id, name, title } = form.scenario;
  return [`${id} ${name}: ${title}`, ...failureText(form)].map(plainly).map((text) => ({
    text,
    rows: widthOf(text) <= columns ? [text] : folded(text, columns),
  }));
}

function heightOf(lines: readonly FoldedLine[]): number {
  return lines.reduce((sum, { rows }) => sum + rows.length, 0);
}

function isStep(text: string): boolean {
  return text.startsWith('  #');
}

function isVerdict(text: string): boolean {
  return text.startsWith('Verdict: ');
}

/** Gives the rows to the lines that matter most. The order of the lines stays. */
function essentials(lines: readonly FoldedLine[], size: TerminalSize): readonly FoldedLine[] {
  if (heightOf(lines) <= size.rows) return lines;
  const places = lines.map((_, at) => at);
  const steps = places.filter((at) => isStep(lines[at]?.text ?? ''));
  const verdict = lines.findIndex(({ text }) => isVerdict(text));
  const step = steps.at(-1) ?? lines.length;
  // The lines after the verdict name the code. The steps begin with a heading.
  const heading = (steps[0] ?? lines.length + 1) - 1;
  const granted = lines.map(() => 0);
  let left = size.rows;
  const grant = (at: number, most = Infinity): void => {
    const more = Math.min((lines[at]?.rows.length ?? 0) - (granted[at] ?? 0), most, left);
    granted[at] = (granted[at] ?? 0) + more;
    left -= more;
  };
  for (const at of [verdict, step, 0]) grant(at, 1);
  for (const at of [verdict, step]) grant(at, Math.ceil(left / 2));
  const code = places.slice(verdict + 1, heading);
  for (const at of [...code, ...places.slice(step), ...places.slice(0, verdict + 1)]) grant(at);
  // The rest is for earlier steps, the latest first: a row for each, and then their details.
  const earlier = places.slice(heading + 1, step).reverse();
  for (const at of earlier) if (!lines[at]?.text.startsWith('    ')) grant(at, 1);
  for (const at of steps.slice(0, -1).reverse()) {
    for (let line = at; line === at || lines[line]?.text.startsWith('    '); line++) grant(line);
  }
  return lines.map(({ text, rows }, at) => ({
    text,
    rows: firstRows(rows, { ...size, rows: granted[at] ?? 0 }),
  }));
}
