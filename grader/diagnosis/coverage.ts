/** Lists the code of a submission in TypeScript that no run has reached, for `--coverage`. */
import type { ProbedCode } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import type { CodePlace } from './program.ts';

/** Consecutive statements, or one branch of `?:`. */
export interface UnrunCode {
  readonly place: CodePlace;
  readonly lastLine: number;
  /** The name of the function, if this is all of it. */
  readonly uncalled: string | null;
}

export interface CodeCoverage {
  /** The number of statements and branches. */
  readonly all: number;
  readonly ran: number;
  /** The rest of a sentence that begins with the two numbers, as in "3 of 4 statements ran." */
  readonly summary: string;
  /** By file and line. */
  readonly unrun: readonly UnrunCode[];
}

export function coverageOf(raft: ProbedCode): CodeCoverage {
  const { parsed } = raft;
  const counted = raft.sites
    .map((site, at) => ({ site, hasRun: raft.hasRun(at) }))
    .filter(({ site }) => isCounted(site, parsed.script))
    .sort((a, b) => a.site.node.start - b.site.node.start);
  const called = new Set(
    counted.filter(({ hasRun }) => hasRun).map(({ site }) => site.within?.node),
  );
  // Join neighbouring sites that did not run into groups. A site inside a group adds nothing.
  const groups: { readonly first: ProbeSite; last: ProbeSite }[] = [];
  for (const { site } of counted.filter(({ hasRun }) => !hasRun)) {
    const group = groups.at(-1);
    if (group !== undefined && site.node.end <= group.last.node.end) continue;
    const isNext =
      group !== undefined &&
      parsed.script.slice(group.last.node.end, site.node.start).trim() === '';
    if (isNext) group.last = site;
    else groups.push({ first: site, last: site });
  }
  const unrun = groups.map(({ first: { place, within }, last }) => ({
    place,
    lastLine: Math.max(place.line, parsed.lastLineOf(last.node) ?? 0),
    uncalled: within === null || called.has(within.node) ? null : parsed.nameOf(within.id),
  }));
  const byFile = ({ place: a }: UnrunCode, { place: b }: UnrunCode): number =>
    Number(a.file > b.file) - Number(a.file < b.file);
  return {
    all: counted.length,
    ran: counted.filter(({ hasRun }) => hasRun).length,
    summary: 'statements and branches ran. Functions that nothing uses do not count.',
    unrun: unrun.sort(byFile),
  };
}

/**
 * True for a statement, a branch of `?:`, and the body of an arrow function that is an expression. The probes mark such
 * a body as a `return`, so the `=>` before it tells it from the value of a `return` statement.
 */
function isCounted({ use, node }: ProbeSite, script: string): boolean {
  if (use.kind !== 'return') return use.kind === 'statement' || use.kind === 'branch';
  const textBefore = script.slice(Math.max(0, node.start - 40), node.start);
  // Only spaces and opening brackets may follow the arrow, as in `=> (`.
  return /=>[\s(]*$/.test(textBefore);
}
