/**
 * Finds the lines from which a wrong value came, in one call of a handler in TypeScript.
 *
 * The call has run with probes (`probes.ts`). A site is an expression or a statement that has a probe, and a hit is one
 * evaluation of a site, with its value. `hits` has them in order. Most functions here take and return an index into
 * `hits`, and -1 stands for none.
 *
 *     function lastIndex(s) { return s.log.length; }    // 3
 *     const index = lastIndex(state);                   // 2
 *     return { ...state, commitIndex: index };          // 1
 *
 * A wrong `commitIndex` is followed from 1 over 2 to 3. The search ends there, because that line computes the value.
 */

import type { AnyNode } from 'acorn';
import { isRecord } from '../base/objects.ts';
import { changesInPlace } from './field-uses.ts';
import { isGivenFile } from './given-files.ts';
import type { ProbeHit } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import { contains, lastNameIn } from './program.ts';
import type { ProbedStep } from './repeat-step.ts';
import type { EffectRole, StepPath } from './step-code.ts';

export interface ValueOrigin {
  /** The place that set the field of the state, or the first one that holds the effect. */
  readonly made: ProbeSite;
  /** The place that wrote the field of the effect, or its message. */
  readonly written?: ProbeSite | undefined;
  /** The call of the function that made the effect. */
  readonly caller?: ProbeSite | undefined;
  /** The other places through which the value came, the nearest first. */
  readonly sources: readonly ProbeSite[];
}

/**
 * Finds the sites behind a part of the call's result, which is a field of the state or belongs to an effect. Returns
 * `null` if no code of the student set that part in this call.
 */
export function originOf(probed: ProbedStep, path: StepPath): ValueOrigin | null {
  const { hits } = probed;
  const step = resultOf(hits);
  const valueAt = (length: number): unknown => path.slice(0, length).reduce(fieldOf, step);
  if (path[0] === 'state') {
    const at = stateAssignment(probed, path[1] ?? '', valueAt(2));
    const made = hits[at]?.site;
    return made === undefined ? null : { made, sources: sourcesOf(hits, at, [made]) };
  }
  const effect = valueAt(2);
  if (!isRecord(effect)) return null;
  const makerOf = (wanted: unknown): number =>
    hits.findIndex(
      ({ site, value }) => value === wanted && isOwn(site) && !isInEffectConstructor(site),
    );
  // In `requests.map(send)`, no expression of the student has the effect as its value. The message then stands for it.
  const holdsEffect = makerOf(effect) >= 0;
  const maker = makerOf(holdsEffect ? effect : (fieldOf(effect, 'message') ?? effect));
  const made = hits[maker]?.site;
  if (made === undefined) return null;
  const at = assignmentIn(hits, valueAt(path.length - 1), path.at(-1) ?? '');
  // If no hit wrote the field, we take the literal of the message, where the field is missing.
  const message = fieldOf(effect, 'message');
  const writtenAt = at >= 0 ? at : assignmentIn(hits, message, tagOf(message));
  const chain = chainFrom(hits, writtenAt);
  const written = chain.findLast(({ use }) => use.kind === 'field');
  // Many handlers share a helper that sends, persists or arms a timer, so its line alone says little.
  const isShared = ['send', 'persist', 'setTimer'].some((type) => type === effect['type']);
  const caller = isShared ? hits[callerOf(hits, maker)]?.site : undefined;
  const sources = sourcesOf(hits, at, [made, caller ?? made]);
  return { made, written, caller, sources };
}

/**
 * Tells what a site that holds an effect, or one of its fields, has done for that effect.
 *
 * @param path - Leads to the effect, or to one of its fields.
 */
export function roleOf(
  hits: readonly ProbeHit[],
  path: StepPath,
  { node, use }: ProbeSite,
): Exclude<EffectRole, 'caller'> {
  const effect = path.slice(0, 2).reduce(fieldOf, resultOf(hits));
  const content = contentOf(effect);
  const literal = hits[literalOf(hits, content)]?.site;
  const holder = hits.some(
    ({ site, value }) => site.node === node && [effect, content].includes(value),
  );
  if (!holder && use.kind === 'field') return use.owner === literal?.node ? 'builder' : 'writer';
  if (literal === undefined) return 'emitter';
  const hasLiteral = contains(node, (inner) => inner === literal.node);
  const callsConstructor = content === effect && node.type === 'CallExpression';
  return hasLiteral || callsConstructor ? 'builder' : 'emitter';
}

