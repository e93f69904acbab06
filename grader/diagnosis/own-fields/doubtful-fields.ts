/**
 * Tells whether a field that the student has added to the state can explain a failure in TypeScript. No rule checks such
 * a field, so an earlier step may have left a wrong value there.
 *
 * The commonest one is a copy of the snapshot's index, such as `base` in `log[index - base]`. Nearly every step reads
 * it. As long as it equals that index, it explains nothing. If it stops to follow the snapshot, that step is the clue.
 */
import { STATE_FIELDS } from '../../sim/shape.ts';
import { fieldOf } from '../origin.ts';
import type { ProbeSite } from '../probes.ts';
import type { PastStep } from '../repeat-step.ts';

/** A copy holds the snapshot's last index, or the first index after it. */
const OFFSETS = [0, 1];

/** The step since which a field differs from the snapshot's index, although it had followed it. */
export interface SnapshotDrift {
  readonly step: PastStep;
  readonly value: number;
  readonly snapshotIndex: number;
}

/** The added fields, without those that have always been a copy of the snapshot's index. */
export function doubtfulFields(
  past: readonly PastStep[],
  sites: readonly ProbeSite[],
): readonly string[] {
  const isCopy = (field: string): boolean =>
    isSetWithSnapshot(field, sites) &&
    OFFSETS.some((offset) => past.every((step) => followsSnapshot(step, field, offset)));
  return Object.keys(past.at(-1)?.state ?? {}).filter(
    (field) => !STATE_FIELDS.includes(field) && !isCopy(field),
  );
}

/**
 * True if a function that sets the snapshot also computes a value for the field. Without that, a counter that stays 0
 * would look like a copy.
 */
export function isSetWithSnapshot(field: string, sites: readonly ProbeSite[]): boolean {
  const settersOf = (name: string): readonly ProbeSite[] =>
    sites.filter(
      ({ use, node }) => use.kind === 'field' && use.name === name && node.type !== 'Literal',
    );
  const functions = settersOf('snapshot').map(({ within }) => within?.node);
  return settersOf(field).some(({ within }) => functions.includes(within?.node));
}

/** Returns `null` unless the field was such a copy, until a step changed the snapshot or restarted with one. */
export function snapshotDriftOf(field: string, past: readonly PastStep[]): SnapshotDrift | null {
  const offset = OFFSETS.find((one) => past[0] && followsSnapshot(past[0], field, one));
  if (offset === undefined) return null;
  const lastAt = past.findLastIndex((step) => followsSnapshot(step, field, offset));
  const step = past[lastAt + 1];
  const value = fieldOf(step?.state, field);
  if (step === undefined || typeof value !== 'number') return null;
  const wasCopy = past.slice(0, lastAt).every((one) => followsSnapshot(one, field, offset));
  const snapshotIndex = snapshotIndexOf(step);
  return wasCopy && snapshotIndex > 0 ? { step, value, snapshotIndex } : null;
}

function followsSnapshot(step: PastStep, field: string, offset: number): boolean {
  return fieldOf(step.state, field) === snapshotIndexOf(step) + offset;
}

function snapshotIndexOf({ state }: PastStep): number {
  return Number(fieldOf(fieldOf(state, 'snapshot'), 'lastIncludedIndex') ?? 0);
}
