/** Chooses the lines to look at, in every language: those that made a wrong value, or those at which something is missing. */
import type { StepPath } from './origin.ts';
import { RETURNED, type StepFindings } from './sentences.ts';
import type { SourceLine, SourceLines, StepCode } from './step-code.ts';
import type { StepToExplain } from './suspect-step.ts';

/** A `CodePointer` whose places are still lines. */
interface LinePointer {
  readonly lines: SourceLines;
  readonly deed: string;
}

/** Guards are named only up to this number of lines. */
const LINES_MAX = 4;

export function pointersTo(
  step: StepToExplain,
  code: StepCode,
): Pick<StepFindings, 'pointers' | 'further'> {
  const handler = code.spell(step.handler);
  const made = step.path === null ? [] : valuePointers(step, step.path, code);
  const all =
    orderPointers(step, code) ??
    withGuards(made.length > 0 ? made : gapPointers(step, code), step, code);
  const found = all.flatMap(({ lines, deed }) =>
    pointer(
      lines.filter((line) => !code.runsInEveryEvent(line)),
      deed,
    ),
  );
  const text = (line: SourceLine): string => lineText(line, handler);
  const pointers = found.map(({ lines, deed }) => ({ places: lines.map(text), lines, deed }));
  // No rule judges a submission's own fields, so their values are in doubt.
  const own = step.readsOwnFields ? code.ownFieldRead(found[0]?.lines[0]) : null;
  const last = own && code.lastWriteOf(own.field);
  if (!own || !last || [own.read, last.write].some(code.runsInEveryEvent)) return { pointers };
  const read = `Event #${step.n} read \`${own.field}\` at ${text(own.read)}`;
  const write =
    last.n === step.n
      ? `, and wrote it at ${text(last.write)}`
      : `. Before that, event #${last.n} last wrote it at ${lineText(last.write)}`;
  return { pointers, further: [`${read}${write}.`] };
}

/** `log.ts:6 (entryAt)`. The report has already named the handler. */
export function lineText({ file, line, within }: SourceLine, handler = ''): string {
  return `${file}:${line}${within === null || within === handler ? '' : ` (${within})`}`;
}

/** The lines of a message and of the `persist` after it, if possible in the function that has both. */
function orderPointers(
  { path, latePersist, effect }: StepToExplain,
  code: StepCode,
): readonly LinePointer[] | null {
  if (!path || !latePersist) return null;
  const [sent, stored] = [code.originOf(path).makers, code.originOf(latePersist).makers];
  const pairs = sent.flatMap((first) => stored.map((second) => [first, second] as const));
  const apart = pairs.filter(([first, second]) => lineText(first) !== lineText(second));
  const pair = apart.find(([first, second]) => isBeside(first, [second])) ?? apart[0];
  if (pair === undefined) return null;
  return [
    { lines: [pair[0]], deed: `made ${effect}` },
    { lines: [pair[1]], deed: 'made the persist that comes too late' },
  ];
}

/** From lab 2E on, the mistake is often in a condition, and code of the earlier labs only does as it is told. */
function withGuards(
  found: readonly LinePointer[],
  { path, handler, servers, appendsConfig, hasLayers, hasFailed }: StepToExplain,
  code: StepCode,
): readonly LinePointer[] {
  if (appendsConfig && (path === null || path[1] === 'log')) {
    const guards = code.guardsOf(['state', 'log']).slice(0, LINES_MAX);
    const entry = pointer(code.assignmentsOf('kind').slice(-1), 'made the entry');
    if (guards.length > 0)
      return inNewFunctions([...pointer(guards, 'allowed the change'), ...entry]);
  }
  const lists =
    servers && !hasLayers && ['role', 'commitIndex'].includes(path?.[1] ?? '')
      ? code.serversOtherThan(servers)
      : [];
  if (lists.length > 0) return [...pointer(lists, 'looked up the servers'), ...found.slice(0, 1)];
  if (!hasLayers || hasFailed) return found;
  // The handler of a layer mostly passes steps on.
  const kept = found.filter(({ deed }, at) => at === 0 || deed !== RETURNED || path === null);
  const rank = ({ within }: SourceLine): number => Number(within === code.spell(handler));
  const named = kept.flatMap(({ lines }) => lines);
  const guards = [...code.guardsOf(path), ...code.guardsOf(null)].filter(
    (line) => !isBeside(line, named),
  );
  const room = Math.max(0, LINES_MAX - named.length);
  return [
    ...kept,
    ...pointer(
      onePerFunction(guards.sort((a, b) => rank(a) - rank(b))).slice(0, room),
      'tested a condition',
    ),
  ];
}

