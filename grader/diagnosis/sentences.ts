/**
 * Words the lines of a report about the code, in every language:
 *
 *     In #27, s5 heard its leader, but did not restart its election timer.
 *     Look at replication.ts:80, where handleAppendEntriesRequest returned in #27.
 */

import type { CodeReport } from '../run/report/failure-text.ts';
import type { QuotedLine } from '../run/report/quoted-lines.ts';
import { isGivenFile } from './given-files.ts';
import type { FileLine } from './program.ts';
import type { StepToExplain } from './suspect-step.ts';

/** Some places in the code, and what a step did there. */
export interface CodePointer {
  /** Such as `log.ts:6 (entryAt)`. The best one comes first. */
  readonly places: readonly string[];
  /** The same places as data. */
  readonly lines: readonly FileLine[];
  /** Completes "where #7 …". */
  readonly deed: string;
}

export const RETURNED = 'returned';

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
  /** The lines that `further` names. */
  readonly furtherLines?: readonly FileLine[];
}

type ToldStep = Pick<StepToExplain, 'n' | 'handler' | 'remark'>;

export interface CodeFindings extends CodeReport {
  /** The lines that the sentences name, in their order. */
  readonly named?: readonly FileLine[];
}

export function sentencesAbout(step: ToldStep | null, found: StepFindings): CodeFindings {
  const { traps = [], pointers = [], quote = [], further = [], remark = step?.remark } = found;
  if (step === null) return { code: traps };
  const { n } = step;
  const cause = remark === undefined ? '' : `In #${n}, ${remark}.`;
  const place = pointers.length === 0 ? '' : lookLine(step, pointers);
  const code = [...traps, cause, place, ...further].filter((line) => line !== '');
  const first = pointers[0]?.lines[0];
  const where = first && `${first.file}:${first.line}`;
  const named = [...namedLines(found), ...(found.furtherLines ?? [])];
  return { code, focus: { n, cause, place, where, quote: first ? quote : [] }, named };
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
  return [`${lead} #${n}, ${remark.replace(/\.$/, '')}.${place ? ` See ${place}.` : ''}`];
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
