/** Chooses the lines of TypeScript to look at: those that made a wrong value, or those at which something is missing. */
import { type CodeDecision, choiceOf, keeperOf, returnOf } from './decision.ts';
import { originOf, type StepPath } from './origin.ts';
import type { ProbedCode, ProbeHit } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import { RETURNED } from './sentences.ts';
import type { StepToExplain } from './suspect-step.ts';

/** A `CodePointer` whose places are still sites. */
export interface SitePointer {
  readonly sites: readonly ProbeSite[];
  readonly deed: string;
}

export function pointersTo(
  code: ProbedCode,
  suspect: StepToExplain,
  hits: readonly ProbeHit[],
): readonly SitePointer[] {
  const { path, lacks, isOmission } = suspect;
  const isChoice = isOmission === true && path?.[0] === 'effects';
  const made = path === null || isChoice ? [] : valuePointers(code, suspect, path, hits);
  if (made.length === 0) return gapPointers(code, suspect, hits);
  return [...made, ...assignmentOf(lacks, hits)];
}

/** The places that computed a part of the result; none if the step has only kept it. */
function valuePointers(
  code: ProbedCode,
  { handler, effect, other, hasNoDecision }: StepToExplain,
  path: StepPath,
  hits: readonly ProbeHit[],
): readonly SitePointer[] {
  const origin = originOf(hits, path);
  if (origin === null) return [];
  const { made, caller } = origin;
  // The last source has computed the value.
  const sources = other ? [] : [origin.sources.at(-1), origin.sources[0]];
  const isState = path[0] === 'state';
  const test = isState && !hasNoDecision ? conditionBefore(code, handler, hits, made) : undefined;
  const sites = [...sources, made, caller, test].filter((site) => site !== undefined);
  return [{ sites, deed: isState ? `set ${path[1]}` : `made ${effect ?? `effects[${path[1]}]`}` }];
}

/** The handler's last condition on the way to a place in another function, which may only do as it is told. */
function conditionBefore(
  { parsed }: ProbedCode,
  handler: string,
  hits: readonly ProbeHit[],
  place: ProbeSite,
): ProbeSite | undefined {
  const isInHandler = ({ within }: ProbeSite): boolean =>
    within !== null && parsed.nameOf(within.id) === handler;
  if (isInHandler(place)) return undefined;
  const sites = hits.map(({ site }) => site);
  const before = sites.slice(0, sites.indexOf(place));
  return before.findLast((site) => site.use.kind === 'test' && isInHandler(site));
}

/** An omission has no line. Names the condition that skipped the work, or else a related assignment and the `return`. */
function gapPointers(
  code: ProbedCode,
  { path, effect, isOmission = false, hasNoDecision, beside, followed }: StepToExplain,
  hits: readonly ProbeHit[],
): readonly SitePointer[] {
  const near = assignmentOf(beside, hits);
  if (hasNoDecision || followed?.hasFailed) return near;
  const pointer = (deed: string, decision: CodeDecision | null): SitePointer[] =>
    decision === null ? [] : [{ sites: [...decision.reasons, decision.site], deed }];
  const [part, field = ''] = (isOmission && path) || [];
  const chosen = path && part === 'effects' ? choiceOf(hits, path) : null;
  if (chosen !== null) return pointer(`made ${effect}`, chosen);
  const kept = part === 'state' ? keeperOf(hits, code.sites, field) : null;
  if (kept !== null) return [...pointer(`decided to keep ${field}`, kept), ...near];
  const end = returnOf(hits, isOmission && path === null);
  return [...near, ...pointer(end?.reasons.length ? 'decided to return' : RETURNED, end)];
}

function assignmentOf(field: string | undefined, hits: readonly ProbeHit[]): SitePointer[] {
  const made = field && originOf(hits, ['state', field])?.made;
  return made ? [{ sites: [made], deed: `set ${field}` }] : [];
}
