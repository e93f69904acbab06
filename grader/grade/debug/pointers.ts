/** Chooses the lines of TypeScript to look at: those that made a wrong value, or those at which something is missing. */
import {
  type CodeDecision,
  choiceOf,
  conditionOf,
  isOneLiner,
  keeperOf,
  mentions,
  returnOf,
} from './decision.ts';
import { sets } from './last-write.ts';
import { originOf, type StepPath } from './origin.ts';
import type { ProbedCode, ProbeHit } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import { RETURNED } from './sentences.ts';
import type { StepToExplain } from './suspect-step.ts';

/** More places for one value would not help a reader. */
const SITES_MAX = 4;

const COLLECTIONS = ['log', 'votesGranted'];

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
  // A handler may copy a collection that it fails to change. The copy is not the place to look.
  const isCopied = isOmission === true && COLLECTIONS.includes(path?.[1] ?? '');
  const made =
    path === null || isChoice || isCopied ? [] : valuePointers(code, suspect, path, hits);
  if (made.length === 0) return gapPointers(code, suspect, hits);
  const lacking = lacks === undefined ? null : originOf(hits, ['state', lacks]);
  if (lacking === null) return made;
  return [...made, { sites: [lacking.sources.at(-1) ?? lacking.made], deed: `set ${lacks}` }];
}

/** The places that computed a part of the result; none if the step has only kept it. */
function valuePointers(
  code: ProbedCode,
  { handler, effect, other, hasNoDecision, condition }: StepToExplain,
  path: StepPath,
  hits: readonly ProbeHit[],
): readonly SitePointer[] {
  const origin = originOf(hits, path);
  if (origin === null) return [];
  const { made, written, caller } = origin;
  // The last source has computed the value.
  const sources = other
    ? []
    : [testOf(code, condition, hits), origin.sources.at(-1), origin.sources[0]];
  if (path[0] === 'effects') {
    // A helper of one line only passes its arguments on, unless it chooses the time of a timer.
    const maker = caller && isOneLiner(made) && path[2] !== 'ms' ? undefined : made;
    // If the whole effect is wrong, the function that chose it matters more than the one that built it.
    const whole = [returnOf(hits, false)?.site, maker, caller, written];
    const chooser = whole.slice(1).find((site) => site?.within?.node === whole[0]?.within?.node);
    const sites = onePerFunction(
      path.length > 2 ? [...sources, written, maker, caller] : [chooser, ...whole],
    );
    return [{ sites, deed: `made ${effect ?? `effects[${path[1]}]`}` }];
  }
  // A helper that sets a field may only do as it is told, so the handler's last condition counts too.
  const before = hits.slice(
    0,
    hits.findIndex(({ site }) => site === made),
  );
  const isInHandler = ({ within }: ProbeSite): boolean =>
    within !== null && code.parsed.nameOf(within.id) === handler;
  const isHandlerTest = (site: ProbeSite): boolean => site.use.kind === 'test' && isInHandler(site);
  const guard = hasNoDecision ? null : conditionOf(before, isHandlerTest);
  // A role is a constant, so only the condition can be wrong.
  const reasons = path[1] === 'role' ? [guard?.site, guard?.reasons.at(-1)] : [];
  const sites = onePerFunction([...reasons, ...sources, made, guard?.site]);
  const hasGuard = guard !== null && sites.includes(guard.site);
  const setting = { sites, deed: `${hasGuard ? 'decided to set' : 'set'} ${path[1]}` };
  // The helper may also be right, if the handler had to set the field again.
  const end = hasNoDecision || sites.some(isInHandler) ? null : returnOf(hits, false);
  return end && isInHandler(end.site)
    ? [setting, { sites: [end.site], deed: RETURNED }]
    : [setting];
}

/** The last condition whose code matches a pattern. For a call, the line that gave its result. */
function testOf(
  { parsed }: ProbedCode,
  pattern: RegExp | undefined,
  hits: readonly ProbeHit[],
): ProbeSite | undefined {
  const test =
    pattern &&
    conditionOf(hits, ({ node }) => pattern.test(parsed.script.slice(node.start, node.end)));
  return (test?.site.node.type === 'CallExpression' && test.reasons[0]) || test?.site;
}

function onePerFunction(all: readonly (ProbeSite | undefined)[]): readonly ProbeSite[] {
  const sites = all.filter((site) => site !== undefined);
  return sites
    .filter((site) => site === sites.find(({ within }) => within?.node === site.within?.node))
    .slice(0, SITES_MAX);
}

/** An omission has no line. Names the condition that skipped the work, or else a related assignment and the `return`. */
function gapPointers(
  code: ProbedCode,
  {
    path,
    effect,
    isOmission = false,
    hasNoDecision,
    beside,
    skipped,
    condition,
    followed,
  }: StepToExplain,
  hits: readonly ProbeHit[],
): readonly SitePointer[] {
  const near = assignmentOf(beside, hits);
  const test = testOf(code, condition, hits);
  if (test !== undefined) return [{ sites: [test], deed: 'tested that value' }, ...near];
  if (hasNoDecision || followed?.hasFailed) return near;
  const pointer = (deed: string, decision: CodeDecision | null): SitePointer[] =>
    decision === null ? [] : [{ sites: [...decision.reasons, decision.site], deed }];
  const [part, field = ''] = (isOmission && path) || [];
  const chosen = path && part === 'effects' ? choiceOf(hits, path) : null;
  if (chosen !== null) return pointer(`made ${effect}`, chosen);
  const kept = part === 'state' ? keeperOf(hits, code.sites, field) : null;
  if (kept !== null) {
    // That condition may be correct, and the assignment missing in another function.
    const elsewhere = near.filter(({ sites }) => sites[0]?.within?.node !== kept.site.within?.node);
    return [...pointer(`decided to keep ${field}`, kept), ...(field === 'role' ? elsewhere : [])];
  }
  const end = returnOf(hits, isOmission && path === null);
  const guards = ({ use }: ProbeSite): boolean =>
    use.kind === 'test' && mentions(use.owner, [skipped]);
  const guard = skipped === undefined ? null : conditionOf(hits, guards);
  if (guard !== null)
    return [...near, { sites: onePerFunction([guard.site, end?.site]), deed: `had to ${skipped}` }];
  return [...near, ...pointer(end?.reasons.length ? 'decided to return' : RETURNED, end)];
}

function assignmentOf(field: string | undefined, hits: readonly ProbeHit[]): SitePointer[] {
  if (field === undefined) return [];
  // A handler that throws has no result to follow back.
  const made =
    originOf(hits, ['state', field])?.made ??
    hits.findLast(({ site }) => sets(site, field) && site.node.type === 'Literal')?.site;
  return made ? [{ sites: [made], deed: `set ${field}` }] : [];
}
