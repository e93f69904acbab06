/** Finds the conditions that let a handler call go on, in all its layers. */
import type { AnyNode } from 'acorn';
import { fieldOf, isOwn } from './origin.ts';
import type { ProbeHit } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import { contains } from './program.ts';

/**
 * The last guard of each function on the way to a site, the innermost first. The predicates that it called follow each.
 *
 * @param goal - Without one, all functions that return a step count.
 */
export function guardsOf(hits: readonly ProbeHit[], goal?: ProbeSite): readonly ProbeSite[] {
  const end = hits.findIndex(({ site }) => site === goal);
  const steps = hits.slice(Math.max(end, 0)).filter(isStep);
  const before = hits.slice(0, end);
  const isGuard = ({ site: { use, within, node } }: ProbeHit, at: number): boolean => {
    // `is(m, 'TimeoutNow')` only chooses the handler.
    const isDispatch = node.type === 'CallExpression' && !isOwn((hits[at - 1] as ProbeHit).site);
    if (use.kind !== 'test' || isDispatch) return false;
    const returns = contains(use.owner as AnyNode, ({ type }) => type === 'ReturnStatement');
    return steps.some(({ site }) =>
      returns ? site.within?.node === within?.node : site.node === use.owner,
    );
  };
  const guards = before.filter((hit, at) => at > 0 && isOwn(hit.site) && isGuard(hit, at));
  const predicates = lastOfEachFunction(
    before.filter(({ site, value }) => site.use.kind === 'return' && typeof value === 'boolean'),
  );
  const calledBy = ({ within }: ProbeSite): readonly ProbeSite[] =>
    predicates
      .filter((hit) => hits[hits.indexOf(hit) + 1]?.site.within?.node === within?.node)
      .map(({ site }) => site)
      .filter((site) => site.within?.node !== within?.node)
      .reverse();
  const ofLayers = guards.filter(({ site }) => isInLayer(site));
  const chain = lastOfEachFunction(ofLayers.length > 0 ? ofLayers : guards).flatMap(({ site }) => [
    site,
    ...calledBy(site),
  ]);
  return [...(goal && isInLayer(goal) ? calledBy(goal) : []), ...chain].filter(isOwn);
}

/** Layers have folders of their own. The code below them has passed the earlier labs. */
function isInLayer({ place }: ProbeSite): boolean {
  return place.file.includes('/');
}

/** A helper may `return null` for a step that it does not take. */
function isStep({ site: { use, node }, value }: ProbeHit): boolean {
  const isNone = use.kind === 'return' && node.type === 'Literal' && value === null;
  return isNone || fieldOf(value, 'effects') !== undefined;
}

/** The latest comes first. */
function lastOfEachFunction(hits: readonly ProbeHit[]): readonly ProbeHit[] {
  const last = new Map(hits.map((hit) => [hit.site.within?.node, hit]));
  return hits.filter((hit) => last.get(hit.site.within?.node) === hit).reverse();
}
