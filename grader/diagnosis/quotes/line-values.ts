/** Words the values that a line of TypeScript has read in one call of a handler. */
import type { AnyNode, Node } from 'acorn';
import { VALUES_WIDTH } from '../../run/report/quoted-lines.ts';
import type { ProbeReading } from '../probed-code.ts';
import { isRead } from '../probes.ts';
import { lastNameIn, type ParsedBundle } from '../program.ts';
import { VALUE_WIDTH } from './value-text.ts';

const VALUES_MAX = 4;

/** Returns a text such as `n = 0` for each value that the code does not show itself. */
export function namedValues(
  parsed: ParsedBundle,
  readings: readonly ProbeReading[],
  width: number,
): readonly string[] {
  const byNode = new Map<AnyNode, string[]>();
  for (const { site, text } of readings.filter(isTelling)) {
    const texts = byNode.get(site.node) ?? [];
    byNode.set(site.node, texts);
    texts.push(text || '…');
  }
  const all = [...byNode].flatMap(([node, texts]) => {
    const name = shortName(parsed, node);
    const isKnown = texts.some((text) => text !== '…' && text !== name);
    // esbuild inlines the member of an enum, and the lab page must give the same report.
    const isEnum = /^[A-Z]\w*\.[A-Z]\w*$/.test(name);
    return isKnown && !isEnum && name.length <= width ? `${name} = ${inTurn(texts, width)}` : [];
  });
  return [...new Set(all)];
}

/**
 * Returns a text such as `n = 0; state.commitIndex = 0`. If not all values fit, the last ones stay: they end a condition.
 *
 * @param pass - The readings of one pass through the line.
 * @param note - Follows the values.
 */
export function describeValues(
  parsed: ParsedBundle,
  pass: readonly ProbeReading[],
  note: string,
): string {
  const shown = namedValues(parsed, pass, VALUE_WIDTH.quoted).slice(-2 * VALUES_MAX);
  const row = (): string => `${shown.join('; ')} ${note}`;
  while (shown.length > (row().length > VALUES_WIDTH ? 1 : VALUES_MAX)) {
    // These follow from the other values.
    const spare = shown.findLastIndex((one) =>
      /^Math\.|\.length = | = (Map|Set)\b|\) = (true|false|\[\d+ items?])$/.test(one),
    );
    shown.splice(Math.max(spare, 0), 1);
  }
  return shown.length === 0 ? '' : row();
}

export function isInside(node: Node, outer: Node): boolean {
  return outer.start <= node.start && node.end <= outer.end;
}

/** The steps of the report show results and effects, and `env` never changes. The owner of a field matters only if it is missing. */
function isTelling({ site: { node, use }, value, text }: ProbeReading): boolean {
  if (use.kind === 'owner') return value === undefined || value === null;
  const isResult =
    /^\{(state|effects|type): |\brandom: …/.test(text) || lastNameIn(node) === 'effects';
  return isRead(node) && use.kind !== 'sorted' && !isResult;
}

/** A long call loses its arguments, and then its object. */
function shortName(parsed: ParsedBundle, node: AnyNode): string {
  const whole = parsed.codeOf(node);
  if (whole.length <= VALUE_WIDTH.quoted || node.type !== 'CallExpression') return whole;
  const call = withoutArguments(parsed, node);
  return call.length <= VALUE_WIDTH.quoted ? call : `…${lastNameIn(node.callee) ?? ''}(…)`;
}

/** `merge(…)(…)` for `merge(a, b)(s)`. */
function withoutArguments(parsed: ParsedBundle, node: AnyNode): string {
  if (node.type !== 'CallExpression') return parsed.codeOf(node);
  return `${withoutArguments(parsed, node.callee)}(…)`;
}

/** `1, 2, then 3`, for a loop or a callback. A long list loses its middle, but never looks constant. */
function inTurn(texts: readonly string[], width: number): string {
  const [first = ''] = texts;
  const change = texts.findIndex((text) => text !== first);
  if (change < 0) return first;
  const isLong = texts.length > VALUES_MAX && texts.join(', ').length > width / 2;
  const isKept = (at: number): boolean =>
    !isLong || at === 0 || (at === change && first === texts.at(-1));
  const earlier = texts
    .slice(0, -1)
    .flatMap((text, at) => (isKept(at) ? text : isKept(at - 1) ? '…' : []));
  return `${earlier.join(', ')}, then ${texts.at(-1)}`;
}
