/** Finds the places at which a step of a Raft with objects has made a wrong part of its result. */
import { STATE_FIELDS } from '../../sim/shape.ts';
import {
  assignmentIn,
  fieldOf,
  isOwn,
  literalOf,
  resultOf,
  roleOf,
  roleOfCaller,
} from '../origin.ts';
import { describeAssignment } from '../pointers.ts';
import { describeRole, LATE_PERSIST } from '../sentences.ts';
import type { StepPath } from '../step-code.ts';
import type { ObjectStep } from './object-step.ts';
import type { BlameLead } from './slice.ts';

/** A server may drop these fields in the roles that do not use them. */
const FIELDS_OF_ONE_ROLE = ['votesGranted', 'nextIndex', 'matchIndex'];

/** Returns the writes behind a field of the state. The last one is the nearest. */
export function writeLeads({ step, conversion }: ObjectStep, field: string): readonly BlameLead[] {
  const { changes } = conversion.dataOf(field);
  const [action, ofData] = [
    describeAssignment(field, step, field),
    `computed a value for ${field}`,
  ];
  return changes.map((at) => ({ at, distance: at === changes.at(-1) ? 0 : 0.2, action, ofData }));
}

/** Returns the place that wrote the field of an effect, or else the first place that holds the effect. */
export function effectLeads({ step, tree }: ObjectStep, path: StepPath): readonly BlameLead[] {
  const { readings } = tree;
  const valueAt = (length: number): unknown =>
    path.slice(0, length).reduce(fieldOf, resultOf(readings));
  const name = path.at(-1) ?? '';
  const leadAt = (at: number, ofData: string): BlameLead => {
    const role = roleOf(readings, path, tree.siteAt(at));
    const action = describeRole(role, step.effect ?? `effects[${path[1]}]`);
    return { at, distance: 0, action, ofData };
  };
  const fieldAt = path.length > 2 ? assignmentIn(readings, valueAt(path.length - 1), name) : -1;
  if (fieldAt >= 0) return [leadAt(fieldAt, `computed ${name}`)];
  const at = readings.findIndex(({ site, value }) => value === valueAt(2) && isOwn(site));
  return at < 0 ? [] : [leadAt(at, 'computed a value for that')];
}

/**
 * Returns the leads for an effect that is wrong as a whole. If a method such as `send` only got the message from a
 * caller, the line that built the message comes first.
 */
export function wholeEffectLeads(context: ObjectStep, path: StepPath): readonly BlameLead[] {
  const { step, tree } = context;
  const [holder] = effectLeads(context, path);
  if (holder === undefined) return [];
  const at = literalOf(
    tree.readings,
    [...path, 'message'].reduce(fieldOf, resultOf(tree.readings)),
  );
  const callers = tree.stackAt(holder.at).slice(1);
  const isPassedDown = at >= 0 && callers.some((call) => tree.callAt(call) === tree.callAt(at));
  if (!isPassedDown) return [holder];
  const action = describeRole('builder', step.effect ?? 'its message');
  return [
    { ...holder, at, action },
    { ...holder, distance: 1 },
  ];
}

/** If a message came before its `persist`, returns the two lines of the innermost function that led to both. */
export function orderLeads(
  context: ObjectStep,
  sent: StepPath,
  persist: StepPath,
): readonly BlameLead[] {
  const { step, tree } = context;
  const stackOf = (path: StepPath): readonly number[] =>
    effectLeads(context, path).flatMap(({ at }) => tree.stackAt(at));
  const persisting = stackOf(persist);
  for (const [depth, first] of stackOf(sent).entries()) {
    const second = persisting.find((at) => tree.callAt(at) === tree.callAt(first));
    if (second === undefined) continue;
    const role = (depth === 0 ? roleOf : roleOfCaller)(tree.readings, sent, tree.siteAt(first));
    return [
      { at: first, distance: 0, action: describeRole(role, step.effect ?? 'its message') },
      { at: second, distance: 0, action: LATE_PERSIST },
    ];
  }
  return [];
}

/**
 * Returns the loading or the packing of a field, if the run shows that it is to blame: the field was not loaded, is
 * invalid, or has changed without a write.
 */
export function conversionLeads({ step, conversion }: ObjectStep): readonly BlameLead[] {
  const { path, changed, hasFailed, effect } = step;
  const leadAt = (at: number | undefined, action: string): readonly BlameLead[] =>
    at === undefined ? [] : [{ at, distance: 0, action }];
  const wrong = path?.[0] === 'state' ? path[1] : undefined;
  const isNeeded = (field: string): boolean => {
    if (FIELDS_OF_ONE_ROLE.includes(field) && changed.includes('role')) return false;
    const isApplying = field === 'lastApplied' && effect === 'its apply effect';
    return field === wrong || changed.includes(field) || isApplying;
  };
  for (const field of STATE_FIELDS.filter(isNeeded)) {
    const at = conversion.loadingWithout(field);
    if (at !== undefined) return leadAt(at, `loaded its state without ${field}`);
  }
  if (wrong === undefined) return [];
  const { packedAt, changes, loads } = conversion.dataOf(wrong);
  const packing = leadAt(packedAt, `packed ${wrong}`);
  if (changes.length === 0 && (hasFailed || changed.includes(wrong)))
    return [...leadAt(loads.at(-1), `loaded ${wrong}`), ...packing];
  return hasFailed && conversion.isInstance(wrong) ? packing : [];
}
