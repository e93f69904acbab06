/**
 * Answers the questions of `StepCode` for TypeScript, such as "which line set this field?". `step-code.ts` describes
 * each.
 *
 * The step has been repeated with probes (`probes.ts`). A site is an expression or a statement that has a probe, and a
 * hit is one evaluation of a site, with its value. Each answer finds sites among the hits, and turns them into lines.
 */

import type { AnyNode } from 'acorn';
import {
  type CodeDecision,
  choiceOf,
  conditionOf,
  conditionThatKept,
  guardOfChange,
  isOneLiner,
  mentions,
  returnOf,
} from './decision.ts';
import { type CoveredCall, runsInEvery } from './every-event.ts';
import { changesInPlace, fieldsReadBy } from './field-uses.ts';
import { guardsOf } from './guards.ts';
import { handlerCodeOf } from './handler-code.ts';
import { ProgramOutline } from './objects/outline.ts';
import { passesOn } from './objects/shapes.ts';
import { StepSlice } from './objects/step-slice.ts';
import { assigns, fieldOf, isOwn, originOf, roleOf, roleOfCaller, sets } from './origin.ts';
import {
  doubtfulFields,
  isSetWithSnapshot,
  snapshotDriftOf,
} from './own-fields/doubtful-fields.ts';
import type { ProbedCode, ProbeHit } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import { contains, lastNameIn } from './program.ts';
import type { ProbedStep, RepeatedStep } from './repeat-step.ts';
import type {
  EffectRole,
  MakerLine,
  SourceLine,
  SourceLines,
  StepCode,
  StepPath,
} from './step-code.ts';
import type { StepToExplain } from './suspect-step.ts';

type SomeSites = readonly (ProbeSite | undefined)[];

interface MakerSite {
  readonly site: ProbeSite;
  readonly role?: EffectRole;
}

export function typeScriptStepCode(
  code: ProbedCode,
  probed: RepeatedStep,
  { n, handler, path: wrong, other, hasLayers }: StepToExplain,
): StepCode {
  const { hits, covered } = probed;
  const ran = hits.map(({ site }) => site);
  // In lab 2H, the code that holds and releases messages runs in every event. If it is the suspect, no line is left out.
  const runsInEveryEvent = runsInEvery(withLineCoverage(other ? [] : covered, ran), wrong);
  const outline = new ProgramOutline(code.sites);
  const isRoutine = (site: ProbeSite): boolean =>
    outline.isUbiquitous(site) || runsInEveryEvent(site.place);
  const repeated = { ...probed, isRoutine, isRestart: handler === 'restart' };
  const slice = (): StepSlice => new StepSlice(code.readings(), outline);
  const linesOf = (sites: SomeSites): SourceLines =>
    sites.flatMap((site) => (site && isOwn(site) ? lineOf(code, site) : []));
  const decisionLines = (decision: CodeDecision | null): SourceLines =>
    linesOf([...(decision?.reasons ?? []), decision?.site]);
  const { isInHandler, usersOf } = handlerCodeOf(code, ran, handler);
  // The index of the hit that set a field of the state, or the end of the call if none did.
  const assignmentIndex = (field: string): number => {
    const origin = originOf(repeated, ['state', field]);
    return origin ? ran.indexOf(origin.made) : ran.length;
  };
  return {
    spell: (name) => name,
    runsInEveryEvent,
    pushesEffects: hits.some(pushesEffect),
    originOf(path) {
      const [makers, sources] = sitesBehind(repeated, path);
      return { makers: makerLines(code, makers), sources: linesOf(sources) };
    },
    callBehind(path) {
      const made = originOf(repeated, path)?.made;
      return linesOf([made && ran.slice(0, ran.indexOf(made) + 1).findLast(isInHandler)]);
    },
    assignmentsOf(field) {
      const all = ran.filter((site) => writes(site, field, repeated));
      const own = all.filter((site) => !outline.isUbiquitous(site));
      return linesOf(own.length > 0 ? own : all);
    },
    choiceOf: (path) => decisionLines(choiceOf(hits, path)),
    conditionLike(pattern) {
      // If the condition only calls a function, the line in that function says more.
      const test = conditionOf(hits, ({ node }) =>
        pattern.test(code.parsed.script.slice(node.start, node.end)),
      );
      const inCallee = test?.site.node.type === 'CallExpression' ? test.reasons[0] : undefined;
      return linesOf([inCallee ?? test?.site]);
    },
    conditionFor(field) {
      const test = conditionOf(
        hits.slice(0, assignmentIndex(field)),
        (site) => site.use.kind === 'test' && isInHandler(site),
      );
      return linesOf([test?.site, test?.reasons.findLast((site) => !isInHandler(site))]);
    },
    conditionAgainst: (field) =>
      decisionLines(
        conditionThatKept(hits, code.sites, field) ?? guardOfChange(hits, code.sites, field),
      ),
    conditionAgainstPersist: (field) =>
      linesOf([guardOfPersist(ran.slice(assignmentIndex(field)))]),
    guardsOf: (path) => linesOf(guardsOf(hits, (path && originOf(repeated, path))?.made)),
    serversOtherThan: (servers) => linesOf(listsOtherThan(servers, hits)),
    returnOf: (isEarly) => decisionLines(returnOf(repeated, isEarly)),
    endOfHandler: () =>
      linesOf([hits.find((hit) => returnsStep(hit) && isInHandler(hit.site))?.site]),
    sourcesOfCrash: () => linesOf(slice().behindCrash(isRoutine)),
    jumpOver: (type) => linesOf([slice().jumpOver(type)]),
    usersOf: (line) => linesOf(usersOf(line)),
    // The slice cannot follow a step through the layers of labs 2F to 2H.
    ...ownFieldCode(code, { ...repeated, n }, hasLayers ? null : slice),
  };
}

