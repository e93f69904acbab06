/** Checks models and weakenings of the specification with the kit's own checker. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { specStates } from '../../conformance/spec-state.ts';
import { Stream } from '../../sim/random.ts';
import { stateGraph } from '../../tla/check/graph.ts';
import type { Model } from '../../tla/check/model.ts';
import { type Report, search } from '../../tla/check/search.ts';
import { simulate, type WalkReport } from '../../tla/check/simulate.ts';
import { SpecError, ValueError } from '../../tla/error.ts';
import { outcomeLine, reportLines } from '../../tla/report.ts';
import { loadJob } from '../../tla/tlc/embedded.ts';
import { UsageError } from '../command-line.ts';
import { counted, print } from '../common/terminal.ts';
import { inKit } from '../places.ts';
import { findByName, type ModelSelection, type NamedModel } from './model-names.ts';

/** The options of `raft-lab spec`. */
export interface SpecOptions extends ModelSelection {
  /** The number of states after which a search gives up. */
  readonly states: number;
  readonly coverage?: true;
  /** The file for the graph of the states. */
  readonly dot?: string;
  /** The folder with the specification. */
  readonly folder: string;
  readonly simulate?: true;
  readonly seed: number;
  readonly behaviours: number;
  readonly depth: number;
}

type AnyReport = Report | WalkReport;

const TLC = 'To check it: npx raft-lab spec tlc';

/**
 * Checks, prints, and returns the exit code: 0 if all models hold and all weakenings break their properties, otherwise
 * 1. With `--weakenings`, those that only TLC can check are skipped and do not count.
 */
export async function checkSpec(names: readonly string[], options: SpecOptions): Promise<0 | 1> {
  let passed = true;
  for (const one of await findByName(options.folder, names, options)) {
    print([`${one.name}:`]);
    try {
      const good = await check(one, options);
      passed &&= good;
    } catch (error) {
      if (!(error instanceof SpecError || error instanceof ValueError)) throw error;
      print([error.message]);
      passed = false;
    }
  }
  return passed ? 0 : 1;
}

async function check(model: NamedModel, options: SpecOptions): Promise<boolean> {
  const { name, job, weakening, violates } = model;
  const report = await run(model, options);
  const { outcome, unchecked } = report;
  if (violates !== null && unchecked.includes(violates)) {
    print([`Skipped. ${violates} contains liveness, which only TLC checks. ${TLC} ${name}`]);
    return options.weakenings === true;
  }
  const broken = 'property' in outcome ? outcome.property : null;
  const isExpected = broken !== null && broken === (violates ?? broken);
  if (weakening !== null) {
    const expected = isExpected || violates === null ? '' : ` Expected: ${violates}.`;
    const steps = 'trace' in outcome ? ` after ${counted(outcome.trace.length - 1, 'step')}` : '';
    const found = broken === null ? 'No property is violated' : `${broken} does not hold${steps}`;
    print([`${found}.${expected}`]);
  }
  await printReport(job.name, report);
  if (unchecked.length > 0) print([`${TLC} ${name}`]);
  return weakening === null ? outcome.kind === 'holds' : isExpected;
}

/** Prints a counterexample of Raft like a run of the simulator, and any other as a list of states. */
async function printReport(name: string, report: AnyReport): Promise<void> {
  const { outcome, variables } = report;
  if (!('trace' in outcome)) return print(reportLines(report));
  // Imported lazily, because loading it takes longer than checking a small model.
  const { describeCounterexample, isOfRaft } = await import('./counterexample.ts');
  const file = join(inKit('out/spec'), name, 'counterexample.jsonl');
  const hasAlias = outcome.trace.some(({ alias }) => alias !== undefined);
  const story =
    isOfRaft(variables) && !hasAlias
      ? await describeCounterexample(
          {
            name,
            states: specStates(outcome.trace, variables),
            broken: outcomeLine(outcome, ''),
            ...('property' in outcome ? { story: `${outcome.property} does not hold.` } : {}),
          },
          file,
        )
      : undefined;
  print(reportLines(report, story));
}

/** A larger graph is unreadable, and Graphviz takes minutes to draw it. */
const GRAPH_MAX = 1_000;

async function writeGraph(name: string, model: Model, file: string): Promise<void> {
  const graph = stateGraph(model, GRAPH_MAX);
  if (graph === null) {
    throw new UsageError(
      `${name} has more than ${GRAPH_MAX} states, which is too many for a graph. Choose smaller constants.`,
    );
  }
  await writeFile(file, graph);
  print([`The graph is in ${file}. To draw it: dot -Tsvg ${file} -o states.svg`]);
}

/** Searches all states of a job, or walks at random. */
async function run({ name, folder, job }: NamedModel, options: SpecOptions): Promise<AnyReport> {
  const kept = process.env['RAFT_LAB_BUILT'];
  const { coverage = false, states: stateLimit } = options;
  const model = await loadJob(folder, job, { coverage, ...(kept === undefined ? {} : { kept }) });
  if (options.dot !== undefined) await writeGraph(name, model, options.dot);
  if (!options.simulate) {
    return search(model, {
      stateLimit,
      progress: ({ generated, distinct, queued }) => {
        console.error(`  ${generated} generated, ${distinct} distinct, ${queued} left`);
      },
    });
  }
  const stream = new Stream(String(options.seed), job.name);
  return simulate(model, {
    ...options,
    random: (below) => stream.int(0, below - 1),
    progress: ({ behaviours, generated }) => {
      console.error(`  ${behaviours} behaviours, ${generated} generated`);
    },
  });
}
