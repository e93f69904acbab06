/**
 * The module Bags. A bag is a function from its elements to their numbers of copies. Operators accept the same invalid
 * bags as in TLC, such as a function with a count of 0.
 */
import { type Place, ValueError } from '../error.ts';
import type { Builtin } from '../semantics/builtin.ts';
import { functionOf } from '../values/functions.ts';
import { func, integer } from '../values/kinds.ts';
import { brief } from '../values/print.ts';
import { finiteSet, listed, NOWHERE, setOf } from '../values/sets.ts';
import { funcOf } from '../values/table.ts';
import { Func, type Result, type Value } from '../values/value.ts';
import { argument, binary, nullary, unary } from './define.ts';
import { tlcOperators } from './tlc.ts';

/** The number of copies of each element. */
type Copies = Map<Value, number>;

/** Reads the counts of a function. Unlike {@link copiesOfValidBag}, it accepts counts of 0 or less. */
function copiesOf(value: Result, at: Place): Copies {
  const { domain, values } = func(value, at);
  return new Map(domain.elements.map((key, index) => [key, integer(values[index] ?? false, at)]));
}

function isBag(value: Result): boolean {
  if (!(value instanceof Func)) return false;
  return value.values.every((count) => typeof count === 'number' && count > 0);
}

function copiesOfValidBag(value: Result, at: Place): Copies {
  if (!isBag(value)) throw new ValueError(at, `${brief(value)} is not a bag`);
  return copiesOf(value, at);
}

/** Adds the counts of `more` to `to`, and returns `to`. */
function addCopies(to: Copies, more: Copies): Copies {
  for (const [key, count] of more) to.set(key, (to.get(key) ?? 0) + count);
  return to;
}

function fromSet(set: Result, at: Place): Value {
  const domain = finiteSet(set, at);
  return funcOf(
    domain,
    domain.elements.map(() => 1),
  );
}

function difference(one: Result, other: Result, at: Place): Value {
  const removed = copiesOf(other, at);
  const left = [...copiesOf(one, at)].map(
    ([key, count]) => [key, count - (removed.get(key) ?? 0)] as const,
  );
  return functionOf(new Map(left.filter(([, count]) => count > 0)), at);
}

function isSubBag(one: Result, other: Result, at: Place): boolean {
  const more = copiesOf(other, at);
  return [...copiesOf(one, at)].every(([key, count]) => count <= (more.get(key) ?? 0));
}

function copiesIn(element: Result, value: Result, at: Place): number {
  const { domain, values } = func(value, at);
  return integer(values[domain.indexOf(listed(element, at))] ?? 0, at);
}

function cardinality(value: Result, at: Place): number {
  return [...copiesOfValidBag(value, at).values()].reduce((sum, count) => sum + count, 0);
}

function unionOfAll(bags: Result, at: Place): Value {
  const sum: Copies = new Map();
  for (const each of finiteSet(bags, at).elements) addCopies(sum, copiesOf(each, at));
  return functionOf(sum, at);
}

/** `SubBag(B)`: the set of all bags that have at most as many copies of each element as `B`. */
function subBags(value: Result, at: Place): Value {
  let bags: Copies[] = [new Map()];
  for (const [key, count] of copiesOf(value, at)) {
    // Each bag so far gives one without this element, and one for each number of copies from 1 to `count`.
    bags = bags.flatMap((copies) => [
      copies,
      ...Array.from({ length: count }, (_, index) => new Map([...copies, [key, index + 1]])),
    ]);
  }
  return setOf(
    bags.map((copies) => functionOf(copies, at)),
    at,
  );
}

/** `BagOfAll(F, B)`: the bag of `F(e)` for each copy `e` in `B`. The argument at index 0 is an operator. */
const bagOfAll: Builtin = {
  name: 'BagOfAll',
  arity: 2,
  operator: 0,
  make: (args, at, apply) => {
    const whole = argument(args, 0);
    return () => {
      const sum: Copies = new Map();
      for (const [key, count] of copiesOf(whole(), at)) {
        addCopies(sum, new Map([[listed(apply(key), at), count]]));
      }
      return functionOf(sum, at);
    };
  },
};

/**
 * The operators of Bags, and of TLC, which it extends. `lazy: false` tells the compiler that an operator never returns
 * a `LazySet`.
 */
export const bagOperators: readonly Builtin[] = [
  ...tlcOperators,
  bagOfAll,
  ...[
    nullary('EmptyBag', functionOf(new Map(), NOWHERE)),
    unary('IsABag', isBag),
    unary('BagToSet', (value, at) => func(value, at).domain),
    unary('SetToBag', fromSet),
    unary('BagCardinality', cardinality),
    unary('BagUnion', unionOfAll),
    unary('SubBag', subBags),
    binary('BagIn', (element, value, at) => copiesIn(element, value, at) > 0),
    binary('CopiesIn', copiesIn),
    binary('(+)', (one, other, at) =>
      functionOf(addCopies(copiesOfValidBag(one, at), copiesOfValidBag(other, at)), at),
    ),
    binary('(-)', difference),
    binary('\\sqsubseteq', isSubBag),
  ].map((builtin) => ({ ...builtin, lazy: false })),
];