/** The role of a call on the way to an effect. In `post(peer, { type: … })`, the call has the literal itself. */
export function roleOfCaller(
  hits: readonly ProbeHit[],
  path: StepPath,
  { place }: ProbeSite,
): EffectRole {
  const effect = path.slice(0, 2).reduce(fieldOf, resultOf(hits));
  const literal = hits[literalOf(hits, contentOf(effect))]?.site;
  if (literal === undefined) return 'caller';
  return literal.place.file === place.file && literal.place.line === place.line
    ? 'builder'
    : 'caller';
}

/** The message of a `send`, which is the body of a packet in lab 3. Any other effect is its own content. */
function contentOf(effect: unknown): unknown {
  return fieldOf(effect, 'message') ?? fieldOf(fieldOf(effect, 'packet'), 'body') ?? effect;
}

/**
 * Finds the hit of the literal that built a message or an effect; -1 if this call has not built it. In `{ from, to,
 * ...body }`, that is the literal of `body`, because it says what kind of message this is.
 */
export function literalOf(hits: readonly ProbeHit[], built: unknown): number {
  const at = hits.findIndex(({ value }) => value === built);
  if (hits[at]?.site.node.type !== 'ObjectExpression') return -1;
  const tag = hits[assignmentIn(hits, built, tagOf(built))]?.site.use;
  if (tag?.kind !== 'field') return fieldOf(built, tagOf(built)) === undefined ? at : -1;
  return lastBefore(hits, at + 1, ({ site }) => site.node === tag.owner);
}

/** The field that tells the kind of a message. All messages of labs 2F to 2H have the type `Custom`. */
function tagOf(message: unknown): string {
  return fieldOf(message, 'type') === 'Custom' ? 'name' : 'type';
}

/** The value that the handler has returned. */
export function resultOf(hits: readonly ProbeHit[]): unknown {
  return hits.findLast(({ site }) => site.use.kind === 'return')?.value;
}

/** True for a site that the student has written. */
export function isOwn({ place }: ProbeSite): boolean {
  return !isGivenFile(place.file);
}

/** Reads a field without calling a getter. */
export function fieldOf(owner: unknown, key: string): unknown {
  if (typeof owner !== 'object' || owner === null) return undefined;
  return Object.getOwnPropertyDescriptor(owner, key)?.value;
}

/**
 * Finds the hit that gave a field of the state its final value, `wanted`. A list or a record can be changed in place
 * afterwards, so for those the last change counts.
 */
function stateAssignment(
  { hits, affectsState, isRoutine, isRestart }: ProbedStep,
  name: string,
  wanted: unknown,
): number {
  const first = hits.findIndex((hit) => givesValue(hit, name, wanted) && affectsState(hit.site));
  const isCollection = typeof wanted === 'object' && wanted !== null;
  if (first >= 0 && !isCollection) return first;
  // If no hit has the final collection as its value, the last assignment of the field counts too.
  const acceptsAnyAssignment = first < 0 && isCollection;
  const isChange = ({ site }: ProbeHit): boolean =>
    changesInPlace(site, name) ||
    (acceptsAnyAssignment && assigns(site, name) && (isRestart === true || sets(site, name)));
  const last = hits.findLastIndex(isChange);
  if (last < 0) return first;
  // Code that packs the state may change it once more, for example to drop a dummy entry.
  const lastOwn = hits.findLastIndex((hit) => isChange(hit) && !isRoutine?.(hit.site));
  if (lastOwn === last) return last;
  const own = Math.max(lastOwn, first);
  return own >= 0 ? own : last;
}

