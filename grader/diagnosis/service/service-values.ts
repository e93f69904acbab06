/** Follows the values of a step of lab 3 to the lines that made them. The line that replies only passes them on. */
import { conditionOf } from '../decision.ts';
import { fieldOf, isOwn, resultOf, type StepPath } from '../origin.ts';
import { lineText } from '../pointers.ts';
import type { ProbedCode, ProbeHit } from '../probed-code.ts';
import type { ProbeSite } from '../probes.ts';
import type { ProbedStep } from '../repeat-step.ts';
import type { CodePointer } from '../sentences.ts';
import type { StepToExplain } from '../suspect-step.ts';
import { lineOf } from '../typescript-step-code.ts';

/** A part of the result, the id of a node, or the code of a condition. The deed completes "where #7 …". */
export type FollowedValue =
  | readonly [value: StepPath | string | RegExp, deed: string]
  | FollowedField;

/** A field of the state. It has no deed, because only the run tells whether the event has set it. */
type FollowedField = readonly [path: readonly ['state', string]];

export function setting(field: string): FollowedField {
  return [['state', field]];
}

/** One pointer for each value that has a line. */
export function followValues(
  values: readonly FollowedValue[],
  { handler, changed }: Pick<StepToExplain, 'handler' | 'changed'>,
  code: ProbedCode,
  { hits, affectsState }: ProbedStep,
): readonly CodePointer[] {
  const own = hits.filter(({ site }) => isOwn(site));
  const siteOf = (wanted: FollowedValue[0]): ProbeSite | undefined => {
    if (wanted instanceof RegExp) {
      const { script } = code.parsed;
      return conditionOf(hits, ({ node }) => wanted.test(script.slice(node.start, node.end)))?.site;
    }
    if (typeof wanted !== 'string') return makerOf(wanted, { hits: own, affectsState });
    const uses = own.filter(({ value }) => value === wanted).map(({ site }) => site);
    return uses.find(({ use }) => use.kind !== 'argument') ?? uses.at(-1);
  };
  const describeField = ([[, field]]: FollowedField): string =>
    changed.includes(field) ? `set ${field}` : `left ${field} unchanged`;
  return values.flatMap((followed) => {
    const site = siteOf(followed[0]);
    const deed = followed.length === 1 ? describeField(followed) : followed[1];
    const line = site && lineOf(code, site);
    return line ? { places: [lineText(line, handler)], lines: [line], deed } : [];
  });
}

/** The place that built a part of the result, or first returned it unchanged. Otherwise that of the part around it. */
function makerOf(path: StepPath, probed: ProbedStep): ProbeSite | undefined {
  if (path.length < 2) return undefined;
  const { hits, affectsState } = probed;
  const wanted = path.reduce(fieldOf, resultOf(hits));
  const isObject = typeof wanted === 'object' && wanted !== null;
  const isMaker = ({ site: { node, use }, value }: ProbeHit): boolean => {
    if (!isObject) return value === wanted && use.kind === 'field' && use.name === path.at(-1);
    // An empty list is filled elsewhere.
    if (node.type === 'ArrayExpression' && node.elements.length === 0) return false;
    if (value === wanted) return /^(Object|Array|Call)Expression$/.test(node.type);
    return use.kind === 'return' && fieldOf(value, path.at(-1) ?? '') === wanted;
  };
  const found = hits.find((hit) => isMaker(hit) && (path[0] !== 'state' || affectsState(hit.site)));
  return found?.site ?? makerOf(path.slice(0, -1), probed);
}
