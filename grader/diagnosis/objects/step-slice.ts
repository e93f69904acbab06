/**
 * Answers the questions about a step that need its dynamic slice (`dependences.ts`), for a Raft without classes.
 * `origin.ts` and `decision.ts` follow one value or one condition. The slice also knows writes to a mutable state, and
 * the code that a condition has skipped.
 */
import type { AnyNode } from 'acorn';
import { fieldsReadBy } from '../field-uses.ts';
import { isOwn } from '../origin.ts';
import type { ProbeHit } from '../probed-code.ts';
import type { ProbeSite } from '../probes.ts';
import { contains, type FileLine } from '../program.ts';
import { CallTree } from './call-tree.ts';
import { Dependences } from './dependences.ts';
import { makesEffect, skippingTests } from './omission-leads.ts';
import type { ProgramOutline } from './outline.ts';
import { passesOn } from './shapes.ts';

/** The slice stops after this number of readings, so that its work does not grow with the length of a log. */
const SLICE_MAX = 500;
/** Beyond this number of calls, nearly all code leads to an effect. */
const CALL_DEPTH_MAX = 2;

export class StepSlice {
  readonly #tree: CallTree;
  readonly #graph: Dependences;
  readonly #outline: ProgramOutline;

  constructor(readings: readonly ProbeHit[], outline: ProgramOutline) {
    this.#tree = new CallTree(readings);
    this.#graph = new Dependences(this.#tree);
    this.#outline = outline;
  }

  /**
   * The writes and the computed arguments whose values went into the line that has thrown, the nearest first. The last
   * reading is on that line.
   *
   * @param isRoutine - True for a site that is not worth naming.
   */
  behindCrash(isRoutine: (site: ProbeSite) => boolean): readonly ProbeSite[] {
    const tree = this.#tree;
    const last = tree.readings.length - 1;
    if (last < 0) return [];
    const writes = new Set(this.#graph.writes.map(({ at }) => at));
    const isSource = (at: number): boolean => {
      const site = tree.siteAt(at);
      return writes.has(at) || (site.use.kind === 'argument' && !passesOn(site));
    };
    return this.#follow(this.#lastPassOf(tree.siteAt(last).place), { conditions: false })
      .filter((at) => isSource(at) && tree.callAt(at) !== tree.callAt(last))
      .map((at) => tree.siteAt(at))
      .filter((site) => !isRoutine(site));
  }

  /** The sites on whose values a line depends, or by which it was reached; `null` if the step has no reading there. */
  behindLine(line: FileLine): ReadonlySet<ProbeSite> | null {
    const start = this.#lastPassOf(line);
    if (start.length === 0) return null;
    const parts = this.#follow(start, { conditions: true }).flatMap((at) => this.#tree.partsOf(at));
    return new Set(parts.map((at) => this.#tree.siteAt(at)));
  }

  /** The last test that has left its loop or its function before some code that makes an effect of this type. */
  jumpOver(type: string): ProbeSite | undefined {
    const [tree, outline] = [this.#tree, this.#outline];
    const leadsToEffect = outline.orCalls(makesEffect(type), CALL_DEPTH_MAX);
    const test = skippingTests({ tree, outline }).find(
      ({ at, skipped }) =>
        isOwn(tree.siteAt(at)) &&
        !skipsItself(tree.siteAt(at)) &&
        skipped.some(
          (code: AnyNode) => isAfterChoice(code, tree.siteAt(at)) && contains(code, leadsToEffect),
        ),
    );
    return test && tree.siteAt(test.at);
  }

  /** The last reading of each site on a line. */
  #lastPassOf({ file, line }: FileLine): readonly number[] {
    const last = new Map<ProbeSite, number>();
    for (const [at, { site }] of this.#tree.readings.entries())
      if (site.place.file === file && site.place.line === line) last.set(site, at);
    return [...last.values()];
  }

  /** Some readings, and those on which they depend, the nearest first. */
  #follow(start: readonly number[], follows: { readonly conditions: boolean }): readonly number[] {
    const found = new Set(start);
    // The loop also visits the readings that it adds.
    for (const at of found) {
      if (found.size > SLICE_MAX) break;
      for (const source of this.#graph.dataOf(at))
        if (follows.conditions || source.kind !== 'condition') found.add(source.at);
      const callers = follows.conditions ? this.#tree.stackAt(at) : [];
      for (const test of callers.flatMap((one) => this.#graph.conditionsOf(one))) found.add(test);
    }
    return [...found];
  }
}

/** True for `if (peer === env.id) continue`, with which a correct loop leaves out the server itself. */
function skipsItself(site: ProbeSite): boolean {
  const { use } = site;
  if (use.kind !== 'test' || !fieldsReadBy(site).includes('id')) return false;
  return contains(use.owner as AnyNode, ({ type }) => type === 'ContinueStatement');
}

/** True for code that follows the whole `if` of a test. Only a jump can have skipped it. */
function isAfterChoice(code: AnyNode, { use }: ProbeSite): boolean {
  return use.kind === 'test' && code.start >= use.owner.end;
}
