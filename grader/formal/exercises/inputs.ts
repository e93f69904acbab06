/**
 * Builds the inputs on which a student's rule is compared with the correct one.
 *
 * Each rule has a recipe (see `rules.ts`): a function that builds one input from numbers that it asks for. For example,
 * a recipe calls `each(0, 2)` for the length of a log, and `any(1, 3)` for a term that the rule should ignore. The same
 * recipe serves twice:
 *
 * - `listedInputs` calls it once for every combination of answers to `each`, which gives all small inputs.
 * - `randomInputs` answers at random, and asks for larger inputs.
 *
 * The rest of the file has the parts from which recipes build logs, servers and messages.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { Stream } from '../../sim/random.ts';
import { NIL, serversValue } from '../conformance/messages.ts';
import { indexesValue } from '../conformance/server.ts';
import { record, sequence } from '../conformance/values.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import { type TrialSize, USUAL } from './sizes.ts';

/** The source of the numbers in a recipe. */
export interface Chooser extends TrialSize {
  /** A factor for the length of logs: 1 for small inputs, and up to 4 for random ones. */
  readonly scale: number;
  /** Chooses a number that matters to the rule. `listedInputs` tries each one. Both bounds are included. */
  each(least: number, most: number): number;
  /** Chooses a number that should not matter to the rule. It is always random. */
  any(least: number, most: number): number;
}

/** Returns the arguments of a rule; `null` if the choices do not fit together. */
export type Recipe = (choose: Chooser) => readonly Value[] | null;

/** The inputs for all combinations of small choices, the lowest first. */
export function listedInputs(recipe: Recipe, size: TrialSize): (readonly Value[])[] {
  const random = new Stream('small inputs', 'scenario');
  const inputs: (readonly Value[])[] = [];
  // The answer to each call of `each`, in the order of the calls. The list counts up like an odometer.
  const path: { value: number; readonly most: number }[] = [];
  do {
    let depth = 0;
    const each = (least: number, most: number): number => {
      const choice = path[depth] ?? { value: least, most };
      path[depth] = choice;
      depth += 1;
      return choice.value;
    };
    const input = recipe({
      ...size,
      scale: 1,
      each,
      any: (least, most) => random.int(least, most),
    });
    if (input !== null) inputs.push(input);
    // Drop the answers at the end that have reached their maximum, and increase the one before them.
    path.length = path.findLastIndex(({ value, most }) => value < most) + 1;
    const last = path.at(-1);
    if (last !== undefined) last.value += 1;
  } while (path.length > 0);
  return inputs;
}

/** The number of random inputs of a rule: at the usual size, at a large one, and with long logs. */
const DRAWS = { usual: 400, large: 120, long: 50 } as const;

/** Random inputs with longer logs and higher terms. */
export function randomInputs(recipe: Recipe, size: TrialSize): (readonly Value[])[] {
  const random = new Stream('large inputs', 'scenario');
  const any = (least: number, most: number): number => random.int(least, most);
  // In a wide range, a plain draw would rarely hit a bound.
  const each = (least: number, most: number): number =>
    size !== USUAL && random.chance(0.4) ? random.pick([least, most]) : any(least, most);
  const countIfLarge = size.padding > 0 ? DRAWS.long : DRAWS.large;
  const count = size === USUAL ? DRAWS.usual : countIfLarge;
  const inputs: (readonly Value[])[] = [];
  while (inputs.length < count) {
    const scale = size === USUAL ? 1 + (inputs.length % 4) : 2;
    const input = recipe({ ...size, scale, each, any });
    if (input !== null) inputs.push(input);
  }
  return inputs;
}

/** Chooses how far apart two terms may be: usually 2. At the size with high terms, it is huge half of the time. */
export function gapOf({ leap, any }: Chooser): number {
  return leap > 0 && any(0, 1) === 0 ? leap : 2;
}

/**
 * Chooses the terms of a part of a log, such as `[1, 1, 3]`. They never decrease.
 *
 * @param most - The most entries in a small input.
 * @param after - The term of the entry before this part.
 */
export function termsOf(choose: Chooser, most: number, after = 1): number[] {
  const { scale, padding, each, any } = choose;
  let term = after;
  const terms = Array.from({ length: each(0, most * scale) }, () => {
    const highest = scale === 1 ? 3 : term + gapOf(choose);
    term = each(term, highest);
    return term;
  });
  // At the size with long logs, one of the entries is usually repeated `padding` more times.
  if (padding === 0 || any(0, 2) === 0) return terms;
  const repeated = any(0, terms.length - 1);
  return terms.flatMap((one, at) => Array<number>(at === repeated ? 1 + padding : 1).fill(one));
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/**
 * Builds a log with these terms, from index 1 on. As in Raft, index and term determine an entry: index 3 in term 1 has
 * the command `c1`. Term 2 starts with a no-op.
 */
export function entriesWith(terms: readonly number[]): Value[] {
  let entry: Value = NIL;
  return terms.map((term, place) => {
    // From the fifth entry of a term on, the command repeats, so that a report can abbreviate a long log.
    if (terms[place - 4] === term) return entry;
    const letter = LETTERS.charAt(place % LETTERS.length);
    const command = { kind: internText('command'), command: modelValueOf(`${letter}${term}`) };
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
  /** The last index that the snapshot covers, or 0. */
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
  // By default, a follower has voted for nobody or for one of the first three servers. Term 0 has no votes.
  const votes = [NIL, ...all.map(modelValueOf)];
  const drawVote = (): Value => votes[any(0, 3)] ?? NIL;
  const { votedFor = currentTerm === 0 ? NIL : drawVote() } = sketch;
  const entries = entriesWith(terms);
  if (changesTo !== undefined) {
    const payload = record({ kind: internText('config'), servers: serversValue(changesTo) });
    entries.splice(-1, 1, record({ term: terms.at(-1) ?? 0, payload }));
  }
  const leads = role === 'leader';
  const matches = all.map((server) => (leads && server !== id ? matchIndex(server) : 0));
  const matchOf = (server: ServerId): number => matches[all.indexOf(server)] ?? 0;
  // A candidate has its own vote, and perhaps that of s3.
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
