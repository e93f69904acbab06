/**
 * Answers the questions of `StepCode` for Go, such as "which line set this field?". `../step-code.ts` describes each.
 *
 * The probes of Go record no values. We know only the lines that ran, and the call stack at which each effect was made.
 * So the answers come from the text of those lines. A "given" line is one that the skeleton has complete. `line.within`
 * identifies the function of a line.
 */
import type { Effect, Step } from '../../../skeleton/contract/index.ts';
import { goName } from '../../run/in-language.ts';
import type { StepEvent } from '../../trace/event.ts';
import { handlerOf } from '../../trace/handler.ts';
import { runsInEvery } from '../every-event.ts';
import { kindOfEffect } from '../rule-parts.ts';
import type {
  EffectRole,
  MakerLine,
  PartOrigin,
  SourceLine,
  SourceLines,
  StepCode,
  StepPath,
} from '../step-code.ts';
import type { StepToExplain, SuspectStep } from '../suspect-step.ts';
import { assignedIn, functionOf, type GoCode, type GoLine } from './go-code.ts';
import type { ProbedCall, ProbedGo } from './probed-go.ts';
import { ownFields } from './traps.ts';
import { calls, callsOf, isPassedOn, linesComputing, setsField } from './value-source.ts';

interface GoCall extends ProbedCall, Pick<Step, 'effects'> {
  /** The server's earlier steps. */
  readonly past: readonly StepEvent[];
}

export function goStepCode(
  probed: ProbedGo,
  call: GoCall,
  { n, handler, path: wrong, event }: StepToExplain & Pick<SuspectStep, 'event'>,
): StepCode {
  const { code } = probed;
  const ran = call.ran.filter(({ isGiven }) => !isGiven);
  const handlerLines = linesOfHandler(handler, call.ran);
  const end = code.endOf(handlerLines);
  const setters = (field: string): GoLine[] => ran.filter((line) => setsField(line, goName(field)));
  const steps = [...call.past, event].map((one) => ({
    handler: handlerOf(one.input),
    step: one.kind === 'step' ? one : null,
  }));
  return {
    spell: goName,
    runsInEveryEvent: runsInEvery(probed.covered(steps, ran), wrong),
    originOf: (path) =>
      path[0] === 'effects'
        ? effectOrigin(path, call)
        : fieldOrigin(goName(path[1] ?? ''), ran, code),
    callBehind(path) {
      const made = path[0] === 'state' ? setters(path[1] ?? '').slice(-1) : stackOf(path, call);
      return linesOf([lastCallOf(made, handlerLines, ran)]);
    },
    assignmentsOf: (field) => linesOf(setters(field)),
    choiceOf(path) {
      const { makers, sources } = effectOrigin(path, call);
      const made = call.stacks[Number(path[1])]?.find(({ isGiven }) => !isGiven);
      const reasons = sources.length > 0 ? sources : linesOf(conditionBefore(made, ran));
      return [...reasons, ...makers].slice(0, 4);
    },
    conditionLike(pattern) {
      const condition = ran.findLast((line) => pattern.test(line.code));
      return linesOf(withCalleeEnd(condition, ran));
    },
    conditionFor(field) {
      const setter = setters(field).at(-1);
      const start = handlerLines.find((line) => setter && (line === setter || calls(line, setter)));
      return linesOf(conditionBefore(start, ran));
    },
    conditionAgainst: (field) => conditionThatKept(field, ran, code),
    conditionAgainstPersist(field) {
      const later = ran.slice(ran.findLastIndex((line) => setsField(line, goName(field))));
      // The calls of `persist` that come first in a block, such as the body of an `if`.
      const guardedPersists = code.lines.filter(
        (line, at, all) => line.code.includes('.persist(') && all[at - 1]?.code.endsWith('{'),
      );
      return conditionsThatSkipped(guardedPersists, ran, later).slice(0, 1);
    },
    guardsOf: (path) => linesOf(stackOf(path, call).flatMap((line) => conditionBefore(line, ran))),
    // The probes of Go record no values.
    serversOtherThan: () => [],
    returnOf(isEarly) {
      const needsCondition = isEarly && end?.code.trim() === 'return';
      const conditions = needsCondition ? conditionBefore(end, ran) : [];
      return linesOf([...conditions, end]);
    },
    endOfHandler: () => linesOf([end]),
    ...ownFieldUses(probed, ran, [...call.past, { n }]),
  };
}