/** The hit that called the function of a hit; -1 if there is none. */
export function callerOf(hits: readonly ProbeHit[], at: number): number {
  const within = hits[at]?.site.within;
  if (!within) return -1;
  const isCall = (node: AnyNode): boolean =>
    node.type === 'CallExpression' && lastNameIn(node.callee) === within.id.name;
  return lastBefore(hits, at, ({ site }) => {
    if (site.within?.node === within.node) return false;
    if (site.use.kind === 'argument') return site.use.callee === within.id.name;
    return site.use.kind === 'statement' && contains(site.node, isCall);
  });
}

/** True if a hit gave this value to a field of this name. */
function givesValue({ site, value }: ProbeHit, name: string, wanted: unknown): boolean {
  return isOwn(site) && sets(site, name) && Object.is(value, wanted);
}

/** True for the value in an assignment such as `s.log = …`, as opposed to one in an object literal. */
export function assigns({ use }: ProbeSite, field: string): boolean {
  return use.kind === 'field' && use.owner === null && use.name === field;
}

/** True if a site assigns a field, or defines it in a literal. A mere copy of the old value does not count. */
export function sets({ use, node }: ProbeSite, field: string): boolean {
  return use.kind === 'field' && use.name === field && !isCopy(node, field);
}

/** True for the value in `log: state.log`, `log: [...state.log]` and `log: state.log.slice()`. */
function isCopy(node: AnyNode, name: string): boolean {
  const elements = 'elements' in node ? node.elements : [];
  const [only, ...others] = node.type === 'ObjectExpression' ? node.properties : elements;
  if (only?.type === 'SpreadElement') return others.length === 0 && isCopy(only.argument, name);
  if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
    const { object, property } = node.callee;
    return node.arguments.length === 0 && isNamed(property, 'slice') && isCopy(object, name);
  }
  return node.type === 'MemberExpression' && isNamed(node.property, name);
}

/** The hit that set a field of this object: a later assignment, or else the literal that made the object. */
export function assignmentIn(hits: readonly ProbeHit[], owner: unknown, name: string): number {
  const made = hits.findIndex(({ value }) => value === owner);
  const assigned = hits.findLastIndex(({ site: { use }, value }) => {
    const isField = use.kind === 'field' && use.owner === null && use.name === name;
    return isField && Object.is(value, fieldOf(owner, name));
  });
  if (made >= 0 && assigned > made) return assigned;
  const literal = hits[made]?.site.node;
  const parts = literal?.type === 'ObjectExpression' ? literal.properties : [];
  // In `{ from, to, ...body }`, the field comes from an earlier literal.
  const isSpread =
    parts.length > 0 && !parts.some((one) => one.type === 'Property' && isNamed(one.key, name));
  return lastBefore(hits, made, ({ site: { use }, value }) => {
    const isField =
      use.kind === 'field' && (isSpread || use.owner === literal) && use.name === name;
    return isField && Object.is(value, fieldOf(owner, name));
  });
}

/**
 * True inside a function such as `send`, which only returns a literal with a `type`. Its caller is the place to look
 * at.
 */
function isInEffectConstructor({ within }: ProbeSite): boolean {
  const body = within?.node.body;
  const [only, ...others] = body?.type === 'BlockStatement' ? body.body : [];
  const result = only?.type === 'ReturnStatement' && others.length === 0 ? only.argument : body;
  if (result?.type !== 'ObjectExpression') return false;
  return result.properties.some((one) => one.type === 'Property' && isNamed(one.key, 'type'));
}

/** The student's places through which the value of a hit came, the nearest first. */
function chainFrom(hits: readonly ProbeHit[], start: number): readonly ProbeSite[] {
  const chain: ProbeSite[] = [];
  for (let at = start; at >= 0; at = previousHolder(hits, at))
    chain.push((hits[at] as ProbeHit).site);
  return chain.filter(isOwn);
}

/**
 * Chooses the sites that a report names as the sources of a hit's value: the `return`s through which it came, or else
 * the site that computed it. Each line appears once.
 *
 * @param named - The sites that the report names anyway. Their lines are left out.
 */