/** Answers the questions about the fields that the student has added to the state. */
function ownFieldCode(
  code: ProbedCode,
  repeated: RepeatedStep & { readonly n: number },
  slice: (() => StepSlice) | null,
): Pick<StepCode, 'ownFieldRead' | 'lastWriteOf' | 'driftOf'> {
  const { hits, past } = repeated;
  const ran = hits.map(({ site }) => site);
  return {
    ownFieldRead(end) {
      const fields = doubtfulFields(past, code.sites);
      if (fields.length === 0) return null;
      const behind = end && slice?.().behindLine(end);
      const last = ran.findLastIndex(
        ({ place }) => !end || (place.file === end.file && place.line === end.line),
      );
      for (const site of ran.slice(0, last + 1).reverse()) {
        const field = fieldsReadBy(site).find((name) => fields.includes(name));
        // The slice does not know where the result of a callback goes.
        const isInCallback = site.scope?.type === 'ArrowFunctionExpression';
        const matters = isOwn(site) && (isInCallback || (behind?.has(site) ?? true));
        if (field !== undefined && matters) return { field, read: lineOf(code, site) };
      }
      return null;
    },
    lastWriteOf(field) {
      for (const step of [...past, repeated].reverse()) {
        const hit = step.hits.findLast(({ site }) => writes(site, field, step));
        if (hit !== undefined) return { n: step.n, write: lineOf(code, hit.site) };
      }
      return null;
    },
    driftOf(field) {
      const drift = isSetWithSnapshot(field, code.sites) ? snapshotDriftOf(field, past) : null;
      if (drift === null) return null;
      const { step, ...numbers } = drift;
      const lastWrite = (name: string): ProbeSite | undefined =>
        step.hits.findLast(({ site }) => isOwn(site) && assigns(site, name))?.site;
      const write = lastWrite(field) ?? lastWrite('snapshot');
      return { n: step.n, ...numbers, write: write && lineOf(code, write) };
    },
  };
}

/**
 * Lets each call tell whether it ran a line. A line such as `if (late) return` can run in part, so it counts only if
 * the call ran all of its sites that the faulty step ran.
 *
 * @param ran - The sites that the faulty step ran.
 */
function withLineCoverage(
  calls: RepeatedStep['covered'],
  ran: readonly ProbeSite[],
): CoveredCall[] {
  const sites = [...new Set(ran)];
  return calls.map((call) => ({
    ...call,
    hasRun({ file, line }) {
      const own = sites.filter(({ place }) => place.file === file && place.line === line);
      return own.length > 0 && own.every((one) => call.hits.some(({ site }) => site === one));
    },
  }));
}

export function lineOf({ parsed }: ProbedCode, { place, within }: ProbeSite): SourceLine {
  return { ...place, within: within && parsed.nameOf(within.id) };
}

