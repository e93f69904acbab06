/** Chooses the lines of Go to look at, as `../pointers.ts` does for TypeScript. */
import type { Step } from '../../../../skeleton/contract/index.ts';
import { goName } from '../../../run/in-language.ts';
import { handlerOf } from '../../../trace/handler.ts';
import { isGivenFile } from '../given-files.ts';
import type { StepPath } from '../origin.ts';
import { kindOfEffect } from '../rule-parts.ts';
import { RETURNED } from '../sentences.ts';
import type { SuspectStep } from '../suspect-step.ts';
import { functionOf, type GoCode, type GoLine } from './go-code.ts';
import type { ProbedCall } from './probed-go.ts';
import { calls, callsOf, computersOf, isPassedOn, setsField } from './value-source.ts';

/** A `CodePointer` whose places are still lines. */
interface GoPointer {
  readonly lines: readonly GoLine[];
  readonly deed: string;
}

export function goPointers(
  suspect: SuspectStep,
  call: ProbedCall & Pick<Step, 'effects'>,
  code: GoCode,
): readonly GoPointer[] {
  const { path, lacks, condition } = suspect;
  const made =
    path?.[0] === 'effects' ? effectPointers(path, call) : fieldPointers(path?.[1], call.ran, code);
  if (made.length === 0) return gapPointers(suspect, call.ran, code);
  const tests = call.ran
    .filter((line) => condition?.test(line.code))
    .slice(-2)
    .reverse();
  const decided = made.map(({ lines, deed }) => ({
    lines: [...tests, ...lines].slice(0, 4),
    deed,
  }));
  return [...decided, ...assignmentOf(lacks, call.ran)];
}

function effectPointers(
  path: StepPath,
  { ran, stacks, effects }: ProbedCall & Pick<Step, 'effects'>,
): readonly GoPointer[] {
  const [at, field] = [Number(path[1]), goName(path.at(-1) ?? '')];
  const effect = effects[at];
  const [made, ...callers] = stacks[at]?.filter(({ file }) => !isGivenFile(file)) ?? [];
  if (effect === undefined || made === undefined) return [];
  const kind = goName(kindOfEffect(effect));
  const own = ran.filter(({ within }) => within === made.within);
  // A deferred call has the line at which its function ends.
  const defers = own.filter(({ code }) => /^\s*defer (?!func\b)/.test(code));
  if (/^\s*(}|return)$/.test(made.code) && defers.length > 0) {
    const deed = `made its ${kind} with \`defer\`, which copies its arguments there and runs last`;
    return [{ lines: defers.slice(-2), deed }];
  }
  const fills = ({ code }: GoLine): boolean =>
    code.split(/[\s{,]/).includes(`${field}:`) &&
    (code.includes(`${kind}{`) || /^\s*\w+:/.test(code));
  const sources = own.filter(
    (line) => fills(line) || (line.line < made.line && setsField(line, field)),
  );
  // The last line that ran in a function which gives the field its value.
  const values = sources
    .slice(-1)
    .map((line) => ({ ...line, code: line.code.split(field)[1]?.split(',')[0] ?? '' }));
  const results = ran.filter(
    (line) => !isGivenFile(line.file) && values.some((one) => calls(one, line)),
  );
  const deed = `made its ${kind}${effect.type === 'send' ? '' : ' effect'}`;
  return [
    { lines: [...sources.slice(-2), ...results.slice(-1), made, ...callers.slice(0, 1)], deed },
  ];
}

function fieldPointers(
  name: string | undefined,
  ran: readonly GoLine[],
  code: GoCode,
): readonly GoPointer[] {
  const field = goName(name ?? '');
  return assignmentOf(name, ran).map(({ lines, deed }) => {
    const callers = lines.slice(-1).flatMap((line) => callsOf(line, ran).slice(-1));
    // The last line that ran in each function that computes the value.
    const results = new Map(computersOf(field, ran, code).map((line) => [line.within, line]));
    const setters =
      callers.length > 0 && lines.every((line) => isPassedOn(line, field)) ? [] : lines;
    return {
      lines: [...[...results.values()].slice(-2).reverse(), ...setters, ...callers].slice(0, 4),
      deed,
    };
  });
}

/** An omission has no line. Names a skipped or a related assignment, and the end of the handler. */
function gapPointers(
  { event, path, beside, hasNoDecision }: SuspectStep,
  ran: readonly GoLine[],
  code: GoCode,
): readonly GoPointer[] {
  const near = assignmentOf(beside, ran);
  if (hasNoDecision || event.kind === 'fault') return near;
  const field = goName((path?.[0] === 'state' && path[1]) || '');
  const skipped = code.lines.filter(
    (line) => setsField(line, field) && ran.some(({ within }) => within === line.within),
  );
  const own = ran.filter((line) => functionOf(line) === goName(handlerOf(event.input)));
  const end = own.find((line) => /^\s+return$/.test(line.code)) ?? own.at(-1);
  return [
    ...(skipped.length === 0
      ? near
      : [{ lines: skipped.slice(-2), deed: `did not get to set ${field}` }]),
    ...(end === undefined ? [] : [{ lines: [end], deed: RETURNED }]),
  ];
}

function assignmentOf(name: string | undefined, ran: readonly GoLine[]): readonly GoPointer[] {
  const field = goName(name ?? '');
  const lines = ran.filter((line) => setsField(line, field)).slice(-2);
  return lines.length === 0 ? [] : [{ lines, deed: `set ${field}` }];
}
