/**
 * Finds the guards that a handler in TypeScript has passed. A guard is a condition that could have ended the step, such
 * as `if (state.role !== 'leader') return ignore(state)`. If a step did something forbidden, a guard is often too weak.
 *
 * This matters most in labs 2F to 2H, where students wrap their Raft in layers, and a step passes the guards of each.
 * `hits` are the probes that ran in the call, in order, and a site is the code of a probe (`probes.ts`).
 */
import type { AnyNode } from 'acorn';
import { fieldOf, isOwn } from './origin.ts';
import type { ProbeHit } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import { contains } from './program.ts';

/**
 * Returns the last guard of each function on the way to a site, the innermost first. After each guard come the
 * `return`s of the predicates that its function called, such as `isUpToDate`.
 *
 * @param goal - The site that made the wrong part. Without one, all functions that returned a step count.
 */
export function guardsOf(hits: readonly ProbeHit[], goal?: ProbeSite): readonly ProbeSite[] {
  const end = hits.findIndex(({ site }) => site === goal);
  // Without a goal, `end` is -1. Then `steps` has all steps, and `before` has all hits but the last.
  const steps = hits.slice(Math.max(end, 0)).filter(isStep);
  const before = hits.slice(0, end);
  const isGuard = ({ site: { use, within, node } }: ProbeHit, at: number): boolean => {
    // A call of a given helper, such as `is(m, 'TimeoutNow')`, only chooses the handler.
    const isDispatch = node.type === 'CallExpression' && !isOwn((hits[at - 1] as ProbeHit).site);
    if (use.kind !== 'test' || isDispatch) return false;
    // An `if` with a `return` is a guard in a function that makes a step. A `?:` is one if its own value is a step.
    const returns = contains(use.owner as AnyNode, ({ type }) => type === 'ReturnStatement');
    return steps.some(({ site }) =>
      returns ? site.within?.node === within?.node : site.node === use.owner,
    );
  };
  const guards = before.filter((hit, at) => at > 0 && isOwn(hit.site) && isGuard(hit, at));
  const predicates = lastOfEachFunction(
    before.filter(({ site, value }) => site.use.kind === 'return' && typeof value === 'boolean'),
  );
  // The hit after a predicate's `return` is in the function that called it.
  const calledBy = ({ within }: ProbeSite): readonly ProbeSite[] =>
    predicates
      .filter((hit) => hits[hits.indexOf(hit) + 1]?.site.within?.node === within?.node)
      .map(({ site }) => site)
      .filter((site) => site.within?.node !== within?.node)
      .reverse();
  // The Raft below the layers has passed the earlier labs, so its guards count only if the layers have none.
  const ofLayers = guards.filter(({ site }) => isInLayer(site));
  const chain = lastOfEachFunction(ofLayers.length > 0 ? ofLayers : guards).flatMap(({ site }) => [
    site,
    ...calledBy(site),
  ]);
  const predicatesOfGoal = goal && isInLayer(goal) ? calledBy(goal) : [];
  return [...predicatesOfGoal, ...chain].filter(isOwn);
}

/** True for a file in a subfolder, such as `extensions/`. The files of the plain Raft lie at the top. */
function isInLayer({ place }: ProbeSite): boolean {
  return place.file.includes('/');
}

/** True if a hit's value is a step, or the `return null` by which a helper says that it takes no step. */
function isStep({ site: { use, node }, value }: ProbeHit): boolean {
  const isNone = use.kind === 'return' && node.type === 'Literal' && value === null;
  return isNone || fieldOf(value, 'effects') !== undefined;
}

/** Keeps the last hit of each function, and returns them with the latest first. */
function lastOfEachFunction(hits: readonly ProbeHit[]): readonly ProbeHit[] {
  const last = new Map(hits.map((hit) => [hit.site.within?.node, hit]));
  return hits.filter((hit) => last.get(hit.site.within?.node) === hit).reverse();
}