/**
 * Finds the condition that skipped the assignments of a field, or the calls of their functions. Returns no lines if an
 * assignment did run.
 */
function conditionThatKept(field: string, ran: readonly GoLine[], code: GoCode): SourceLines {
  const setters = (name: string): GoLine[] =>
    code.lines.filter((line) => setsField(line, goName(name)));
  // A function that also sets the term handles newer terms. It rightly does not run in other steps.
  const forNewerTerms = field === 'currentTerm' ? [] : setters('currentTerm');
  const all = setters(field).filter(
    ({ within }) => !forNewerTerms.some((one) => one.within === within),
  );
  if (all.some((line) => hasRun(line, ran))) return [];
  const callers = all.flatMap((line) => callsOf(line, code.lines));
  // A condition is right to skip a line if it also skips the adoption of a newer term.
  const termConditions = withCallers(forNewerTerms, code)
    .filter((line) => !hasRun(line, ran))
    .flatMap((line) => conditionBefore(line, ran).slice(0, 1));
  const isForAnyTerm = (line: GoLine): boolean =>
    !conditionBefore(line, ran)
      .slice(0, 1)
      .some((one) => termConditions.includes(one));
  const kept = conditionsThatSkipped([...all, ...callers].filter(isForAnyTerm), ran);
  // If a skipped assignment only stores a parameter, the function that computed the argument may be wrong. Name it too.
  const passing = all.filter((line) => isPassedOn(line, goName(field)));
  const computed = linesComputing(goName(field), [...ran, ...passing], code).slice(-1);
  const isNew = (line: SourceLine): boolean => kept.every((one) => one.within !== line.within);
  return kept.length > 0 ? [...linesOf(computed).filter(isNew), ...kept] : [];
}

/** Returns these lines, and those that call their functions, directly or through other functions. */
function withCallers(lines: readonly GoLine[], code: GoCode): readonly GoLine[] {
  const found = new Set(lines);
  // The loop also visits the lines that it adds.
  for (const line of found) for (const caller of callsOf(line, code.lines)) found.add(caller);
  return [...found];
}

/**
 * For those of these lines that did not run, finds the nearest conditions above them. Returns the last two lines.
 *
 * @param among - The lines in which to look for the conditions.
 */
function conditionsThatSkipped(
  lines: readonly GoLine[],
  ran: readonly GoLine[],
  among = ran,
): SourceLines {
  const skipped = lines.filter((line) => !hasRun(line, ran));
  return linesOf(skipped.flatMap((line) => conditionBefore(line, among)).slice(-2));
}

function hasRun({ file, line }: GoLine, ran: readonly GoLine[]): boolean {
  return ran.some((one) => one.file === file && one.line === line);
}

/**
 * The lines of the handler that ran. If the handler is given code, it only passes its message on, so the student's
 * function that it calls takes its place.
 */
function linesOfHandler(handler: string, ran: readonly GoLine[]): readonly GoLine[] {
  // `restart` is no method, and keeps its name.
  const own = ran.filter((line) => [handler, goName(handler)].includes(functionOf(line) ?? ''));
  const given = own.filter(({ isGiven }) => isGiven);
  if (given.length === 0) return own;
  const written = ran.filter(({ isGiven }) => !isGiven);
  const callee = written.find((line) => given.some((one) => calls(one, line)));
  return written.filter(({ within }) => within === callee?.within);
}