/** The lines behind a part of the result; none if the step has only kept it. */
function valuePointers(
  step: StepToExplain,
  path: StepPath,
  code: StepCode,
): readonly LinePointer[] {
  const { effect = `effects[${path[1]}]`, condition, isOmission, other, overwritten = '' } = step;
  const { makers, sources, manner = '' } = code.originOf(path);
  const [part, field = ''] = path;
  if (part === 'effects' && isOmission && manner === '')
    return pointer(code.choiceOf(path), `decided on ${effect}`);
  if (makers.length === 0) return [];
  const name = code.spell(part === 'state' ? field : (path.at(-1) ?? ''));
  const tests = condition ? code.conditionLike(condition) : [];
  const computed = other ? [] : pointer(onePerFunction([...tests, ...sources]), `computed ${name}`);
  // A helper may only do as it is told.
  const call = step.hasLayers ? [] : pointer(code.callBehind(path), 'called that code');
  const earlier = code.assignmentsOf(overwritten).slice(0, -1).slice(0, 1);
  if (part === 'effects') {
    const changed = pointer(earlier, describeAssignment(overwritten, step, code));
    const isNamed = makers.slice(0, 1).some((line) => isBeside(line, computed[0]?.lines ?? []));
    const made = pointer(
      onePerFunction(makers),
      isNamed ? 'used that value' : `made ${effect}${manner}`,
    );
    return inNewFunctions([...changed, ...computed, ...made, ...(path.length === 2 ? call : [])]);
  }
  const assigned = describeAssignment(field, step, code);
  // The calls and assignments around a line that only packs the field say nothing either.
  if (makers.every(code.runsInEveryEvent)) return [...computed, ...pointer(makers, assigned)];
  // A role is a constant, so only the condition can be wrong.
  const reasons = field === 'role' && !step.hasNoDecision ? code.conditionFor(field) : [];
  const found = inNewFunctions([
    ...pointer(reasons, `decided on its ${name}`),
    ...computed,
    ...pointer([...earlier, ...makers], assigned),
  ]);
  const isOpen = !step.hasNoDecision && (found.length === 1 || field === 'log');
  return isOpen ? inNewFunctions([...found, ...call]) : found;
}

/** An omission has no line. Names the condition that skipped the work, or else a related assignment and the `return`. */
function gapPointers(step: StepToExplain, code: StepCode): readonly LinePointer[] {
  const { path, isOmission = false, beside, condition } = step;
  const near = settingOf(beside, step, code);
  const tests = condition ? code.conditionLike(condition) : [];
  if (tests.length > 0) return [...pointer(tests, 'tested that value'), ...near];
  if (step.hasNoDecision && (near.length > 0 || path?.[0] !== 'state')) return near;
  // The verdict has the line of a crash.
  if (step.hasFailed) return [];
  const missing = step.missing ?? (path?.[0] === 'state' ? path[1] : undefined);
  const kept = missing ? code.conditionAgainst(missing) : [];
  if (missing && kept.length > 0) return pointer(kept, `decided to keep ${code.spell(missing)}`);
  const ends = code.returnOf(isOmission && path === null && !missing);
  if (ends.length > 1) return pointer(ends, 'decided to return');
  const skipped = step.skipped === 'persist' ? code.conditionAgainstPersist(beside ?? '') : [];
  // A missing assignment belongs to the handler. A helper that builds the result counts only if nothing else is known.
  const own = code.endOfHandler();
  const returns = missing ? [...own, ...(near.length > 0 ? [] : ends)] : [...ends, ...own];
  const end = pointer(onePerFunction(returns), RETURNED);
  // An effect belongs in the result, even if a helper has rightly set the field.
  return inNewFunctions(
    step.skipped
      ? [...pointer(skipped, 'decided not to persist'), ...end, ...near]
      : [...near, ...end],
  );
}

function settingOf(
  field: string | undefined,
  step: StepToExplain,
  code: StepCode,
): readonly LinePointer[] {
  if (field === undefined) return [];
  // A handler that throws has no result to follow back.
  const lines = step.hasFailed
    ? code.assignmentsOf(field).slice(-1)
    : code.originOf(['state', field]).makers;
  return pointer(lines, describeAssignment(field, step, code));
}

/** Completes "where #7 …". It says "set" only if the run shows a change of the field. */
function describeAssignment(field: string, step: StepToExplain, code: StepCode): string {
  const name = code.spell(field);
  if (step.changed.includes(field)) return `set ${name}`;
  return step.hasFailed ? `assigned ${name}` : `assigned ${name} without changing it`;
}

function pointer(lines: SourceLines, deed: string): readonly LinePointer[] {
  return lines.length === 0 ? [] : [{ lines, deed }];
}

function isBeside(line: SourceLine, others: SourceLines): boolean {
  return others.some(({ file, within }) => file === line.file && within === line.within);
}

function onePerFunction(lines: SourceLines): SourceLines {
  return lines.filter((line, at) => !isBeside(line, lines.slice(0, at))).slice(0, 3);
}

/** Leaves out the lines of functions that an earlier pointer names. */
function inNewFunctions(pointers: readonly LinePointer[]): readonly LinePointer[] {
  return pointers.flatMap(({ lines, deed }, at) => {
    const named = pointers.slice(0, at).flatMap((one) => one.lines);
    return pointer(
      lines.filter((line) => !isBeside(line, named)),
      deed,
    );
  });
}