function sourcesOf(
  hits: readonly ProbeHit[],
  start: number,
  named: readonly ProbeSite[],
): readonly ProbeSite[] {
  const own = chainFrom(hits, start);
  const returns = own.filter(({ use }) => use.kind === 'return');
  const shown = returns.length > 0 ? returns : own.slice(-1);
  const lineOf = ({ place }: ProbeSite): string => `${place.file}:${place.line}`;
  return shown.filter((site, at) => {
    const earlier = [...named, ...shown.slice(0, at)];
    return !earlier.some((other) => lineOf(other) === lineOf(site));
  });
}

/**
 * Goes back one step: to the assignment of a variable, the chosen branch of `?:`, or the `return` of a called function.
 * Returns -1 if the hit has computed its value itself.
 */
function previousHolder(hits: readonly ProbeHit[], at: number): number {
  const { site, value } = hits[at] as ProbeHit;
  const { node } = site;
  if (node.type === 'Identifier') {
    const last = lastBefore(hits, at, (hit) => binds(hit.site, node.name, site));
    // A parameter such as `{ matchIndex }` has its value from a field.
    if (last < 0 && site.within?.node.params.some(({ type }) => type === 'ObjectPattern'))
      return hits.slice(0, at).findIndex((hit) => givesValue(hit, node.name, value));
    // The value can differ from the last assignment, because a change such as `index++` has no probe.
    return Object.is(hits[last]?.value, value) ? last : -1;
  }
  if (node.type === 'CallExpression' && isMath(node.callee)) {
    // `Math.min(...lists.map(callback))` chooses one result of a callback in its function.
    const isChosen = ({ site: { use, within }, value: one }: ProbeHit): boolean =>
      use.kind === 'return' && within?.node === site.within?.node && one === value;
    if (node.arguments[0]?.type === 'SpreadElement') return lastBefore(hits, at, isChosen);
    if (site.use.kind !== 'field') return -1;
    // `commitIndex: Math.max(s.commitIndex, index)` only passes `index` on.
    const { name } = site.use;
    const [only, ...others] = node.arguments.filter((one) => !isCopy(one, name));
    return others.length > 0 ? -1 : lastBefore(hits, at, (hit) => hit.site.node === only);
  }
  // A probe runs after those inside it, so the chosen branch or the callee's `return` is the hit just before.
  const before = hits[at - 1]?.site;
  if (node.type === 'ConditionalExpression') return before?.use.kind === 'branch' ? at - 1 : -1;
  if (before?.use.kind !== 'return') return -1;
  const isNamedCall = before.within?.id.name === calleeOf(node);
  // In `merge(a, b)(s)`, the called function has no name, so only the value shows where it came from.
  const isSameValue = node.type === 'CallExpression' && Object.is(hits[at - 1]?.value, value);
  return isNamedCall || isSameValue ? at - 1 : -1;
}

/** True if a site gives a value to the variable or parameter that `reader` reads. */
export function binds({ use, within }: ProbeSite, name: string, reader: ProbeSite): boolean {
  if (use.kind === 'variable') return use.name === name && within?.node === reader.within?.node;
  if (use.kind !== 'argument' || use.callee !== reader.within?.id.name) return false;
  return isNamed(reader.within.node.params[use.position], name);
}

/** The function in `f(x)`, in `this.f(x)` and in `f(x)?.field`. */
function calleeOf(node: AnyNode): string | null {
  if (node.type === 'ChainExpression') return calleeOf(node.expression);
  if (node.type === 'MemberExpression') return node.computed ? null : calleeOf(node.object);
  return node.type === 'CallExpression' ? lastNameIn(node.callee) : null;
}

export function isMath(callee: AnyNode): boolean {
  return callee.type === 'MemberExpression' && isNamed(callee.object, 'Math');
}

function isNamed(node: AnyNode | undefined, name: string): boolean {
  return node?.type === 'Identifier' && node.name === name;
}

/** The index of the last hit before the index `end` that passes a test; -1 if there is none. */
export function lastBefore(
  hits: readonly ProbeHit[],
  end: number,
  test: (hit: ProbeHit) => boolean,
): number {
  let at = end - 1;
  while (at >= 0 && !test(hits[at] as ProbeHit)) at--;
  return Math.max(at, -1);
}
