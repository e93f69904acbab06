/**
 * Answers questions about the functions of a submission, also about those that did not run. It follows calls by name,
 * because a run cannot show where code leads that it has skipped.
 */
import type { AnyNode } from 'acorn';
import type { NamedFunction, ProbeSite } from '../probes.ts';
import { calleeOf, contains, lastNameIn } from '../program.ts';
import { isInside } from '../quotes/line-values.ts';
import { isJump } from './shapes.ts';

/** Recognizes a node that does some work, such as a write of a field. */
export type WorkTest = (node: AnyNode) => boolean;

/** A function that this number of others use is shared. */
const MANY_CALLERS = 3;
/** Six handlers get a message, and share the code for a newer term. Only a function with more callers is in nearly all. */
const MOST_HANDLERS = 9;

export class ProgramOutline {
  readonly #sites: readonly ProbeSite[];
  /** The functions that are not empty. */
  readonly #functions: readonly NamedFunction[];
  readonly #callerCounts = new Map<string, number>();

  constructor(sites: readonly ProbeSite[]) {
    this.#sites = sites;
    const functions = sites.flatMap(({ within }) => within ?? []);
    this.#functions = [...new Map(functions.map((one) => [one.node, one])).values()];
  }

  /** Extends a test to the calls that lead to the work, through at most `depth` functions. */
  orCalls(isWork: WorkTest, depth: number): WorkTest {
    if (depth === 0) return isWork;
    const names = new Set(this.#functionsWith(isWork).map(({ id }) => id.name));
    return this.orCalls((node) => isWork(node) || names.has(calleeOf(node) ?? ''), depth - 1);
  }

  /** True if many functions use the function or getter of a site. */
  isShared(site: ProbeSite): boolean {
    return this.#countCallers(site) >= MANY_CALLERS;
  }

  /** True if nearly all handlers use the function of a site, as they do one that unpacks or packs the state. */
  isUbiquitous(site: ProbeSite): boolean {
    return this.#countCallers(site) >= MOST_HANDLERS;
  }

  #countCallers({ within }: ProbeSite): number {
    const name = within?.id.name ?? '';
    const isUse = (node: AnyNode): boolean =>
      (node.type === 'MemberExpression' ? lastNameIn(node) : calleeOf(node)) === name;
    const count = this.#callerCounts.get(name) ?? this.#functionsWith(isUse).length;
    this.#callerCounts.set(name, count);
    return count;
  }

  /** True if another class has a method with the name of a site's method, and with some code. */
  isOverridden({ within }: ProbeSite): boolean {
    return this.#functions.some(
      ({ id, node }) => id.name === within?.id.name && node !== within.node,
    );
  }

  /** The code that a test skips: the other branch, and the rest of the function if the chosen branch leaves it. */
  skippedBy({ use, within }: ProbeSite, holds: boolean): readonly AnyNode[] {
    const choice = use.kind === 'test' ? (use.owner as AnyNode) : null;
    if (choice?.type !== 'IfStatement' && choice?.type !== 'ConditionalExpression') return [];
    const { consequent, alternate } = choice;
    const [chosen, other] = holds ? [consequent, alternate] : [alternate, consequent];
    const last = chosen?.type === 'BlockStatement' ? chosen.body.at(-1) : chosen;
    const isAfter = ({ node, use: { kind } }: ProbeSite): boolean =>
      kind === 'statement' &&
      node.start >= choice.end &&
      within !== null &&
      isInside(node, within.node);
    const rest = last && isJump(last) ? this.#sites.filter(isAfter).map(({ node }) => node) : [];
    return other ? [other, ...rest] : rest;
  }

  #functionsWith(test: WorkTest): readonly NamedFunction[] {
    return this.#functions.filter(({ node }) => contains(node as AnyNode, test));
  }
}
