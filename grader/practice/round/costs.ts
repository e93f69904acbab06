/**
 * Compares the messages, bytes and writes of a Raft that has passed its lab with those of the reference. No points
 * depend on them. Students do not have the reference, so `reference-costs.json` has its figures.
 */
import { sum } from '../../base/sum.ts';
import { withCommas } from '../../base/text/with-commas.ts';
import { counted } from '../../base/text/words.ts';
import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { hasFeature, type Lab } from '../../run/lab.ts';
import { plainText } from '../../run/report/plain-text.ts';
import recorded from './reference-costs.json' with { type: 'json' };

export type RunCosts = Readonly<Record<'messages' | 'bytes' | 'writes', number>>;

/** The costs of one scenario with seed 1. */
export interface ComparedRun {
  readonly scenario: string;
  readonly own: RunCosts;
  readonly reference: RunCosts;
}

/** By the id of a scenario. */
const REFERENCE_COSTS: Readonly<Record<string, RunCosts>> = recorded;

const MEASURES = {
  messages: 'messages',
  bytes: 'bytes as JSON',
  writes: 'writes to disk',
} as const;

/** Two correct Rafts take other turns in a run, so a smaller factor means nothing. */
const FACTOR_MIN = 1.2;

/** The job that counts the costs of a scenario. */
export function costJob(scenario: string): RunJob {
  return { kind: 'describe', scenario, seed: 1, traceUpTo: 0, isLocal: true };
}

/** The costs in the report of such a job; `null` if its run has failed. */
export function costsIn(report: JobReport | undefined): RunCosts | null {
  const sent = report?.kind === 'described' ? report.sent : undefined;
  return sent ? { messages: sent.messages, bytes: sent.bytes, writes: sent.writes ?? 0 } : null;
}

/** Plays the scenarios of a lab for which the reference's costs are known. Only the labs of a Raft have some. */
export async function compareCosts(
  lab: Lab,
  doJob: (job: RunJob) => Promise<JobReport | undefined>,
): Promise<readonly ComparedRun[]> {
  const runs = lab.scenarios.map(async ({ id }): Promise<ComparedRun[]> => {
    const reference = REFERENCE_COSTS[id];
    const own = reference && costsIn(await doJob(costJob(id)));
    return reference && own ? [{ scenario: id, own, reference }] : [];
  });
  return (await Promise.all(runs)).flat();
}

/** A table of the totals, and a sentence on the scenario with the largest difference. */
export function costLines(lab: Lab, runs: readonly ComparedRun[]): readonly string[] {
  if (runs.length === 0) return [];
  // A Raft need not persist anything before lab 2C.
  const measures: readonly (keyof RunCosts)[] = hasFeature(lab, 'crashes')
    ? ['messages', 'bytes', 'writes']
    : ['messages', 'bytes'];
  const rows = measures.map((measure) => [
    MEASURES[measure],
    withCommas(sum(runs.map(({ own }) => own[measure]))),
    withCommas(sum(runs.map(({ reference }) => reference[measure]))),
  ]);
  return [
    `Your costs in ${counted(runs.length, 'scenario')} of lab ${lab.id}, with seed 1. No points depend on them.`,
    ...plainText([{ kind: 'table', rows: [['', 'your Raft', 'the reference'], ...rows] }]),
    ...describeLargest(runs, measures),
  ];
}

/** Names the run in which the Raft exceeds the reference most. If it nowhere does, that with its largest saving. */
function describeLargest(
  runs: readonly ComparedRun[],
  measures: readonly (keyof RunCosts)[],
): readonly string[] {
  const byFactor = runs
    .flatMap(({ scenario, own, reference }) =>
      measures.map((measure) => {
        const factor = Math.max(own[measure], 1) / Math.max(reference[measure], 1);
        const amounts = `${withCommas(own[measure])} ${MEASURES[measure]}, where the reference needs ${withCommas(reference[measure])}`;
        return { scenario, amounts, factor };
      }),
    )
    .sort((one, other) => other.factor - one.factor);
  const [dearest, cheapest] = [byFactor[0], byFactor.at(-1)];
  if (dearest === undefined || cheapest === undefined) return [];
  const isDearer = dearest.factor >= FACTOR_MIN;
  if (!isDearer && cheapest.factor > 1 / FACTOR_MIN)
    return ['Your Raft is close to the reference in each of them.'];
  const { scenario, amounts } = isDearer ? dearest : cheapest;
  return [
    `Your largest ${isDearer ? 'excess' : 'saving'} is in ${scenario}: ${amounts}. To read about it: npx raft-lab hint ${scenario}`,
  ];
}
