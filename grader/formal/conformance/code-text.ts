/** Values and actions of the specification as a student's code has them. */
import { shortened } from '../../base/text/shortened.ts';
import { inOrder } from '../tla/values/order.ts';
import { show } from '../tla/values/print.ts';
import { FiniteSet, Func, Text, type Value } from '../tla/values/value.ts';
import { NIL } from './messages.ts';
import { at } from './values.ts';

/** The maximum length of a value, in characters. */
const LENGTH_MAX = 200;

/** A value in the syntax of TypeScript: `null`, `true`, `[s1, s2]`, `{ s1: 0, s2: 3 }`. Servers have no quotes. */
export function codeText(value: Value): string {
  const text = wholeText(value);
  return shortened(text, LENGTH_MAX);
}

function wholeText(value: Value): string {
  if (value === NIL) return 'null';
  if (typeof value === 'boolean') return String(value);
  if (value instanceof FiniteSet) return `[${inOrder(value).map(wholeText).join(', ')}]`;
  if (!(value instanceof Func)) return show(value);
  if (value.domain.form === 'tuple') return `[${value.values.map(wholeText).join(', ')}]`;
  const fields = inOrder(value.domain).map((key) => {
    return `${key instanceof Text ? key.text : wholeText(key)}: ${wholeText(at(value, key))}`;
  });
  return `{ ${fields.join(', ')} }`;
}

/** The handler of an action: `handleRequestVoteRequest` for `HandleRequestVoteRequest`. */
export function handlerOfAction(action: string): string {
  return `${action.charAt(0).toLowerCase()}${action.slice(1)}`;
}
