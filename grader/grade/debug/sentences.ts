/**
 * Words the lines of a report about the code, in every language:
 *
 *     In #27, s5 heard its leader, but did not restart its election timer.
 *     Look at replication.ts:80, where handleAppendEntriesRequest returned in #27.
 *     Event #27 ran replication.ts:60-80 term.ts:5
 */

import type { CodeReport } from '../../run/report/failure-text.ts';
import type { QuotedLine } from '../../run/report/quoted-lines.ts';
import { isGivenFile } from './given-files.ts';
import type { FileLine } from './program.ts';
import type { StepToExplain } from './suspect-step.ts';

/** The length of a brief list of lines. With the indentation of a report, it fits into 80 columns. */
const BRIEF_MAX = 74;

/** Some places in the code, and what a step did there. */
export interface CodePointer {
  /** Such as `log.ts:6 (entryAt)`. The best one comes first. */
  readonly places: readonly string[];
  /** The same places as data. */
  readonly lines: RanLines['ran'];
  /** Completes "where #7 …". */
  readonly deed: string;
}

export const RETURNED = 'returned';

interface RanLines {
  /** The lines that ran in a step. Their files are listed in this order. */
  readonly ran: readonly FileLine[];
  /** All lines with code. */
  readonly all: RanLines['ran'];
  readonly isBrief?: boolean | undefined;
}

/** The findings about the code of one step. */
export interface StepFindings {
  /** Sentences about a trap of the language, or about state outside the state. */
  readonly traps?: readonly string[];
  /** Replaces the step's own remark. */
  readonly remark?: string | undefined;
  readonly pointers?: readonly CodePointer[];
  /** The code at the pointers. */
  readonly quote?: readonly QuotedLine[];
  /** Sentences of less weight. */
  readonly further?: readonly string[];
  readonly lines?: RanLines;
}

type ToldStep = Pick<StepToExplain, 'n' | 'handler' | 'remark'>;

export function sentencesAbout(
  step: ToldStep | null,
  {
    traps = [],
    pointers = [],
    quote = [],
    further = [],
    lines,
    remark = step?.remark,
  }: StepFindings,
): CodeReport {
  if (step === null) return { code: traps };
  const { n } = step;
  const cause = remark === undefined ? '' : `In #${n}, ${remark}.`;
  const place = pointers.length === 0 ? '' : lookLine(step, pointers);
  const ran = lines?.ran.length ? ranLine(`Event #${n} ran`, lines) : '';
  const code = [...traps, cause, place, ...further, ran].filter((line) => line !== '');
  const first = pointers[0]?.lines[0];
  const where = first && `${first.file}:${first.line}`;
  return { code, focus: { n, cause, place, where, quote: first ? quote : [] } };
}

/** The lines of the pointers that the student has written. */
export function namedLines({ pointers = [] }: StepFindings): readonly FileLine[] {
  return pointers.flatMap(({ lines }) => lines).filter(({ file }) => !isGivenFile(file));
}

/** One line about a step other than the faulty one, whose number is `faulty`; none if nothing is known. */
export function secondLines(
  { n, remark }: ToldStep,
  { pointers: [pointer] = [] }: StepFindings,
  faulty: number,
): readonly string[] {
  const place = pointer?.places[0];
  if (remark === undefined) return pointer ? [`Event #${n} ${pointer.deed} at ${place}.`] : [];
  const lead = n < faulty ? 'Apart from that, an earlier step is wrong: in' : 'Later, in';
  return [`${lead} #${n}, ${remark}.${place ? ` See ${place}.` : ''}`];
}

function lookLine({ n, handler }: ToldStep, pointers: readonly CodePointer[]): string {
  const named = new Set<string>();
  const clauses = pointers.flatMap(({ places, deed }, at) => {
    const fresh = places.filter((place) => !named.has(place) && named.add(place));
    const isOwnReturn = deed === RETURNED && !fresh.join().includes('(');
    const first = isOwnReturn ? `${handler} returned in #${n}` : `#${n} ${deed}`;
    const list = fresh.join(', ').replace(/, (?=[^,]*$)/, ' and ');
    return list === '' ? [] : `at ${list}, where ${at === 0 ? first : `it ${deed}`}`;
  });
  return `Look ${clauses.join(', and ')}.`;
}

/** `Event #7 ran election.ts:32-35,39-40 term.ts:5`. It has all files, because any of them can have the mistake. */
function ranLine(head: string, { ran, all, isBrief }: RanLines): string {
  let text = head;
  for (const file of new Set(ran.map((place) => place.file))) {
    if (isGivenFile(file)) continue;
    const linesIn = (some: RanLines['all']): number[] =>
      some.flatMap((place) => (place.file === file ? [place.line] : []));
    const more = ` ${file}:${rangesOf(new Set(linesIn(ran)), linesIn(all))}`;
    if (isBrief && text !== head && text.length + more.length > BRIEF_MAX) return `${text} …`;
    text += more;
  }
  return text;
}

/** `32-35,39`. A range may include lines without statements. */
function rangesOf(ran: ReadonlySet<number>, all: readonly number[]): string {
  const ranges: [number, number][] = [];
  let isOpen = false;
  for (const line of [...new Set(all)].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (ran.has(line) && isOpen && last !== undefined) last[1] = line;
    else if (ran.has(line)) ranges.push([line, line]);
    isOpen = ran.has(line);
  }
  return ranges.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`)).join(',');
}
