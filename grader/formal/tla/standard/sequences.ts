/** The module Sequences. As in TLC, its operators also take a string, as the sequence of its characters. */
import { type Place, ValueError } from '../error.ts';
import type { Builtin } from '../semantics/builtin.ts';
import { integer, sequence, truth } from '../values/kinds.ts';
import { sequences } from '../values/lazy-sets.ts';
import { brief } from '../values/print.ts';
import { listed, tupleOf } from '../values/sets.ts';
import { internText } from '../values/table.ts';
import { type Result, Text, type Value } from '../values/value.ts';
import { argument, binary, ternary, unary } from './define.ts';

function itemsOf(value: Result, at: Place): readonly Value[] {
  return value instanceof Text ? [...value.text].map(internText) : sequence(value, at).values;
}

/** Joins items into a string if `whole` is a string, and otherwise into a sequence. */
function sameKindAs(whole: Result, items: readonly Value[], at: Place): Value {
  if (!(whole instanceof Text)) return tupleOf(items);
  const characters = items.map((item) => {
    if (item instanceof Text) return item.text;
    throw new ValueError(at, `${brief(item)} cannot be a part of the string ${brief(whole)}`);
  });
  return internText(characters.join(''));
}

function concatenate(one: Result, other: Result, at: Place): Value {
  const [first, second] = [itemsOf(one, at), itemsOf(other, at)];
  if (second.length === 0) return listed(one, at);
  return sameKindAs(one, [...first, ...second], at);
}

function head(value: Result, at: Place): Value {
  const [first] = itemsOf(value, at);
  if (first === undefined) throw new ValueError(at, 'the empty sequence has no Head');
  return first;
}

function tail(value: Result, at: Place): Value {
  const items = itemsOf(value, at);
  if (items.length === 0) throw new ValueError(at, 'the empty sequence has no Tail');
  return sameKindAs(value, items.slice(1), at);
}

function subSequence(whole: Result, low: Result, high: Result, at: Place): Value {
  const items = itemsOf(whole, at);
  const [from, to] = [integer(low, at), integer(high, at)];
  if (from > to) return sameKindAs(whole, [], at);
  if (from < 1 || to > items.length) {
    throw new ValueError(at, `SubSeq(${brief(whole)}, ${from}, ${to}) reaches beyond the sequence`);
  }
  return sameKindAs(whole, items.slice(from - 1, to), at);
}

/** `SelectSeq(s, Test)`. `operator: 1` says that the argument at index 1 is itself an operator. */
const selectSequence: Builtin = {
  name: 'SelectSeq',
  arity: 2,
  operator: 1,
  make: (args, at, test) => {
    const whole = argument(args, 0);
    return () => tupleOf(itemsOf(whole(), at).filter((item) => truth(test(item), at)));
  },
};

/** Only `Seq` returns a `LazySet`, so the last line sets `lazy` for it alone. */
export const sequenceOperators: readonly Builtin[] = [
  unary('Seq', sequences),
  { ...unary('Len', (value, at) => itemsOf(value, at).length), sort: 'integer' as const },
  { ...binary('\\o', concatenate), lazy: false },
  binary('Append', (value, item, at) =>
    sameKindAs(value, [...itemsOf(value, at), listed(item, at)], at),
  ),
  unary('Head', head),
  unary('Tail', tail),
  ternary('SubSeq', subSequence),
  selectSequence,
].map((builtin) => ({ ...builtin, lazy: builtin.name === 'Seq' }));
