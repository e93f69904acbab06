/**
 * Finds the places at which a step of a Raft with objects may have left something undone. Either a condition has skipped
 * the work, or its statement is missing from a function that ran.
 *
 *     if (this.votes.size >= this.quorum) this.become(new Leader(this));    // skips the write in `become`
 */
import type { AnyNode } from 'acorn';
import { fieldsReadBy } from '../field-uses.ts';
import type { ProbeSite } from '../probes.ts';
import { calleeOf, contains, lastNameIn } from '../program.ts';
import { RETURNED } from '../sentences.ts';
import type { FunctionCall } from './call-tree.ts';
import type { ObjectStep } from './object-step.ts';
import type { WorkTest } from './outline.ts';
import { isEmptyBody, isHelper, isMethod } from './shapes.ts';
import type { BlameLead } from './slice.ts';
import { targetOf } from './writes.ts';

/** Beyond this number of calls, nearly all code leads to all work. */
const CALL_DEPTH_MAX = 3;

/** One evaluation of a test, and the code that it has skipped. */
export interface SkippingTest {
  readonly at: number;
  readonly skipped: readonly AnyNode[];
}

/**
 * Returns the tests that have skipped the missing work, the latest first.
 *
 * @param field - The field of the state that the step had to change, if there is one.
 */
export function skipLeads(context: ObjectStep, field: string | undefined): readonly BlameLead[] {
  const { isWork, action, distance } = missingWork(context, field);
  const leadsToWork = context.outline.orCalls(isWork, CALL_DEPTH_MAX);
  const ofNewerTerm = field === 'currentTerm' ? [] : newerTermTests(context);
  return skippingTests(context)
    .filter(({ at, skipped }) => !ofNewerTerm.includes(at) && hasAny(skipped, leadsToWork))
    .map(({ at }, rank) => ({ at, distance: distance + rank / 2, action, ofData: action }));
}

function missingWork(
  { step: { skipped, isOmission }, conversion }: ObjectStep,
  field: string | undefined,
): { isWork: WorkTest; action: string; distance: number } {
  if (skipped !== undefined) {
    const isWork = makesEffect(skipped);
    return { isWork, action: `decided to skip a ${skipped} effect`, distance: 0 };
  }
  if (field !== undefined) {
    const isWork = writesOneOf(conversion.dataOf(field).names);
    return { isWork, action: `decided to skip a change of ${field}`, distance: 0 };
  }
  // Any call may be the missing one. So such a test proves little, unless the step is known to have ended too early.
  const isWork: WorkTest = (node) => calleeOf(node) !== null;
  return { isWork, action: 'decided to skip a call', distance: isOmission ? 0.5 : 1.5 };
}

/** An effect is made with a literal, or with the skeleton's helper of the same name. */
export function makesEffect(type: string): WorkTest {
  return (node) => (node.type === 'Literal' ? node.value : calleeOf(node)) === type;
}

/** The last evaluation of each test with each outcome, the latest first. */
export function skippingTests({
  tree,
  outline,
}: Pick<ObjectStep, 'tree' | 'outline'>): readonly SkippingTest[] {
  const [held, failed] = [new Map<ProbeSite, number>(), new Map<ProbeSite, number>()];
  for (const [at, { site, value }] of tree.readings.entries())
    if (site.use.kind === 'test') (value ? held : failed).set(site, at);
  return [...held.values(), ...failed.values()]
    .sort((one, other) => other - one)
    .map((at) => ({ at, skipped: outline.skippedBy(tree.siteAt(at), Boolean(tree.valueAt(at))) }));
}

/** The tests that read the term, and skipped the code that adopts a newer one. That is right in most steps. */
function newerTermTests(context: ObjectStep): readonly number[] {
  const { tree, outline, conversion } = context;
  const { names } = conversion.dataOf('currentTerm');
  const adopts = outline.orCalls(writesOneOf(names), 1);
  return skippingTests(context)
    .filter(
      ({ at, skipped }) => readsOneOf(context, tree.partsOf(at), names) && hasAny(skipped, adopts),
    )
    .map(({ at }) => at);
}

/** Returns the last line of each function from which a statement can be missing. */
export function procedureLeads(
  context: ObjectStep,
  field: string | undefined,
): readonly BlameLead[] {
  const { tree, conversion, outline } = context;
  const names = field === undefined ? new Set<string>() : conversion.dataOf(field).names;
  const ofNewerTerm = field === 'currentTerm' ? [] : newerTermTests(context);
  const endsAtTermTest = (call: FunctionCall, last: ProbeSite): boolean =>
    ofNewerTerm.some((at) => {
      const { use } = tree.siteAt(at);
      return tree.callAt(at) === call && use.kind === 'test' && last.node.end <= use.owner.end;
    });
  return [...Map.groupBy(tree.calls, ({ within }) => within?.node).values()].flatMap((calls) => {
    const call = calls.at(-1) as FunctionCall;
    const at = call.own.at(-1) as number;
    const site = tree.siteAt(at);
    const hasResult = site.use.kind === 'return' && tree.valueAt(at) !== undefined;
    if ((hasResult && conversion.packers.has(call)) || endsAtTermTest(call, site)) return [];
    const isConstructor = site.within?.id.name === 'constructor';
    const lead = { at, action: RETURNED, isAlone: true };
    // An empty method is the likeliest of all, unless it is the default for the subclasses.
    if (isEmptyBody(site))
      return isConstructor ? [] : { ...lead, distance: outline.isOverridden(site) ? 2.5 : 0 };
    const readsData = readsOneOf(context, call.own, names);
    const isOwnStep =
      isMethod(site) && !isConstructor && call.caller !== null && !outline.isShared(site);
    const isProcedure = isHelper(site) ? isOwnStep && !hasResult : readsData || !hasResult;
    if (!isProcedure) return [];
    // A function is likelier if it handles the data of the missing change, and if it runs once for the whole step.
    const doubts = [!readsData, calls.length > 1, isHelper(site)].filter(Boolean).length;
    return { ...lead, distance: 1 + doubts / 2 };
  });
}

function writesOneOf(names: ReadonlySet<string>): WorkTest {
  return (node) => {
    const target = targetOf(node)?.node;
    return target?.type === 'MemberExpression' && names.has(lastNameIn(target) ?? '');
  };
}

function readsOneOf(
  { tree }: ObjectStep,
  readings: readonly number[],
  names: ReadonlySet<string>,
): boolean {
  const sites = new Set(readings.map((at) => tree.siteAt(at)));
  return [...sites].flatMap(fieldsReadBy).some((name) => names.has(name));
}

function hasAny(code: readonly AnyNode[], test: WorkTest): boolean {
  return code.some((node) => contains(node, test));
}
