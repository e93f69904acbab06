/**
 * The standard module TLC, with the operators that the model checker TLC adds to TLA+.
 *
 * A simple operator here is a function of values. The others are defined with `make`: they get a closure for each
 * argument, and return a closure that evaluates the operator. So they decide when an argument is evaluated, and can use
 * the checker's memory. `semantics/builtin.ts` explains all fields of the table at the end.
 */
import { type Place, ValueError } from '../error.ts';
import type { ApplyOperator, Builtin, EvaluateNow } from '../semantics/builtin.ts';
import type { Memory } from '../semantics/memory.ts';
import { functionOf } from '../values/functions.ts';
import { func, sequence, truth } from '../values/kinds.ts';
import { inOrder } from '../values/order.ts';
import { brief, show } from '../values/print.ts';
import { finiteSet, listed, setOf, tupleOf } from '../values/sets.ts';
import { internText } from '../values/table.ts';
import { type FiniteSet, LazySet, type Result, type Text, type Value } from '../values/value.ts';
import { argument, binary, nullary, unary } from './define.ts';

/** `key :> value` */
function single(key: Result, value: Result, at: Place): Value {
  return functionOf(new Map([[listed(key, at), listed(value, at)]]), at);
}

/** `one @@ other`: for a key in both domains, the value of the first function. */
function merge(one: Result, other: Result, at: Place): Value {
  const [first, second] = [func(one, at), func(other, at)];
  const pairs = new Map<Value, Value>();
  // The first function comes last, so that its values overwrite those of the second.
  for (const { domain, values } of [second, first]) {
    domain.elements.forEach((key, index) => {
      pairs.set(key, values[index] as Value);
    });
  }
  return functionOf(pairs, at);
}

/** `Permutations(set)` */
function permutations(set: Result, at: Place): FiniteSet {
  const { elements } = finiteSet(set, at);
  // Builds all orders of the elements, by inserting each one at every place of every order so far.
  let orders: Value[][] = [[]];
  for (const element of elements) {
    orders = orders.flatMap((order) =>
      Array.from({ length: order.length + 1 }, (_, place) => order.toSpliced(place, 0, element)),
    );
  }
  const functions = orders.map((order) =>
    functionOf(new Map(elements.map((key, index) => [key, order[index] as Value])), at),
  );
  return setOf(functions, at);
}

function assertion(args: readonly EvaluateNow[], at: Place): EvaluateNow {
  const [test, message] = [argument(args, 0), argument(args, 1)];
  return () => {
    if (test() === true) return true;
    throw new ValueError(at, `an assertion failed: ${brief(message())}`);
  };
}

function print(args: readonly EvaluateNow[]): EvaluateNow {
  const [message, value] = [argument(args, 0), argument(args, 1)];
  return () => {
    const result = value();
    console.log(`${show(message())}  ${show(result)}`);
    return result;
  };
}

function printTrue(args: readonly EvaluateNow[]): EvaluateNow {
  const message = argument(args, 0);
  return () => {
    console.log(show(message()));
    return true;
  };
}

/** `SortSeq(sequence, isLess)`: inserts each item before all larger ones, as TLC does. */
function sortSequence(args: readonly EvaluateNow[], at: Place, isLess: ApplyOperator): EvaluateNow {
  const whole = argument(args, 0);
  return () => {
    const items: Value[] = [];
    for (const item of sequence(whole(), at).values) {
      let place = items.length;
      while (place > 0 && truth(isLess(item, items[place - 1] as Value), at)) place -= 1;
      items.splice(place, 0, item);
    }
    return tupleOf(items);
  };
}

/** `TLCGet(key)`: the value that `TLCSet`, or the search itself, has stored under a key in `kept`. */
function tlcGet(
  args: readonly EvaluateNow[],
  at: Place,
  _: ApplyOperator,
  { kept }: Memory,
): EvaluateNow {
  const key = argument(args, 0);
  return () => {
    const name = listed(key(), at);
    const value = kept.get(name);
    if (value === undefined) throw new ValueError(at, `TLCGet(${brief(name)}) has no value here`);
    return value;
  };
}

/** `TLCSet(key, value)`: stores a value outside of the states, and is TRUE. */
function tlcSet(
  args: readonly EvaluateNow[],
  at: Place,
  _: ApplyOperator,
  { kept }: Memory,
): EvaluateNow {
  const [key, value] = [argument(args, 0), argument(args, 1)];
  return () => {
    kept.set(listed(key(), at), listed(value(), at));
    return true;
  };
}

function randomElement(
  args: readonly EvaluateNow[],
  at: Place,
  _: ApplyOperator,
  memory: Memory,
): EvaluateNow {
  const set = argument(args, 0);
  return () => {
    if (memory.random === null) {
      throw new ValueError(at, 'RandomElement works only in random walks. Add --simulate');
    }
    const elements = inOrder(finiteSet(set(), at));
    if (elements.length === 0) throw new ValueError(at, 'RandomElement of the empty set');
    return elements[memory.random(elements.length)] as Value;
  };
}

/** `Any`: the set that contains every value. */
const everything = new LazySet(
  () => 'Any',
  () => true,
  null,
);

function text(value: Result): Text {
  return internText(show(value));
}

/** `everyTime` marks an operator that must not be cached, and `lazy` one that may return a `LazySet`. */
export const tlcOperators: readonly Builtin[] = [
  { ...binary(':>', single), lazy: false },
  { ...binary('@@', merge), lazy: false },
  { ...unary('Permutations', permutations), lazy: false },
  { name: 'Assert', arity: 2, everyTime: true, make: assertion },
  { name: 'Print', arity: 2, lazy: true, everyTime: true, make: print },
  { name: 'PrintT', arity: 1, everyTime: true, make: printTrue },
  { ...unary('ToString', text), lazy: false },
  unary('TLCEval', (value, at) => listed(value, at)),
  { name: 'SortSeq', arity: 2, operator: 1, operands: 2, make: sortSequence },
  { name: 'TLCGet', arity: 1, everyTime: true, make: tlcGet },
  { name: 'TLCSet', arity: 2, everyTime: true, make: tlcSet },
  { name: 'RandomElement', arity: 1, everyTime: true, make: randomElement },
  nullary('Any', everything),
];
