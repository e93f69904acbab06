/**
 * The screen of `lab --watch`, as a pure function of a state and a size. From the top, it has:
 *
 *     Lab 2B Log replication      2A ✓  2B 54/69     the title
 *     ✓✓✓✗·· Step 4 of 6: …                          the steps of the handout
 *     ──────────────────────────────────────────
 *     …                                              the body, from `views.ts`
 *     ─ Waiting for changes ─── 80 of 100 points     the status
 *     r rerun  h hint  q quit                        the keys
 *
 * The body shows the verdict, or a page that scrolls: the full report, a hint or the list of scenarios. A low terminal
 * gets fewer of these parts. No row is wider than the terminal.
 */
import { labs as allLabs } from '../../../labs/index.ts';
import { clipped, type TerminalSize, widthOf } from '../../base/text/columns.ts';
import { plainly } from '../../base/text/visible.ts';
import { moreSeedsText } from '../../practice/round/more-seeds.ts';
import { pathOf } from '../../practice/round/path.ts';
import {
  brokenLabLines,
  failedOf,
  gradesOf,
  intactLabLines,
  isPassed,
  type LabResults,
  labGradeOf,
  otherFailureLines,
  progressText,
} from '../../practice/round/results.ts';
import type { Lab } from '../../run/lab.ts';
import { gradeAll } from '../../run/points.ts';
import type { Painter } from '../../run/report/terminal.ts';
import { resultsWithPaths } from '../common/code-paths.ts';
import {
  canDebug,
  hasReport,
  markOf,
  nextLab,
  pageOf,
  type ScreenState,
  type Span,
  verdictRows,
} from './views.ts';

/** The smallest height at which the screen has the title and the keys. */
const ROWS_FOR_TITLE = 8;
/** The smallest height at which it also has the steps and the status. */
const ROWS_FOR_STATUS = 14;
/** The maximum number of rows that the verdict keeps above a page. */
const VERDICT_ROWS = 2;

/** Returns exactly `size.rows` rows. */
export function screenRows(
  state: ScreenState,
  size: TerminalSize,
  paint: Painter,
): readonly string[] {
  const { results } = state;
  const { columns } = size;
  const row = (spans: readonly Span[]): string => rowOf(spans, columns, paint);
  const body = bodyOf(state, size, paint);
  const rows = Array.from({ length: bodySize(size).rows }, (_, at) => body.rows[at] ?? '');
  if (size.rows < ROWS_FOR_TITLE) return rows;
  const [title, keys] = [row(titleOf(results, columns)), row(keysOf(state, columns))];
  if (size.rows < ROWS_FOR_STATUS) return [title, ...rows, keys];
  return [
    title,
    row(stepsOf(results)),
    row(ruled([], [['dim', body.place]], columns)),
    ...rows,
    row(ruled([statusOf(state)], pointsOf(results), columns)),
    keys,
  ];
}

function bodySize({ columns, rows }: TerminalSize): TerminalSize {
  if (rows < ROWS_FOR_TITLE) return { columns, rows };
  // The title and the keys take two rows. The steps, the line below them and the status take three more.
  const frameRows = rows < ROWS_FOR_STATUS ? 2 : 5;
  return { columns, rows: rows - frameRows };
}

interface ScreenBody {
  readonly rows: readonly string[];
  /** The number of rows of a page that show at once, and the number that are scrolled away above them. */
  readonly height: number;
  readonly scroll: number;
  /** `rows 1–17 of 40`, if a page does not fit. */
  readonly place: string;
}

/** The part between the title and the keys. A page scrolls below the verdict. */
export function bodyOf(given: ScreenState, screen: TerminalSize, paint: Painter): ScreenBody {
  const state = { ...given, results: resultsWithPaths(given.results) };
  const size = bodySize(screen);
  if (state.view === 'verdict') {
    return { rows: verdictRows(state, size, paint), height: size.rows, scroll: 0, place: '' };
  }
  const { above, page } = pageOf(state, { ...size, rows: VERDICT_ROWS }, paint);
  // The verdict stays above the page only if it takes less than half of the rows.
  const pinned = size.rows > 2 * above.length ? above : [];
  const height = size.rows - pinned.length;
  const scroll = Math.max(0, Math.min(state.scroll, page.length - height));
  const place =
    page.length > height ? `↑↓ rows ${scroll + 1}–${scroll + height} of ${page.length}` : '';
  return { rows: [...pinned, ...page.slice(scroll, scroll + height)], height, scroll, place };
}

/** The lab that the student works on. */
function currentLab({ next, labs }: LabResults): Lab | undefined {
  return next?.lab ?? (labs.length === 1 ? labs[0] : undefined);
}

