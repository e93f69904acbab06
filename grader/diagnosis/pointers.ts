/**
 * Chooses the lines that a report tells the student to look at, in every language.
 *
 * A pointer is a few lines and what the step did there, as in "Look at log.ts:6, where #7 set commitIndex". The choice
 * depends on the kind of mistake:
 *
 * - Two effects are in the wrong order: the lines that made them.
 * - A value is wrong: the lines that computed it and set it.
 * - Something is missing: the condition that skipped it, or the lines beside which it belongs.
 *
 * A `path` leads to the wrong part of the step's result, such as `['state', 'log']` or `['effects', '0', 'ms']`. In
 * labs 2F to 2H, students wrap their Raft in layers, which add features to it. A guard is a condition that let the step
 * go on.
 */

import { ownFieldLines } from './own-fields/own-field-lines.ts';
import {
  CALLED,
  describeRole,
  LATE_PERSIST,
  lineText,
  RETURNED,
  type StepFindings,
} from './sentences.ts';
import type { MakerLine, SourceLine, SourceLines, StepCode, StepPath } from './step-code.ts';
import type { StepToExplain } from './suspect-step.ts';

/** A `CodePointer` whose places are still lines. */
export interface LinePointer {
  readonly lines: SourceLines;
  readonly action: string;
}

/** Guards are named only up to this number of lines. */
const LINES_MAX = 4;

/** The action of a pointer to code that names the function of the pointer before it. */
const USED = 'used that code';

/**
 * Returns the pointers for a step, the best one first. If a field that the student added to the state can explain the
 * mistake, a further sentence says where that field was written.
 *
 * @param ofObjects - For a Raft with objects, the pointers that `objects/object-pointers.ts` has chosen.
 */
export function pointersTo(
  step: StepToExplain,
  code: StepCode,
  ofObjects: readonly LinePointer[] | null = null,
): Pick<StepFindings, 'pointers' | 'further'> {
  const handler = code.spell(step.handler);
  const found =
    ofObjects ??
    withoutRoutine(addUsers(withoutRoutine(choosePointers(step, code), code), step, code), code);
  const text = (line: SourceLine): string => lineText(line, handler);
  const pointers = found.map(({ lines, action }) => ({ places: lines.map(text), lines, action }));
  return { pointers, further: ownFieldLines(step, code, found[0]?.lines[0]) };
}

function withoutRoutine(pointers: readonly LinePointer[], code: StepCode): readonly LinePointer[] {
  return pointers.flatMap(({ lines, action }) =>
    pointer(
      lines.filter((line) => !code.runsInEveryEvent(line)),
      action,
    ),
  );
}

/** A helper may be correct and misused. If no handler shows its call, this adds the code that has asked for it. */
function addUsers(
  found: readonly LinePointer[],
  { hasLayers, hasNoDecision }: StepToExplain,
  code: StepCode,
): readonly LinePointer[] {
  const named = found.flatMap(({ lines }) => lines);
  const last = named.at(-1);
  if (last === undefined || hasLayers || hasNoDecision) return found;
  const users = (code.usersOf?.(last) ?? []).filter((line) => !sharesFunction(line, named));
  return [...found, ...pointer(users.slice(0, Math.max(0, LINES_MAX - named.length)), USED)];
}

function choosePointers(step: StepToExplain, code: StepCode): readonly LinePointer[] {
  const ofValue = step.path === null ? [] : valuePointers(step, step.path, code);
  const ofOrder = orderPointers(step, code);
  if (ofOrder !== null) return ofOrder;
  return addGuards(ofValue.length > 0 ? ofValue : omissionPointers(step, code), step, code);
}

/**
 * If a step sent a message before its `persist`, points at the lines that made the two, if possible in one function.
 * Returns `null` for any other mistake.
 */
function orderPointers(
  { path, latePersist, effect = 'its message' }: StepToExplain,
  code: StepCode,
): readonly LinePointer[] | null {
  if (!path || !latePersist) return null;
  const [sent, stored] = [code.originOf(path).makers, code.originOf(latePersist).makers];
  const pairs = sent.flatMap((first) => stored.map((second) => [first, second] as const));
  const apart = pairs.filter(([first, second]) => lineText(first) !== lineText(second));
  const pair = apart.find(([first, second]) => sharesFunction(first, [second])) ?? apart[0];
  if (pair === undefined) return null;
  const [first, second] = pair;
  return [
    { lines: [first], action: describeRole(first.role ?? 'emitter', effect) },
    { lines: [second], action: LATE_PERSIST },
  ];
}

/**
 * Adds conditions to the pointers that were found, or puts them in their place. From lab 2E on, the mistake is often in
 * a condition of the new code, while the line that made the value is correct code of an earlier lab.
 */