function makerLines(code: ProbedCode, makers: readonly MakerSite[]): readonly MakerLine[] {
  return makers.flatMap(({ site, ...role }) =>
    isOwn(site) ? { ...lineOf(code, site), ...role } : [],
  );
}

/** Among some sites, the first test after the last `persist` that guards another `persist`, and no assignment. */
function guardOfPersist(sites: readonly ProbeSite[]): ProbeSite | undefined {
  const guards = ({ use }: ProbeSite): boolean =>
    use.kind === 'test' &&
    mentions(use.owner, ['persist']) &&
    !contains(use.owner as AnyNode, ({ type }) => type === 'AssignmentExpression');
  const persists = ({ use }: ProbeSite): boolean =>
    use.kind === 'argument' && use.callee === 'persist';
  return sites.slice(sites.findLastIndex(persists) + 1).find(guards);
}

function pushesEffect({ site: { use }, value }: ProbeHit): boolean {
  return use.kind === 'argument' && use.callee === 'push' && fieldOf(value, 'type') !== undefined;
}

/** True if the student's code returns a step here. A function of one line only passes a step on, and does not count. */
function returnsStep({ site, value }: ProbeHit): boolean {
  if (!isOwn(site)) return false;
  return site.use.kind === 'return' && fieldOf(value, 'effects') !== undefined && !isOneLiner(site);
}

/**
 * Finds the first two `return`s of a list of names, if no list in the whole call had exactly these servers. The step
 * has then used another configuration than its newest one.
 */
function listsOtherThan(servers: readonly string[], hits: readonly ProbeHit[]): SomeSites {
  // `fieldOf` reads the elements, so that no getter of the student's code runs.
  const lists = hits.filter(
    ({ value }) => Array.isArray(value) && typeof fieldOf(value, '0') === 'string',
  );
  const isSame = ({ value }: ProbeHit): boolean =>
    fieldOf(value, 'length') === servers.length &&
    servers.every((id) => servers.some((_, at) => fieldOf(value, `${at}`) === id));
  if (lists.some(isSame)) return [];
  return lists.flatMap(({ site }) => (site.use.kind === 'return' ? site : [])).slice(0, 2);
}

/** True if the student's code at a site changes a field in place, or gives it a value that reaches the new state. */
function writes(site: ProbeSite, field: string, { affectsState }: ProbedStep): boolean {
  if (!isOwn(site)) return false;
  return changesInPlace(site, field) || (sets(site, field) && affectsState(site));
}

/**
 * Returns the sites that made a part of the result, the most telling one first, and those that computed its value. Of
 * the latter, it keeps only the nearest and the farthest.
 */
function sitesBehind(
  probed: ProbedStep,
  path: StepPath,
): readonly [makers: readonly MakerSite[], sources: SomeSites] {
  const origin = originOf(probed, path);
  if (origin === null) return [[], []];
  const { made, written, caller } = origin;
  const sources = [origin.sources[0], origin.sources.at(-1)];
  if (path[0] === 'state') return [[{ site: made }], sources];
  // A helper of one line only passes its arguments on, unless it chooses the time of a timer, or the entries to persist.
  const chooses = path[2] === 'ms' || cutsLog(made);
  const isPassedOn = caller && isOneLiner(made) && !isInLongCallback(made) && !chooses;
  const withRole = (site: ProbeSite | undefined): MakerSite[] =>
    site ? [{ site, role: roleOf(probed.hits, path, site) }] : [];
  const [writer, maker] = [withRole(written), withRole(isPassedOn ? undefined : made)];
  const call = caller ? [{ site: caller, role: roleOfCaller(probed.hits, path, caller) }] : [];
  const leadsToField = path.length > 2;
  return leadsToField
    ? [[...writer, ...maker, ...call], sources]
    : [[...call, ...maker, ...writer], []];
}

/** True for a `persist` effect with a field such as `log: s.log.slice(1)`. */
function cutsLog({ node }: ProbeSite): boolean {
  const isCut = (one: AnyNode): boolean =>
    one.type === 'Property' && lastNameIn(one.key) === 'log' && !passesOn({ node: one.value });
  return contains(node, isCut);
}

/** True inside a callback of several statements, such as the one in `return andThen(step, (s) => { … })`. */
function isInLongCallback({ scope }: ProbeSite): boolean {
  const body = scope?.type === 'ArrowFunctionExpression' ? scope.body : undefined;
  return body?.type === 'BlockStatement' && body.body.length > 1;
}
