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
import type { EffectRole, SourceLine } from './step-code.ts';
import type { StepToExplain } from './suspect-step.ts';

/** Some places in the code, and what a step did there. */
export interface CodePointer {
  /** Such as `log.ts:6 (entryAt)`. The best one comes first. */
  readonly places: readonly string[];
  /** The same places as data. */
  readonly lines: readonly FileLine[];
  /** The step's action at those lines, such as `set commitIndex`. Completes "where #7 …". */
  readonly action: string;
}

/** Formats a line as `log.ts:6 (entryAt)`. It leaves out the handler's name, which the report has already given. */
export function lineText({ file, line, within }: SourceLine, handler = ''): string {
  return `${file}:${line}${within === null || within === handler ? '' : ` (${within})`}`;
}

/** The action of a pointer to the end of a step. */
export const RETURNED = 'returned';

/** The action of a pointer to a call of the code that the pointer before it names. */
export const CALLED = 'called that code';

/**
 * Returns the action of a line that has a part in an effect. Only the line that built it has "made" it.
 *
 * @param effect - Such as `its RequestVoteResponse`.
 */
export function describeRole(role: EffectRole, effect: string): string {
  return {
    builder: `made ${effect}`,
    writer: `wrote a field of ${effect}`,
    emitter: `emitted ${effect}`,
    caller: `called the code behind ${effect}`,
  }[role];
}

/** The action of a pointer to the `persist` that had to come before a message. */
export const LATE_PERSIST = 'emitted the persist that comes too late';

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

/**
 * Writes the sentences about a step: the traps, what is wrong, where to look, and further remarks. Without a step,
 * there are only the traps.
 */
export function sentencesAbout(step: ToldStep | null, found: StepFindings): CodeFindings {
  const { traps = [], pointers = [], quote = [], further = [], remark = step?.remark } = found;
  if (step === null) return { code: traps };
  const { n } = step;
  const cause = remark === undefined ? '' : `In #${n}, ${remark}.`;
  const place = pointers.length === 0 ? '' : formatPointers(step, pointers);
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

/**
 * Writes one sentence about a second step, if anything is known about it.
 *
 * @param faulty - The number of the faulty step.
 */
export function secondLines(
  { n, remark }: ToldStep,
  { pointers: [pointer] = [] }: StepFindings,
  faulty: number,
): readonly string[] {
  const place = pointer?.places[0];
  if (remark === undefined) return pointer ? [`Event #${n} ${pointer.action} at ${place}.`] : [];
  const lead = n < faulty ? 'Apart from that, an earlier step is wrong: in' : 'Later, in';
  return [`${lead} #${n}, ${remark.replace(/\.$/, '')}.${place ? ` See ${place}.` : ''}`];
}

/** Joins neighbouring pointers that have the same action. */
function joinEqualActions(
  pointers: readonly CodePointer[],
): { places: string[]; action: string }[] {
  const joined: { places: string[]; action: string }[] = [];
  for (const { places, action } of pointers) {
    const last = joined.at(-1);
    if (last?.action === action) last.places.push(...places);
    else joined.push({ places: [...places], action });
  }
  return joined;
}

/** Writes "Look at a.ts:1, where #7 set role, and at b.ts:2, where it returned." It names each place once. */
function formatPointers({ n, handler }: ToldStep, pointers: readonly CodePointer[]): string {
  const named = new Set<string>();
  const clauses = joinEqualActions(pointers).flatMap(({ places, action }, at) => {
    const fresh = [...new Set(places)].filter((place) => !named.has(place));
    for (const place of fresh) named.add(place);
    // A place outside the handler has its function in brackets.
    const isOwnReturn = action === RETURNED && !fresh.join().includes('(');
    const first = isOwnReturn ? `${handler} returned in #${n}` : `#${n} ${action}`;
    const lastComma = /, (?=[^,]*$)/;
    const list = fresh.join(', ').replace(lastComma, ' and ');
    if (list === '') return [];
    const clause = at === 0 ? first : `it ${action}`;
    return `at ${list}, where ${clause}`;
  });
  return `Look ${clauses.join(', and ')}.`;
}
