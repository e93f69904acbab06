/**
 * Builds inputs for rules. A recipe asks for its choices one by one, so the same recipe lists all small inputs and
 * draws large ones. Every input is one that Raft can produce, as far as a rule can tell.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { Stream } from '../../sim/random.ts';
import { NIL, serversValue } from '../conformance/messages.ts';
import { indexesValue } from '../conformance/server.ts';
import { record, sequence } from '../conformance/values.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import { type TrialSize, USUAL } from './sizes.ts';

export interface Chooser extends TrialSize {
  /** 1 for small inputs, and more for large ones. */
  readonly scale: number;
  /** A number that matters: small inputs have each one. Both bounds are included. */
  each(least: number, most: number): number;
  /** A number that should not matter. It is always random. */
  any(least: number, most: number): number;
}

/** Returns the arguments of a rule; `null` if the choices do not fit together. */
export type Recipe = (choose: Chooser) => readonly Value[] | null;

/** The inputs for all combinations of small choices, the lowest first. */
export function listedInputs(recipe: Recipe, size: TrialSize): (readonly Value[])[] {
  const random = new Stream('small inputs', 'scenario');
  const inputs: (readonly Value[])[] = [];
  const path: { value: number; readonly most: number }[] = [];
  do {
    let depth = 0;
    const each = (least: number, most: number): number => {
      const choice = path[depth] ?? { value: least, most };
      path[depth++] = choice;
      return choice.value;
    };
    const input = recipe({
      ...size,
      scale: 1,
      each,
      any: (least, most) => random.int(least, most),
    });
    if (input !== null) inputs.push(input);
    path.length = path.findLastIndex(({ value, most }) => value < most) + 1;
    const last = path.at(-1);
    if (last !== undefined) last.value += 1;
  } while (path.length > 0);
  return inputs;
}

/** The number of random inputs of a rule. */
const DRAWS = { usual: 400, large: 120, long: 50 } as const;

/** Random inputs with longer logs and higher terms. */
export function randomInputs(recipe: Recipe, size: TrialSize): (readonly Value[])[] {
  const random = new Stream('large inputs', 'scenario');
  const any = (least: number, most: number): number => random.int(least, most);
  // In a wide range, a plain draw would rarely hit a bound.
  const each = (least: number, most: number): number =>
    size !== USUAL && random.chance(0.4) ? random.pick([least, most]) : any(least, most);
  const count = size === USUAL ? DRAWS.usual : DRAWS[size.padding > 0 ? 'long' : 'large'];
  const inputs: (readonly Value[])[] = [];
  while (inputs.length < count) {
    const scale = size === USUAL ? 1 + (inputs.length % 4) : 2;
    const input = recipe({ ...size, scale, each, any });
    if (input !== null) inputs.push(input);
  }
  return inputs;
}

/** The largest difference between two terms that are drawn one after the other. */
export function gapOf({ leap, any }: Chooser): number {
  return leap > 0 && any(0, 1) === 0 ? leap : 2;
}

/** The terms of the entries that follow an entry of the term `after`. Small inputs have up to `most`. */
export function termsOf(choose: Chooser, most: number, after = 1): number[] {
  const { scale, padding, each, any } = choose;
  let term = after;
  const terms = Array.from({ length: each(0, most * scale) }, () => {
    term = each(term, scale === 1 ? 3 : term + gapOf(choose));
    return term;
  });
  if (padding === 0 || any(0, 2) === 0) return terms;
  const repeated = any(0, terms.length - 1);
  return terms.flatMap((one, at) => Array<number>(at === repeated ? 1 + padding : 1).fill(one));
}

/** The entries with these terms, from index 1 on. As in Raft, index and term determine an entry. */
export function entriesWith(terms: readonly number[]): Value[] {
  let entry: Value = NIL;
  return terms.map((term, place) => {
    // The entries of a long term repeat, so that a report can abbreviate them.
    if (terms[place - 4] === term) return entry;
    const command = {
      kind: internText('command'),
      command: modelValueOf(`${String.fromCharCode(97 + (place % 26))}${term}`),
    };
    const isNoop = term === 2 && terms[place - 1] !== term;
    entry = record({ term, payload: record(isNoop ? { kind: internText('noop') } : command) });
    return entry;
  });
}

/** The server whose state a rule gets, unless the rule names another. */
const SELF: ServerId = 's1';

/** The parts of a server's state that a recipe cares about. */
export interface ServerSketch {
  /** The terms of all entries, including those in the snapshot. */
  readonly terms: readonly number[];
  readonly base: number;
  readonly currentTerm: number;
  readonly commitIndex?: number;
  readonly role?: string;
  /** For a follower. Candidates and leaders have voted for themselves. */
  readonly votedFor?: Value;
  readonly id?: ServerId;
  readonly servers?: readonly ServerId[];
  /** Makes the last entry a change to this configuration. */
  readonly changesTo?: readonly ServerId[];
  readonly matchIndex?: (server: ServerId) => number;
}

export const ROLES = ['follower', 'candidate', 'leader'];

export function snapshotWith(terms: readonly number[], servers: readonly ServerId[]): Value {
  return record({
    lastIncludedIndex: terms.length,
    lastIncludedTerm: terms.at(-1) ?? 0,
    servers: serversValue(servers),
    data: sequence(entriesWith(terms)),
  });
}

/** A server's state. The parts that the sketch leaves open are random. */
export function serverWith({ any, servers: all }: Chooser, sketch: ServerSketch): Value {
  const { terms, base, currentTerm, id = SELF, role = 'follower', changesTo } = sketch;
  const { commitIndex = any(base, terms.length), matchIndex = () => any(0, commitIndex) } = sketch;
  const votes = [NIL, ...all.map(modelValueOf)];
  const { votedFor = currentTerm === 0 ? NIL : (votes[any(0, 3)] ?? NIL) } = sketch;
  const entries = entriesWith(terms);
  if (changesTo !== undefined) {
    const payload = record({ kind: internText('config'), servers: serversValue(changesTo) });
    entries.splice(-1, 1, record({ term: terms.at(-1) ?? 0, payload }));
  }
  const leads = role === 'leader';
  const matches = all.map((server) => (leads && server !== id ? matchIndex(server) : 0));
  const matchOf = (server: ServerId): number => matches[all.indexOf(server)] ?? 0;
  const voters = [id, ...all.slice(2, any(2, 3))];
  return record({
    currentTerm,
    role: internText(role),
    votedFor: role === 'follower' ? votedFor : modelValueOf(id),
    log: sequence(entries.slice(base)),
    snapshot: snapshotWith(terms.slice(0, base), sketch.servers ?? all),
    commitIndex,
    applied: sequence(entries.slice(0, commitIndex)),
    votesGranted: serversValue(role === 'candidate' ? voters : []),
    matchIndex: indexesValue(all, matchOf),
    nextIndex: indexesValue(all, (j) => (leads ? any(matchOf(j), terms.length) + 1 : 0)),
  });
}

/** A message from s2 to {@link SELF}, unless the fields name another sender. */
export function messageWith(type: string, fields: Readonly<Record<string, Value>>): Value {
  return record({
    type: internText(type),
    from: modelValueOf('s2'),
    to: modelValueOf(SELF),
    ...fields,
  });
}
