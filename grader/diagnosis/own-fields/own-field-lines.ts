/**
 * Writes the sentence about a field that the student has added to the state, in every language. No rule checks such a
 * field, so an earlier step may have left a wrong value there.
 */
import { lineText } from '../sentences.ts';
import type { SourceLine, StepCode } from '../step-code.ts';
import type { StepToExplain } from '../suspect-step.ts';

/**
 * Returns no sentence unless the step has read such a field, and that field can explain its mistake.
 *
 * @param blamed - The first line that the report names.
 */
export function ownFieldLines(
  { n, handler, readsOwnFields }: StepToExplain,
  code: StepCode,
  blamed: SourceLine | undefined,
): readonly string[] {
  const added = readsOwnFields ? code.ownFieldRead(blamed) : null;
  if (added === null || code.runsInEveryEvent(added.read)) return [];
  const text = (line: SourceLine): string => lineText(line, code.spell(handler));
  const read = `Event #${n} read \`${added.field}\` at ${text(added.read)}`;
  const drift = code.driftOf?.(added.field);
  if (drift) {
    const see = drift.write ? ` See ${lineText(drift.write)}.` : '';
    return [
      `${read}. That field had always followed the index of the snapshot, until #${drift.n} ended with \`${added.field}\` at ${drift.value} and a snapshot up to index ${drift.snapshotIndex}.${see}`,
    ];
  }
  const last = code.lastWriteOf(added.field);
  if (last === null || code.runsInEveryEvent(last.write)) return [];
  return last.n === n
    ? [`${read}, and wrote it at ${text(last.write)}.`]
    : [`${read}. Before that, event #${last.n} last wrote it at ${lineText(last.write)}.`];
}
