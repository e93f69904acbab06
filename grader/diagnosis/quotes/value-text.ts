/** Turns a value of the student's code into a short text for a quote, such as `[1, 2]` or `[40 items]`. */

/** The maximum length of a value or its name, in a report's quote and in a listing. */
export const VALUE_WIDTH = { quoted: 40, listed: 120 } as const;
/** A collection or an object with more items or fields than this is not spelt out. */
const PARTS_MAX = 12;

/**
 * The source of a function `(value, budget) => text`. It runs inside the sandbox, at the moment at which the handler
 * reads the value. Later the value may have changed, and a proxy could run the student's code without limits.
 *
 * The function calls no getter. Its text is empty for a function or a large object, and has at most `budget.width`
 * characters. Each key of an object costs one of `budget.left`.
 *
 * `isInner` is true for an item or a field of another value. An inner collection shows only its size. The three cases
 * after the primitives give texts such as these, the second form if the items do not fit:
 *
 * - A set or a map: `Set {1, 2}`, or `Set(40)`.
 * - An array: `[1, 2]`, or `[40 items]`.
 * - A plain object: `{term: 1, payload: …}`, or the empty text.
 */
export const VALUE_TEXT = `function brief(value, budget, isInner) {
  const width = isInner ? ${VALUE_WIDTH.quoted} : budget.width;
  if (typeof value === 'string')
    return JSON.stringify(value.length > width ? value.slice(0, width / 2) + '…' : value);
  if (value == null || typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value !== 'object') return '';
  const part = (key) => {
    const field = Object.getOwnPropertyDescriptor(value, key);
    return (!field?.get && brief(field?.value, budget, true)) || '…';
  };
  const fitting = (text) => (text.length <= width ? text : '');
  const kind = value instanceof Set ? Set : value instanceof Map && Map;
  if (kind) {
    const size = Reflect.get(kind.prototype, 'size', value);
    const items = Array.from(isInner || size > ${PARTS_MAX} ? [] : kind.prototype.entries.call(value), (pair) =>
      pair.slice(kind === Set ? 1 : 0).map((one) => brief(one, budget, true) || '…').join(': '));
    return (items.length === size && fitting(kind.name + ' {' + items.join(', ') + '}')) || kind.name + '(' + size + ')';
  }
  if (Array.isArray(value)) {
    const length = Number(value.length);
    const items = Array.from({ length: isInner || length > ${PARTS_MAX} ? 0 : length }, (_, at) => part(at));
    const isWhole = items.length === length && !items.includes('…');
    return (isWhole && fitting('[' + items.join(', ') + ']')) || '[' + length + (length === 1 ? ' item]' : ' items]');
  }
  if (isInner || ![Object.prototype, null].includes(Object.getPrototypeOf(value))) return '';
  const keys = Object.keys(value);
  budget.left -= keys.length;
  if (keys.length > ${PARTS_MAX}) return '';
  return fitting('{' + keys.map((key) => key + ': ' + part(key)).join(', ') + '}');
}`;
