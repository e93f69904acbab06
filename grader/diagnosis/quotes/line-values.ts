/**
 * Writes the values that a report or a listing shows beside a line of TypeScript, such as `n = 0; state.commitIndex =
 * 3`. They come from readings: the values, with short texts, that probes have recorded in one call of a handler.
 */
import type { AnyNode, Node } from 'acorn';
import { VALUES_WIDTH } from '../../run/report/quoted-lines.ts';
import type { ProbeReading } from '../probed-code.ts';
import { isRead } from '../probes.ts';
import { lastNameIn, type ParsedBundle } from '../program.ts';
import { VALUE_WIDTH } from './value-text.ts';

/** The maximum number of values beside a quoted line. */
const VALUES_MAX = 4;

/** Patterns for the values that usually follow from the others. */
const DERIVED_VALUES = [
  /^Math\./, // Math.min(a, b) = 2
  /\.length = /, // log.length = 3
  / = (Map|Set)\b/, // votes = Set(2)
  /\) = (true|false|\[\d+ items?])$/, // isUpToDate(m) = true, or peers(s) = [4 items]
];

/** Returns a text such as `n = 0` for each value that the code does not show itself. */
export function namedValues(
  parsed: ParsedBundle,
  readings: readonly ProbeReading[],
  width: number,
): readonly string[] {
  const byNode = new Map<AnyNode, string[]>();
  for (const { site, text } of readings.filter(isWorthShowing)) {
    const texts = byNode.get(site.node) ?? [];
    byNode.set(site.node, texts);
    texts.push(text || '…');
  }
  const all = [...byNode].flatMap(([node, texts]) => {
    const name = shortName(parsed, node);
    const isKnown = texts.some((text) => text !== '…' && text !== name);
    // esbuild inlines the member of an enum, and the lab page must give the same report.
    const isEnum = /^[A-Z]\w*\.[A-Z]\w*$/.test(name);
    return isKnown && !isEnum && name.length <= width
      ? `${name} = ${formatSequence(texts, width)}`
      : [];
  });
  return [...new Set(all)];
}

/**
 * Returns the values of a quoted line as one text. If not all fit, it first drops those that follow from others, and
 * then the earliest ones, because the last value decides a condition.
 *
 * @param pass - The readings of one execution of the line.
 * @param note - Follows the values.
 */
export function describeValues(
  parsed: ParsedBundle,
  pass: readonly ProbeReading[],
  note: string,
): string {
  const shown = namedValues(parsed, pass, VALUE_WIDTH.quoted).slice(-2 * VALUES_MAX);
  const row = (): string => `${shown.join('; ')} ${note}`;
  // A single value stays, even if it is too wide.
  const hasTooMany = (): boolean =>
    shown.length > VALUES_MAX || (shown.length > 1 && row().length > VALUES_WIDTH);
  while (hasTooMany()) {
    const derived = shown.findLastIndex((text) =>
      DERIVED_VALUES.some((pattern) => pattern.test(text)),
    );
    if (derived >= 0) shown.splice(derived, 1);
    else shown.shift();
  }
  return shown.length === 0 ? '' : row();
}

export function isInside(node: Node, outer: Node): boolean {
  return outer.start <= node.start && node.end <= outer.end;
}

/**
 * False for a value that tells the reader nothing new. The report shows steps and effects elsewhere, and `env` never
 * changes. The `a` of `a.b` matters only if it is missing.
 */
function isWorthShowing({ site: { node, use }, value, text }: ProbeReading): boolean {
  if (use.kind === 'owner') return value === undefined || value === null;
  const isStepOrEffect = /^\{(state|effects|type): /.test(text) || lastNameIn(node) === 'effects';
  const isEnvironment = /\brandom: …/.test(text);
  return isRead(node) && use.kind !== 'sorted' && !isStepOrEffect && !isEnvironment;
}

/** The code of an expression, as the name of its value. A long call is cut to `a.f(…)`, or even to `…f(…)`. */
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

/**
 * Writes the values that one expression had in a loop or a callback, as in `1, 2, then 3`. A long list is cut to `1, …,
 * then 9`. If its ends are equal, it also keeps the first other value, so that it does not look constant.
 */
function formatSequence(texts: readonly string[], width: number): string {
  const [first = ''] = texts;
  const change = texts.findIndex((text) => text !== first);
  if (change < 0) return first;
  const isLong = texts.length > VALUES_MAX && texts.join(', ').length > width / 2;
  const isKept = (at: number): boolean =>
    !isLong || at === 0 || (at === change && first === texts.at(-1));
  const earlier = texts.slice(0, -1).flatMap((text, at) => {
    if (isKept(at)) return text;
    // One ellipsis stands for each stretch of dropped values.
    return isKept(at - 1) ? '…' : [];
  });
  return `${earlier.join(', ')}, then ${texts.at(-1)}`;
}