/**
 * Finds the handler's last line that calls the function of one of `lines`, directly or through one more function.
 *
 * @param own - The lines of the handler that ran.
 */
function lastCallOf(
  lines: readonly GoLine[],
  own: readonly GoLine[],
  ran: readonly GoLine[],
): GoLine | undefined {
  const callees = [...lines, ...lines.flatMap((line) => callsOf(line, ran))];
  return own.findLast((line) => callees.some((one) => calls(line, one)));
}

/**
 * The call stack at which the effect of a path was made. A change of the state has none, so it gets that of the first
 * effect, which is usually made nearby.
 */
function stackOf(path: StepPath | null, { stacks }: GoCall): readonly GoLine[] {
  if (path === null) return [];
  const effectIndex = path[0] === 'effects' ? Number(path[1]) : 0;
  return stacks[effectIndex] ?? [];
}

/**
 * Answers the two questions about fields that the student has added to the server.
 *
 * @param steps - The server's steps, of which the faulty one is the last.
 */
function ownFieldUses(
  probed: ProbedGo,
  ran: readonly GoLine[],
  steps: readonly { readonly n: number }[],
): Pick<StepCode, 'ownFieldRead' | 'lastWriteOf'> {
  return {
    ownFieldRead(near) {
      const fields = ownFields(probed.code);
      for (const line of ran.filter((one) => functionOf(one) === near?.within).reverse()) {
        const field = fields.find((one) => hasField(line.code, line, one) && !writes(line, one));
        if (field !== undefined) return { field, read: lineOf(line) };
      }
      return null;
    },
    lastWriteOf(field) {
      const latestFirst = [...probed.repeatEarlier(), ran].reverse();
      for (const [back, lines] of latestFirst.entries()) {
        const write = lines.findLast((line) => writes(line, field));
        const step = steps.at(-1 - back);
        if (write && step) return { n: step.n, write: lineOf(write) };
      }
      return null;
    },
  };
}

function lineOf(line: GoLine): SourceLine {
  return { ...line, within: functionOf(line) };
}

function linesOf(lines: readonly (GoLine | undefined)[]): SourceLines {
  return lines.flatMap((line) => (line ? lineOf(line) : []));
}

/** The nearest condition that ran above a line in the same function, and the end of a function that it calls. */
function conditionBefore(line: GoLine | undefined, ran: readonly GoLine[]): readonly GoLine[] {
  const above = ran.filter((one) => one.within === line?.within && one.line < line.line);
  return withCalleeEnd(
    above.findLast(({ code }) => /\b(if|for|case)\b/.test(code)),
    ran,
  );
}

/** Returns a line, and the last line that ran in a function which it calls. That one usually computes the result. */
function withCalleeEnd(line: GoLine | undefined, ran: readonly GoLine[]): readonly GoLine[] {
  if (line === undefined) return [];
  return [line, ...ran.filter((one) => !one.isGiven && calls(line, one)).slice(-1)];
}