/** `Lab 2B Log replication          2A ✓  2B 54/69  2C ·  2D ·  2E ·` */
function titleOf(results: LabResults, columns: number): readonly Span[] {
  const lab = currentLab(results);
  const shown = results.isWhole ? (results.course ?? allLabs) : results.labs;
  const progress = shown.map((one): Span => {
    const [style, mark] = markOf(one, results);
    const passed = gradesOf(one, results).length - failedOf(one, results).length;
    const isCounted = gradesOf(one, results).length > 0 && !isPassed(one, results);
    return [style, `  ${one.id} ${isCounted ? `${passed}/${one.scenarios.length}` : mark}`];
  });
  const room = columns - widthOfSpans(progress);
  const titles = lab === undefined ? ['All labs'] : [`Lab ${lab.id} ${lab.title}`, `Lab ${lab.id}`];
  const title = titles.find((text) => text.length <= room);
  // If no title fits beside the progress of all labs, only the current lab shows its progress.
  if (title === undefined)
    return [['bold', titles.at(-1) ?? ''], ...progress.filter((_, at) => shown[at] === lab)];
  return [['bold', title.padEnd(room)], ...progress];
}

/** `✓✓✓✗✓·· Step 4 of 7: …`, with a mark for each step. */
function stepsOf(results: LabResults): readonly Span[] {
  const { isWhole, past, next } = results;
  const lab = currentLab(results);
  if (!isWhole) {
    const text = past.length === 0 ? 'Selected scenarios' : `Without the rule ${past.join(', ')}`;
    return [['dim', text]];
  }
  const marks = lab === undefined ? [] : pathOf(lab, isWhole).map((step) => markOf(step, results));
  const { step = null } = next ?? {};
  return step === null
    ? marks
    : [...marks, [null, ` Step ${step.number} of ${step.of}: ${step.text}`]];
}

function statusOf({ results, notice }: ScreenState): Span {
  if (notice !== null) return ['yellow', notice];
  const after = results.changed === null ? '' : `, after a change to ${results.changed}`;
  if (results.isPlaying) return ['yellow', progressText(results) + after];
  const [broken] = brokenLabLines(results);
  if (broken !== undefined) return ['red', broken];
  const [news] = [...otherFailureLines(results), ...intactLabLines(results)];
  return [null, moreSeedsText(results) ?? news ?? `Waiting for changes in ${results.folder}`];
}

function pointsOf(results: LabResults): readonly Span[] {
  if (results.isPlaying || !results.isWhole || results.problem !== null) return [];
  const grades = results.labs.map((one) => labGradeOf(one, results));
  const { earned, points } = gradeAll(results.folder, null, grades);
  return [['bold', `${earned} of ${points} points`]];
}

/** Draws a line such as `── left ─────── right ──`. The right part is left out if both do not fit. */
function ruled(left: readonly Span[], right: readonly Span[], columns: number): readonly Span[] {
  const padded = (spans: readonly Span[]): readonly Span[] =>
    widthOfSpans(spans) === 0 ? [] : [[null, ' '], ...spans, [null, ' ']];
  const start: readonly Span[] = [['dim', '─'], ...padded(left)];
  const end: readonly Span[] = [...padded(right), ['dim', '─']];
  const shown = widthOfSpans([...start, ...end]) <= columns ? end : [];
  const gap = Math.max(0, columns - widthOfSpans([...start, ...shown]));
  return [...start, ['dim', '─'.repeat(gap)], ...shown];
}

/** The keys that do something now. A narrow screen has them without their full names. */
function keysOf(state: ScreenState, columns: number): readonly Span[] {
  const { results, view, hint } = state;
  const { next } = results;
  const hasRun = next?.failure != null;
  const hasFurtherStage = view === 'hint' && hint !== null && hint.stage + 1 < hint.stages.length;
  // Each key has a name, and says whether it does something now.
  const keys = [
    ['r', 'rerun', true],
    ['h', hasFurtherStage ? 'more' : 'hint', next !== null],
    ['f', view === 'report' ? 'back' : 'full report', hasReport(state)],
    ['o', 'picture', hasRun],
    ['l', view === 'list' ? 'back' : 'list', true],
    ['d', 'debug', canDebug(state)],
    ['n', 'next lab', nextLab(state) !== undefined],
    ['esc', 'back', view === 'hint'],
    ['q', 'quit', true],
  ] as const;
  const active = keys.filter(([, , isActive]) => isActive);
  const labelled = (nameOf: (name: string) => string, gap: string): readonly Span[] =>
    active.flatMap(([key, name], at): Span[] => [
      ['bold', at === 0 ? key : gap + key],
      ['dim', nameOf(name)],
    ]);
  const withFullNames = labelled((name) => ` ${name}`, '  ');
  if (widthOfSpans(withFullNames) <= columns) return withFullNames;
  const withLastWords = labelled((name) => ` ${name.split(' ').at(-1)}`, ' ');
  if (widthOfSpans(withLastWords) <= columns) return withLastWords;
  return labelled(() => '', ' ');
}

function widthOfSpans(spans: readonly Span[]): number {
  return widthOf(spans.map(([, text]) => text).join(''));
}

function rowOf(spans: readonly Span[], columns: number, paint: Painter): string {
  let left = columns;
  return spans
    .map(([style, text]) => {
      const shown = clipped(plainly(text), left);
      left -= widthOf(shown);
      return style === null || shown === '' ? shown : paint(style, shown);
    })
    .join('');
}