function addGuards(
  found: readonly LinePointer[],
  { path, handler, servers, appendsConfig, hasLayers, hasFailed }: StepToExplain,
  code: StepCode,
): readonly LinePointer[] {
  // A leader appended a configuration: name the conditions that allowed it.
  if (appendsConfig && (path === null || path[1] === 'log')) {
    const guards = code.guardsOf(['state', 'log']).slice(0, LINES_MAX);
    const entry = pointer(code.assignmentsOf('kind').slice(-1), 'made the entry');
    if (guards.length > 0)
      return inNewFunctions([...pointer(guards, 'allowed the change'), ...entry]);
  }
  // A server won or committed after its configuration had changed: it may have counted the wrong servers.
  const needsMajority = ['role', 'commitIndex'].includes(path?.[1] ?? '');
  const lists = servers && !hasLayers && needsMajority ? code.serversOtherThan(servers) : [];
  if (lists.length > 0) return [...pointer(lists, 'looked up the servers'), ...found.slice(0, 1)];
  if (!hasLayers || hasFailed) return found;
  // A layer's handler mostly passes steps on. So its `return` gives way to guards, and its own guards come last.
  const kept = found.filter(({ action }, at) => at === 0 || action !== RETURNED || path === null);
  const rank = ({ within }: SourceLine): number => Number(within === code.spell(handler));
  const named = kept.flatMap(({ lines }) => lines);
  const guards = [...code.guardsOf(path), ...code.guardsOf(null)].filter(
    (line) => !sharesFunction(line, named),
  );
  const room = Math.max(0, LINES_MAX - named.length);
  const shownGuards = onePerFunction(guards.sort((a, b) => rank(a) - rank(b))).slice(0, room);
  return [...kept, ...pointer(shownGuards, 'tested a condition')];
}

/** Points at the lines that computed and made a wrong part of the result. There are none if the step only kept it. */
function valuePointers(
  step: StepToExplain,
  path: StepPath,
  code: StepCode,
): readonly LinePointer[] {
  const { effect = `effects[${path[1]}]`, condition, isOmission, other, overwritten = '' } = step;
  const { makers, sources, how = '' } = code.originOf(path);
  const [part, field = ''] = path;
  if (part === 'effects' && isOmission && how === '')
    return pointer(code.choiceOf(path), `decided on ${effect}`);
  if (makers.length === 0) return [];
  const name = code.spell(part === 'state' ? field : (path.at(-1) ?? ''));
  const tests = condition ? code.conditionLike(condition) : [];
  // `other` is set only for a message that a server holds in lab 2H.
  const computed = other ? [] : pointer(onePerFunction([...tests, ...sources]), `computed ${name}`);
  // A helper may be correct and get wrong arguments, so the handler's call of it can be named too.
  const call = step.hasLayers ? [] : pointer(code.callBehind(path), CALLED);
  // The first assignment of the overwritten field, if a later one has followed.
  const earlier = code.assignmentsOf(overwritten).slice(0, -1).slice(0, 1);
  if (part === 'effects') {
    const changed = pointer(
      earlier,
      describeAssignment(overwritten, step, code.spell(overwritten)),
    );
    const isMadeWhereComputed = makers
      .slice(0, 1)
      .some((line) => sharesFunction(line, computed[0]?.lines ?? []));
    const isWholeEffect = path.length === 2;
    const named = [...changed, ...computed].flatMap(({ lines }) => lines);
    // A layer's handler mostly passes steps on, so its call says less than the line that it leads to.
    const rank = ({ role }: MakerLine): number =>
      Number(step.hasLayers === true && role === 'caller');
    const lines = onePerFunction(makers)
      .filter((line) => !sharesFunction(line, named))
      .toSorted((one, other) => rank(one) - rank(other));
    const made = isMadeWhereComputed
      ? pointer(lines, 'used that value')
      : effectPointers(lines, `${effect}${how}`, code);
    return inNewFunctions([...changed, ...computed, ...made, ...(isWholeEffect ? call : [])]);
  }
  const assigned = describeAssignment(field, step, code.spell(field));
  // A line that runs in every event only packs the field into the result. Its callers and other assignments say
  // nothing.
  if (makers.every(code.runsInEveryEvent)) return [...computed, ...pointer(makers, assigned)];
  // A role is a constant, so only the condition can be wrong.
  const reasons = field === 'role' && !step.hasNoDecision ? code.conditionFor(field) : [];
  const found = inNewFunctions([
    ...pointer(reasons, `decided on its ${name}`),
    ...computed,
    ...pointer([...earlier, ...makers], assigned),
  ]);
  const needsCaller = !step.hasNoDecision && (found.length === 1 || field === 'log');
  return needsCaller ? inNewFunctions([...found, ...call]) : found;
}