/** Finds the line that emitted an effect or filled its wrong field, its caller, and the lines that computed the field. */
function effectOrigin(path: StepPath, { ran, stacks, effects }: GoCall): PartOrigin {
  const [at, field] = [Number(path[1]), goName(path.at(-1) ?? '')];
  const effect = effects[at];
  const [made, caller] = stacks[at]?.filter(({ isGiven }) => !isGiven) ?? [];
  if (effect === undefined || made === undefined) return { makers: [], sources: [] };
  const own = ran.filter(({ within }) => within === made.within);
  const isBuilder = (line: GoLine): boolean => builds(line, effect, own);
  // The stack of a deferred call shows the end of its function, so look for the `defer` itself.
  const deferred = own.findLast(({ code }) => /^\s*defer (?!func\b)/.test(code));
  const isAtEndOfFunction = /^\s*(}|return)$/.test(made.code);
  if (deferred && isAtEndOfFunction) {
    const how = ' with `defer`, which copies its arguments there and runs last';
    return {
      makers: withRole(deferred, isBuilder(deferred) ? 'builder' : 'emitter'),
      sources: [],
      how,
    };
  }
  // True for `Field: value` in the literal of the effect or its message.
  const fills = (line: GoLine): boolean => {
    if (!line.code.split(/[\s{,]/).includes(`${field}:`)) return false;
    const beginsWithKey = /^\s*\w+:/.test(line.code);
    return hasLiteral(line, effect) || beginsWithKey;
  };
  const written = own.findLast(
    (line) => fills(line) || (line.line < made.line && setsField(line, field)),
  );
  // Cut the line down to the field's value, so that only the calls in that value count.
  const value = written && { ...written, code: written.code.split(field)[1]?.split(',')[0] ?? '' };
  const computing = withCalleeEnd(value, ran);
  const nearest = written ?? made;
  const otherRole = written ? 'writer' : 'emitter';
  const callerBuilds = caller !== undefined && hasLiteral(caller, effect);
  return {
    makers: [
      ...withRole(nearest, isBuilder(nearest) ? 'builder' : otherRole),
      ...withRole(caller, callerBuilds ? 'builder' : 'caller'),
    ],
    sources: linesOf(computing.length > 1 ? computing : []),
  };
}

function withRole(line: GoLine | undefined, role: EffectRole): readonly MakerLine[] {
  return line ? [{ ...lineOf(line), role }] : [];
}

/**
 * True if a line has the literal of an effect or its message, lies in that literal, or calls the given function that
 * builds it, such as `persist` or `tell`.
 *
 * @param own - The lines that ran in its function.
 */
function builds(line: GoLine, effect: Effect, own: readonly GoLine[]): boolean {
  const given = effect.type === 'send' ? effect.message.type === 'Custom' && 'tell' : effect.type;
  if (hasLiteral(line, effect) || (given && line.code.includes(`.${given}(`))) return true;
  const opening = own.findLast((one) => one.line < line.line && one.code.endsWith('{'));
  return /^\s*\w+:\s/.test(line.code) && opening !== undefined && hasLiteral(opening, effect);
}

function hasLiteral({ code }: GoLine, effect: Effect): boolean {
  return code.includes(`${goName(kindOfEffect(effect))}{`);
}

/** Finds the last line that set a field of the state, and the lines that computed or passed its value. */
function fieldOrigin(field: string, ran: readonly GoLine[], code: GoCode): PartOrigin {
  const setter = ran.findLast((line) => setsField(line, field));
  const caller = setter && isPassedOn(setter, field) ? callsOf(setter, ran).at(-1) : undefined;
  // The last line that ran in each function that computes the value.
  const results = new Map(linesComputing(field, ran, code).map((line) => [line.within, line]));
  const outermostTwo = [...results.values()].slice(-2).reverse();
  return { makers: linesOf([setter]), sources: linesOf([...outermostTwo, caller]) };
}

/** True if a line assigns a field of the server, or changes it with `clear`, `copy` or `delete`. */
function writes(line: GoLine, field: string): boolean {
  // The first argument, such as `s.votes` in `clear(s.votes)`.
  const [, emptied = ''] = /\b(?:clear|copy|delete)\(([\w.]+)/.exec(line.code) ?? [];
  return [emptied, ...assignedIn(line)].some((target) => hasField(target, line, field));
}

/**
 * True if some code of a line names a field of the server, as in `s.field`. The server is the first pointer in the head
 * of the line's function. A message can have a field with the same name.
 */
function hasField(code: string, { within }: GoLine, field: string): boolean {
  // `s` in `func (s *Server) tick() {`.
  const [, server] = /(\w+) \*\w+[,)]/.exec(within) ?? [];
  return code.match(/\w+\.\w+/g)?.includes(`${server}.${field}`) ?? false;
}
