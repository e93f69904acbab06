/**
 * Finds the student's functions that ran in a call of a handler in TypeScript, for the listing (`listing.ts`). Each
 * line gets the values that it read, or a mark that it was skipped.
 *
 * A site is code that has a probe, and a reading is the value of a site at one moment (`probed-code.ts`). A pass is one
 * execution of a line: a line in a loop has several.
 */
import type { Node, Property } from 'acorn';
import { findNodeAfter } from 'acorn-walk';
import { LISTING_MAX } from '../run/report/listing.ts';
import { asOneRow } from '../run/report/quoted-lines.ts';
import { declaredVariables } from '../sandbox/compile/top-level.ts';
import type { CodeSubject, LoadedCode } from '../sandbox/load/load.ts';
import { type ProbedCode, type ProbeReading, probedCodeOf } from './probed-code.ts';
import type { ProbeSite } from './probes.ts';
import type { ParsedBundle } from './program.ts';
import { isInside, namedValues } from './quotes/line-values.ts';
import { PASSES_MAX } from './quotes/passes.ts';
import { VALUE_WIDTH } from './quotes/value-text.ts';
import { type CodeTracer, describePasses, type RanFunction } from './tracer.ts';

export function typeScriptTracer<Handlers extends object>(
  loaded: LoadedCode<Handlers>,
): CodeTracer<CodeSubject<Handlers>> | undefined {
  const { sources } = loaded.bundle;
  if (sources === undefined) return undefined;
  const code = probedCodeOf(loaded);
  // `watching` sets the limit for its call, and `functions` then reads it.
  let passesMax = Infinity;
  return {
    subject: code,
    sources,
    watching(call) {
      // A failed call may have overflowed the stack, at a depth that differs between machines. Its many passes must not
      // show.
      passesMax = call.step === null ? PASSES_MAX : Infinity;
      return code.watchingLast([call], VALUE_WIDTH.listed)[0] ?? call;
    },
    functions: () => ranFunctions(code, passesMax),
  };
}

/** Describes the functions that ran in the watched call. A line with more than `passesMax` passes gets no values. */
function ranFunctions(code: ProbedCode, passesMax: number): readonly RanFunction[] {
  const { parsed } = code;
  const readings = code.readings();
  // A call with too many values has no readings.
  const sites = new Set(
    readings.length > 0
      ? readings.map(({ site }) => site)
      : code.sites.filter((_, at) => code.hasRun(at)),
  );
  return functionsOf(parsed, [...sites]).flatMap(([node, id]) => {
    const start = parsed.placeOf(id);
    if (start === null) return [];
    const isInFunction = (site: ProbeSite): boolean => isInside(site.node, node);
    const ran = [...sites].filter(isInFunction);
    const inFunction = readings.filter(({ site }) => isInFunction(site));
    const lines = [...new Set(ran.map(({ place }) => place.line))];
    const unrun = code.sitesIn(node).filter((site) => !sites.has(site));
    const values = (line: number): string => {
      const onLine = inFunction.filter(({ site }) => site.place.line === line);
      return countPasses(onLine) > passesMax ? '' : valuesOf(parsed, onLine, inFunction);
    };
    return {
      name: parsed.nameOf(id),
      file: start.file,
      line: start.line,
      lastLine: Math.max(parsed.lastLineOf(node) ?? 0, ...lines),
      ran: Object.fromEntries(lines.map((line) => [line, values(line)])),
      skipped: skippedColumns(parsed, unrun, ran),
    };
  });
}

/**
 * Returns the outermost functions around these sites, each with the node of its name. Code outside a named function
 * counts as the property or the top-level statement that it is in.
 */
function functionsOf(parsed: ParsedBundle, sites: readonly ProbeSite[]): readonly [Node, Node][] {
  const names = new Map<Node, Node>();
  for (const { within, node } of sites) {
    if (within) {
      names.set(within.node, within.id);
      continue;
    }
    const statement = parsed.statements.find((one) => isInside(node, one));
    if (!statement) continue;
    // A member is a property of an object, or a `MethodDefinition` or `PropertyDefinition` of a class.
    // esbuild turns a key such as `[Role.Leader]` into a number, which is no name.
    const isMember = (type: string, one: Node): boolean =>
      isInside(node, one) &&
      (type === 'Property' ? !(one as Property).computed : type.endsWith('Definition'));
    const member = findNodeAfter(statement, statement.start, isMember)?.node;
    if (member) names.set(member, (member as Property).key);
    else names.set(statement, declaredVariables(statement)[0] ?? statement);
  }
  const nodes = [...names.keys()];
  return [...names].filter(([node]) => !nodes.some((one) => one !== node && isInside(node, one)));
}

/** Returns the note beside a line, such as `n = 1, then 2 (2 passes)`. */
function valuesOf(
  parsed: ParsedBundle,
  onLine: readonly ProbeReading[],
  inFunction: readonly ProbeReading[],
): string {
  const scope = onLine[0]?.site.scope;
  const isLoop = /For|While/.test(scope?.type ?? '');
  const calls = countPasses(inFunction.filter(({ site }) => site.scope === scope));
  const values = namedValues(parsed, onLine, VALUE_WIDTH.listed).join('; ');
  const passes = describePasses(countPasses(onLine), isLoop || calls > 1);
  return `${asOneRow(values, LISTING_MAX.values)} ${passes}`.trim();
}

/** Counts the passes through some code, by how often its first site has run. */
function countPasses(readings: readonly ProbeReading[]): number {
  return readings.filter(({ site }) => site === readings[0]?.site).length;
}

/** For each line that ends in code that did not run, returns the column at which that code begins. */
function skippedColumns(
  parsed: ParsedBundle,
  unrun: readonly ProbeSite[],
  ran: readonly ProbeSite[],
): Record<number, number> {
  const columns: Record<number, number> = {};
  for (const { node, place, use } of unrun) {
    const isOwnLine = use.kind === 'branch' && !ran.some((one) => one.place.line === place.line);
    if (use.kind !== 'statement' && !isOwnLine) continue;
    const last = Math.max(place.line, parsed.lastLineOf(node) ?? 0);
    for (let line = place.line; line <= last; line++) {
      const column = line === place.line ? place.column : 0;
      if (!ran.some((one) => one.place.line === line && one.place.column >= column))
        columns[line] = Math.min(column, columns[line] ?? column);
    }
  }
  return columns;
}