/** Gives each line behind an effect the words for its own part in it. */
function effectPointers(
  lines: readonly MakerLine[],
  effect: string,
  code: StepCode,
): readonly LinePointer[] {
  return lines.map((line, at) => {
    const { role = 'emitter' } = line;
    const followsCallee = lines.slice(0, at).some((one) => !code.runsInEveryEvent(one));
    const action = role === 'caller' && followsCallee ? CALLED : describeRole(role, effect);
    return { lines: [line], action };
  });
}

/**
 * Points at the place where something is missing. That is the condition that skipped the work, if one is known.
 * Otherwise it is the assignment beside which the work belongs, and the `return` that ended the step.
 */
function omissionPointers(step: StepToExplain, code: StepCode): readonly LinePointer[] {
  const { path, isOmission = false, beside, condition } = step;
  const near = assignmentPointers(beside, step, code);
  const tests = condition ? code.conditionLike(condition) : [];
  if (tests.length > 0) return [...pointer(tests, 'tested that value'), ...near];
  if (step.hasNoDecision && (near.length > 0 || path?.[0] !== 'state')) return near;
  // The verdict already names the line of a crash.
  if (step.hasFailed) {
    const sources = path === null ? (code.sourcesOfCrash?.() ?? []) : [];
    return pointer(sources.slice(0, 1), 'computed a value for the line that failed');
  }
  const jump = step.skipped === 'send' ? (code.jumpOver?.('send') ?? []) : [];
  if (jump.length > 0) return pointer(jump, 'decided to skip the code that sends');
  const fieldOfPath = path?.[0] === 'state' ? path[1] : undefined;
  const missing = step.missing ?? fieldOfPath;
  const kept = missing ? code.conditionAgainst(missing) : [];
  if (missing && kept.length > 0) return pointer(kept, `decided to keep ${code.spell(missing)}`);
  const hasReturnedEarly = isOmission && path === null && !missing;
  const ends = code.returnOf(hasReturnedEarly);
  // Several lines mean that the conditions behind the `return` are known.
  if (ends.length > 1) return pointer(ends, 'decided to return');
  const skipped = step.skipped === 'persist' ? code.conditionAgainstPersist(beside ?? '') : [];
  // A missing assignment belongs to the handler. A helper that builds the result counts only if nothing else is known.
  const handlerEnd = code.endOfHandler();
  const fallback = near.length > 0 ? [] : ends;
  const returns = missing ? [...handlerEnd, ...fallback] : [...ends, ...handlerEnd];
  const end = pointer(onePerFunction(returns), RETURNED);
  // A missing effect belongs in the result, so the `return` then comes before the assignment, which may be correct.
  // But a function that pushes its effects as it goes has to add the missing one beside its own assignment.
  const ending = end.flatMap(({ lines }) => lines);
  const isPushedNearby =
    code.pushesEffects &&
    near.some(({ lines }) => lines.some((one) => sharesFunction(one, ending)));
  const isReturnFirst = step.skipped !== undefined && !isPushedNearby;
  return inNewFunctions([
    ...pointer(skipped, 'decided not to persist'),
    ...(isReturnFirst ? [...end, ...near] : [...near, ...end]),
  ]);
}

/** Points at the line that assigned a field of the state in this step. */
function assignmentPointers(
  field: string | undefined,
  step: StepToExplain,
  code: StepCode,
): readonly LinePointer[] {
  if (field === undefined) return [];
  // A handler that throws has no result to follow back.
  const lines = step.hasFailed
    ? code.assignmentsOf(field).slice(-1)
    : code.originOf(['state', field]).makers;
  return pointer(lines, describeAssignment(field, step, code.spell(field)));
}

/**
 * Completes "where #7 …". It says "set" only if the run shows a change of the field.
 *
 * @param name - The field as the student's language spells it.
 */
export function describeAssignment(field: string, step: StepToExplain, name: string): string {
  if (step.changed.includes(field)) return `set ${name}`;
  return step.hasFailed ? `assigned ${name}` : `assigned ${name} without changing it`;
}

/** Returns a list with one pointer, or an empty list if there are no lines. */
function pointer(lines: SourceLines, action: string): readonly LinePointer[] {
  return lines.length === 0 ? [] : [{ lines, action }];
}

/** True if a line is in the same function as one of the others. */
function sharesFunction(line: SourceLine, others: SourceLines): boolean {
  return others.some(({ file, within }) => file === line.file && within === line.within);
}

/** Keeps the first line of each function, and at most three lines. */
function onePerFunction<Line extends SourceLine>(lines: readonly Line[]): readonly Line[] {
  return lines.filter((line, at) => !sharesFunction(line, lines.slice(0, at))).slice(0, 3);
}

/** Leaves out the lines of functions that an earlier pointer names. */
function inNewFunctions(pointers: readonly LinePointer[]): readonly LinePointer[] {
  return pointers.flatMap(({ lines, action }, at) => {
    const named = pointers.slice(0, at).flatMap((one) => one.lines);
    return pointer(
      lines.filter((line) => !sharesFunction(line, named)),
      action,
    );
  });
}
