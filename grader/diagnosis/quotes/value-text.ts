/** The maximum length of a value or its name, in a report's quote and in a listing. */
export const VALUE_WIDTH = { quoted: 40, listed: 120 } as const;
/** More items or fields never fit. */
const PARTS_MAX = 12;

/**
 * The code of a function `(value, budget) => text`, which runs in the sandbox while the handler does: an array can change
 * later, and a proxy must count against the handler's limits. It calls no getter. The text is empty for a function or a
 * large object. Each key of an object costs one of `budget.left`, and a text has at most `budget.width` characters.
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
