/**
 * Symbolic values: the values of TLA+, written with terms of SMT-LIB, the language of solvers.
 *
 * The solver sees only single values, called atoms, such as a server or a log. The other values exist only here. A
 * record is a map of its fields. A set is a function that writes the formula "x is a member": for `{a, b}`, it returns
 * `(or (= x a) (= x b))`. A function of TLA+ is a function that writes the term for its result.
 *
 * In SMT-LIB, a name from a module gets the prefix `$` or `?`, so it cannot clash with a name of the solver.
 */
import { type Place, specError } from '../error.ts';

export type Symbolic = SmtAtom | SmtRecord | SmtSet | SmtFunction;

/**
 * An element of a sort. A sort is a type of the solver, such as `Log`. The solver knows nothing about its elements
 * except the assumptions of Logs.tla.
 */
export interface SmtAtom {
  readonly kind: 'single value';
  readonly sort: string;
  /** The term in SMT-LIB. It can be empty if the atom only serves to name a type. */
  readonly smt: string;
}

export interface SmtRecord {
  readonly kind: 'record';
  /** In the order of their names. */
  readonly fields: ReadonlyMap<string, Symbolic>;
}

export interface SmtSet {
  readonly kind: 'set';
  /** An example value, which only tells the type of the elements; `null` for `{}`. */
  readonly like: Symbolic | null;
  /** Returns the formula that says that the element is in the set. */
  readonly has: (element: Symbolic) => string;
}

export interface SmtFunction {
  readonly kind: 'function';
  /** The domain is always a whole sort, so each argument of the right type has a result. */
  readonly domain: string;
  readonly of: (argument: Symbolic) => SmtAtom;
}

/** A part of a module, for the place of an error. */
export interface Located {
  readonly at: Place;
}

export function atom(sort: string, smt = ''): SmtAtom {
  return { kind: 'single value', sort, smt };
}

export function set(like: Symbolic | null, has: SmtSet['has']): SmtSet {
  return { kind: 'set', like, has };
}

export function record(
  fields: readonly (readonly [string, Symbolic])[],
  where: Located,
): SmtRecord {
  const sorted = new Map([...fields].sort(([a], [b]) => (a < b ? -1 : 1)));
  if (sorted.size < fields.length) refuse(where, 'this record has a field twice');
  return { kind: 'record', fields: sorted };
}

export const all = (parts: readonly string[]): string => joined('and', parts) ?? 'true';
export const some = (parts: readonly string[]): string => joined('or', parts) ?? 'false';
export const asserted = (formula: string): string => `(assert ${formula})`;
export const smtSort = (sort: string): string => (sort === 'BOOLEAN' ? 'Bool' : `$${sort}`);

function joined(sign: string, parts: readonly string[]): string | undefined {
  return parts.length < 2 ? parts[0] : `(${sign} ${parts.join(' ')})`;
}

export function refuse({ at }: Located, message: string): never {
  throw specError(at, message);
}

export function unsupported(where: Located, what: string): never {
  return refuse(where, `the proof does not support ${what}`);
}

/** Checks that a value is of this kind, and returns it. */
export function ofKind<Kind extends Symbolic['kind']>(
  kind: Kind,
  value: Symbolic,
  where: Located,
): Extract<Symbolic, { kind: Kind }> {
  if (value.kind !== kind) refuse(where, `wrong type: expected a ${kind}, found ${typeOf(value)}`);
  return value as Extract<Symbolic, { kind: Kind }>;
}

/** Checks that a value has the same type as `like`, and returns it. `{}` takes on the type of any set. */
export function alike<Like extends Symbolic>(value: Symbolic, like: Like, where: Located): Like {
  if (value.kind === 'set' && value.like === null && like.kind === 'set') {
    return { ...like, has: value.has };
  }
  const [found, expected] = [typeOf(value), typeOf(like)];
  if (found !== expected) refuse(where, `wrong type: expected ${expected}, found ${found}`);
  return value as Like;
}

function typeOf(value: Symbolic): string {
  switch (value.kind) {
    case 'single value':
      return value.sort;
    case 'record':
      return `[${[...value.fields].map(([name, field]) => `${name} : ${typeOf(field)}`).join(', ')}]`;
    case 'set':
      return value.like === null ? '{}' : `SUBSET ${typeOf(value.like)}`;
    case 'function':
      return `[${value.domain} -> ${value.of(atom(value.domain)).sort}]`;
  }
}

/** Flattens an atom or a record into a list of atoms. Refuses a set or a function. */
export function atoms(value: Symbolic, where: Located): SmtAtom[] {
  if (value.kind === 'single value') return [value];
  if (value.kind !== 'record') unsupported(where, `a whole ${value.kind} here`);
  return [...value.fields.values()].flatMap((field) => atoms(field, where));
}

export function equal(left: Symbolic, right: Symbolic, where: Located): string {
  const others = atoms(alike(right, left, where), where);
  return all(atoms(left, where).map(({ smt }, n) => `(= ${smt} ${others[n]?.smt})`));
}

export function contains({ like, has }: SmtSet, element: Symbolic, where: Located): string {
  return has(like === null ? element : alike(element, like, where));
}

/** Returns a variable with the type of `like`. For a record, it has one variable of the solver for each field. */
export function variableLike(like: Symbolic, name: string, where: Located): Symbolic {
  if (like.kind !== 'record') return atom(ofKind('single value', like, where).sort, name);
  return record(
    [...like.fields].map(([key, field]) => [key, variableLike(field, `${name}.${key}`, where)]),
    where,
  );
}
