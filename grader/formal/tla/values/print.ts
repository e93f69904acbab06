/** Prints values in TLA+ syntax. */
import { shortened } from '../../../base/text/shortened.ts';
import { inOrder } from './order.ts';
import { FiniteSet, type Func, LazySet, ModelValue, type Result, Text } from './value.ts';

/** Prints a value: `[from |-> 1, type |-> "vote"]`, `<<1, {2, 3}>>`, `(a :> 1 @@ b :> 2)`. */
export function show(value: Result): string {
  if (typeof value === 'number') return String(value);
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  if (value instanceof Text) return JSON.stringify(value.text);
  if (value instanceof ModelValue) return value.name;
  if (value instanceof LazySet) return value.name();
  if (value instanceof FiniteSet) return `{${inOrder(value).map(show).join(', ')}}`;
  return showFunction(value);
}

function showFunction(func: Func): string {
  const { domain, values } = func;
  if (domain.form === 'tuple') {
    return values.length === 0 ? '<<>>' : `<<${values.map(show).join(', ')}>>`;
  }
  const pairs = inOrder(domain).map((key) => {
    const value = show(values[domain.indexOf(key)] ?? false);
    if (domain.form === 'function') return `${show(key)} :> ${value}`;
    return `${key instanceof Text ? key.text : ''} |-> ${value}`;
  });
  return domain.form === 'record' ? `[${pairs.join(', ')}]` : `(${pairs.join(' @@ ')})`;
}

/** Prints a value for an error message, with at most 200 characters. */
export function brief(value: Result): string {
  const text = show(value);
  return shortened(text, 200, { mark: '...' });
}
