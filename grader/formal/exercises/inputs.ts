/**
 * Builds inputs for rules. A recipe asks for its choices one by one, so the same recipe lists all small inputs and
 * draws large ones. Every input is one that Raft can produce, as far as a rule can tell.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { Stream } from '../../sim/random.ts';
import { NIL, serversValue } from '../conformance/messages.ts';
import { indexesValue } from '../conformance/server.ts';
import { record, sequence } from '../conformance/values.ts';
import { modelValueOf, textOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import { SERVERS } from './moves.ts';

export interface Chooser {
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
export function smallInputs(recipe: Recipe): (readonly Value[])[] {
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
    const input = recipe({ scale: 1, each, any: (least, most) => random.int(least, most) });
    if (input !== null) inputs.push(input);
    path.length = path.findLastIndex(({ value, most }) => value < most) + 1;
    const last = path.at(-1);
    if (last !== undefined) last.value += 1;
  } while (path.length > 0);
  return inputs;
}

const DRAWS = 600;

/** Random inputs with longer logs and higher terms. */
export function largeInputs(recipe: Recipe): (readonly Value[])[] {
  const random = new Stream('large inputs', 'scenario');
  const any = (least: number, most: number): number => random.int(least, most);
  return Array.from({ length: DRAWS }, (_, draw) =>
    recipe({ scale: 1 + (draw % 4), each: any, any }),
  ).filter((input) => input !== null);
}

/** The terms of up to `most` entries that follow an entry of the term `after`. */
export function termsOf({ scale, each }: Chooser, most: number, after = 1): number[] {
  let term = after;
  return Array.from({ length: each(0, most * scale) }, () => {
    const highest = scale === 1 ? 3 : term + 2;
    term = each(term, highest);
    return term;
  });
}

/** The entries with these terms, from index 1 on. As in Raft, index and term determine an entry. */
export function entriesWith(terms: readonly number[]): Value[] {
  return terms.map((term, place) => {
    const command = {
      kind: textOf('command'),
      command: modelValueOf(`${String.fromCharCode(97 + (place % 26))}${term}`),
    };
    const isNoop = term === 2 && terms[place - 1] !== term;
    return record({ term, payload: record(isNoop ? { kind: textOf('noop') } : command) });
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

export function snapshotWith(terms: readonly number[], servers = SERVERS): Value {
  return record({
    lastIncludedIndex: terms.length,
    lastIncludedTerm: terms.at(-1) ?? 0,
    servers: serversValue(servers),
    data: sequence(entriesWith(terms)),
  });
}

/** A server's state. The parts that the sketch leaves open are random. */
export function serverWith({ any }: Chooser, sketch: ServerSketch): Value {
  const { terms, base, currentTerm, id = SELF, role = 'follower', changesTo } = sketch;
  const { commitIndex = any(base, terms.length), matchIndex = () => any(0, commitIndex) } = sketch;
  const votes = [NIL, ...SERVERS.map(modelValueOf)];
  const { votedFor = currentTerm === 0 ? NIL : (votes[any(0, 3)] ?? NIL) } = sketch;
  const entries = entriesWith(terms);
  if (changesTo !== undefined) {
    const payload = record({ kind: textOf('config'), servers: serversValue(changesTo) });
    entries.splice(-1, 1, record({ term: terms.at(-1) ?? 0, payload }));
  }
  const leads = role === 'leader';
  const matches = SERVERS.map((server) => (leads && server !== id ? matchIndex(server) : 0));
  const matchOf = (server: ServerId): number => matches[SERVERS.indexOf(server)] ?? 0;
  const voters = [id, ...SERVERS.slice(2, any(2, 3))];
  return record({
    currentTerm,
    role: textOf(role),
    votedFor: role === 'follower' ? votedFor : modelValueOf(id),
    log: sequence(entries.slice(base)),
    snapshot: snapshotWith(terms.slice(0, base), sketch.servers),
    commitIndex,
    applied: sequence(entries.slice(0, commitIndex)),
    votesGranted: serversValue(role === 'candidate' ? voters : []),
    matchIndex: indexesValue(SERVERS, matchOf),
    nextIndex: indexesValue(SERVERS, (j) => (leads ? any(matchOf(j), terms.length) + 1 : 0)),
  });
}

/** A message from s2 to {@link SELF}, unless the fields name another sender. */
export function messageWith(type: string, fields: Readonly<Record<string, Value>>): Value {
  return record({
    type: textOf(type),
    from: modelValueOf('s2'),
    to: modelValueOf(SELF),
    ...fields,
  });
}
