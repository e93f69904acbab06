/**
 * Records the runs in which mutants and weakenings of the specification fail, and writes a page for each run.
 *
 * Both exports return "findings": the HTML that describes the failure and links to these pages. The runs are cached
 * until one of the sources listed below changes.
 */
import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Weakening } from '../../../formal/tla/tlc/models.ts';
import type { Mutant } from '../../../mutants/mutant.ts';
import { temporaryFolder } from '../../../sandbox/process/cleanup.ts';
import { packed } from '../../../viewer/bundles/viewer-files.ts';
import { flightOfMutant, type MutantRun, runsOf } from '../chapters/runs.ts';
import { flightOfCounterexample, type RecordedCounterexample } from '../counterexample.ts';
import { withPaperLinks } from '../html/paper-links.ts';
import { kept } from '../kept.ts';
import { writeRecording } from '../recordings.ts';
import { counterexampleFor } from '../weakenings.ts';
import type { Findings } from './awaited.tsx';
import { type LinkedRun, mutantFinding, weakeningFinding } from './findings.tsx';
import { sourceHash } from './source-hash.ts';

/** The sources that decide how a mutant fails. `mutants.json` orders the scenarios that are tried. */
const ENGINE = [
  'reference',
  'labs',
  'grader/mutants',
  'grader/run',
  'grader/sim',
  'grader/checkers',
  'grader/base',
  'grader/trace',
  'grader/sandbox',
  'skeleton/contract',
  'grader/mutants/catalogues/mutants.json',
  'grader/publish/site/chapters',
  'grader/publish/site/slow/record.ts',
  'grader/viewer/bundles/viewer-files.ts',
];

/** The specification, the checker, and the code that describes a counterexample. */
const CHECKER = [
  'spec',
  'grader/formal/tla',
  'grader/formal/conformance',
  'grader/base',
  'grader/trace',
  'grader/run/report',
  'labs/counterexamples.json',
  'grader/publish/site/counterexample.ts',
  'grader/publish/site/weakenings.ts',
];

let engineHash: Promise<string> | null = null;

/** A run with the data of its page instead of its trace, which can have many megabytes. */
type PackedRun = Omit<MutantRun, 'trace'> & { readonly data: string };

export async function recordMutant(out: string, mutant: Mutant): Promise<Findings> {
  const name = `mutants/${mutant.id}`;
  const pack = (run: MutantRun): PackedRun => {
    return { steps: run.steps, ended: run.ended, data: packed(flightOfMutant(mutant, run)) };
  };
  const link = (page: string, { data, ...run }: PackedRun): LinkedRun => {
    return { ...run, address: writeRecording(out, page, { title: mutant.id, data }) };
  };
  engineHash ??= sourceHash(ENGINE);
  const { run, loss } = await kept(name, await engineHash, async () => {
    const runs = await runsOf(mutant);
    return { run: pack(runs.run), loss: runs.loss && pack(runs.loss) };
  });
  const linkedLoss = loss && link(`${name}-loss`, loss);
  return { [name]: htmlOf(mutantFinding(mutant, link(name, run), linkedLoss)) };
}

/**
 * Records all weakenings in one go. The checker orders the elements of a set by the time when it first saw them, so a
 * counterexample depends on all earlier ones of its process.
 */
export async function recordWeakenings(out: string, all: readonly Weakening[]): Promise<Findings> {
  const runs = await kept(`without/${all.length}`, await sourceHash(CHECKER), async () => {
    const modules = temporaryFolder();
    const found: (RecordedCounterexample | null)[] = [];
    for (const weakening of all) found.push(await counterexampleFor(weakening, modules));
    return found;
  });
  const findings = all.map(async (weakening, at) => {
    const title = weakening.name;
    const name = `without/${weakening.name}`;
    const run = runs[at] ?? null;
    if (run === null) return [name, htmlOf(weakeningFinding(weakening, null))];
    const data = packed(await flightOfCounterexample(title, run));
    const address = writeRecording(out, name, { title, data });
    return [name, htmlOf(weakeningFinding(weakening, { ...run, address }))];
  });
  return Object.fromEntries(await Promise.all(findings));
}

function htmlOf(finding: VNode): string {
  return withPaperLinks(renderToString(finding));
}
