/** Compares recorded runs with the specification. */

import { visible } from '../../base/text/visible.ts';
import { NO_SLOW_DISKS } from '../../formal/conformance/run-reader.ts';
import { specSource } from '../../formal/conformance/spec-source.ts';
import { buildPrograms } from '../../grade/build.ts';
import type { ExplainedRun } from '../../grade/jobs.ts';
import type { SeedExplanation, Session } from '../../grade/session.ts';
import { EXPLAIN_TRACE } from '../../grade/trace-file.ts';
import { hasFeature, type Lab } from '../../run/lab.ts';
import { actionLines, countLines } from '../../run/report/action-lines.ts';
import type { Scenario } from '../../run/scenario.ts';
import { seedsOf } from '../../run/seeds.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { refuseOn, UsageError } from '../command-line.ts';
import { openAnnounced } from '../common/building.ts';
import { checkSubmission } from '../common/files.ts';
import { type SeedOptions, seedChoice } from '../common/options.ts';
import { requireSupport, type Selection, selectLabs } from '../common/selection.ts';
import { counted, print } from '../common/terminal.ts';
import { inReader, readTraceText } from '../common/trace-file.ts';

export interface ExplainOptions extends Selection, SeedOptions {
  readonly jobs?: number;
}

/** The processor time limit per run, in milliseconds. Comparing a long run of the reference takes a few seconds. */
const RUN_MS = 20_000;

type Counts = ExplainedRun['actions'];

/** Explains one trace file. The exit code is 0 if the specification allows all steps, otherwise 1. */
export async function explainTrace(file: string): Promise<0 | 1> {
  const input = { text: await readTraceText(file), specification: await specSource() };
  const { isAllowed, lines } = await inReader(file, EXPLAIN_TRACE, input);
  print(lines.map(visible));
  return isAllowed ? 0 : 1;
}

/**
 * Plays scenarios, and explains the first forbidden step of each run. Returns the exit code, as {@link explainTrace}
 * does.
 */
export async function explainFolder(folder: string, options: ExplainOptions): Promise<0 | 1> {
  checkSubmission(folder);
  const { jobs } = options;
  const labs = selectLabs(options);
  requireSupport(labs, 'explain');
  if (labs.some((lab) => hasFeature(lab, 'disks'))) throw new UsageError(NO_SLOW_DISKS);
  const session = await openAnnounced({
    folder,
    labs,
    programs: await buildPrograms(),
    seedChoice: seedChoice(options),
    sandbox: 'process',
    runMs: RUN_MS,
    ...(jobs === undefined ? {} : { jobs }),
  });
  const all: ExplainedRun[] = [];
  try {
    const isChosen = options.lab !== undefined || options.scenario !== undefined;
    const played = isChosen ? labs : await begunLabs(session);
    const started = played
      .flatMap((lab) => lab.scenarios)
      .map((scenario) => {
        const running = session.explain(scenario.id, seedsOf(scenario, seedChoice(options)));
        running.catch(() => {}); // The loop below reports any error.
        return { scenario, running };
      });
    for (const { scenario, running } of started) {
      const runs = await running.catch(refuseOn(SubmissionError));
      print(linesOf(scenario, runs).map(visible));
      all.push(...runs);
    }
    return printTotals(all);
  } finally {
    await session.close();
  }
}

/** Returns the labs that the Raft has begun, and says where they end. */
async function begunLabs(session: Session): Promise<readonly Lab[]> {
  const { labs } = session;
  const newest = await session.newestLab();
  const count = labs.findIndex(({ id }) => id === newest) + 1;
  const next = labs[count];
  if (count === 0 || next === undefined) return labs;
  print([
    `Running the labs up to ${newest}. If you have begun lab ${next.id}, add --lab ${next.id}.`,
  ]);
  return labs.slice(0, count);
}

function linesOf({ id, name }: Scenario, runs: readonly SeedExplanation[]): readonly string[] {
  return [
    ...runs.flatMap(({ result, steps, forbidden }) => {
      const lines = steps === 0 ? [`${result.verdict}: ${result.text}`] : forbidden;
      const heading = `${id} ${name}, seed ${result.seed}:`;
      return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];
    }),
    `${id} ${name}: ${counted(runs.length, 'run')}, ${counted(stepsOf(runs), 'step')}`,
  ];
}

function printTotals(all: readonly ExplainedRun[]): 0 | 1 {
  const forbidden = all.filter((run) => run.forbidden.length > 0).length;
  const beyond = countLines(sum(all.map((run) => run.beyond))).map(visible);
  print([
    `${counted(all.length, 'run')}, ${counted(stepsOf(all), 'step')}. The specification forbids a step in ${counted(forbidden, 'run')}.`,
    ...actionLines(sum(all.map(({ actions }) => actions))),
    ...(beyond.length === 0
      ? []
      : ['Not in the specification, but not wrong by itself:', ...beyond]),
  ]);
  // A run without steps could not be played.
  return forbidden === 0 && all.every(({ steps }) => steps > 0) ? 0 : 1;
}

function stepsOf(all: readonly ExplainedRun[]): number {
  return all.reduce((total, { steps }) => total + steps, 0);
}

function sum(all: readonly Counts[]): Counts {
  const total: Record<string, number> = {};
  for (const counts of all) {
    for (const [name, count] of Object.entries(counts)) total[name] = (total[name] ?? 0) + count;
  }
  return total;
}
