/** Plays private scenarios on correct Rafts. A scenario is unfair if a correct Raft loses points in it. */

import { plainly } from '../../base/text/visible.ts';
import { compiledOnce } from '../../formal/conformance/spec-query.ts';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { blameScenario, placeOfText } from '../../grade/private/places.ts';
import type { CorrectRaft } from '../../practice/own-scenarios/test-subjects.ts';
import { hasFeature, type Lab } from '../../run/lab.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import { playScenario } from '../../worker/local/in-process.ts';
import { loadBundle } from '../../worker/local/load-submission.ts';
import { counted, paint } from '../common/terminal.ts';

/** The number of failing Rafts that are described for one scenario. */
const DESCRIBED = 3;

/** The runs of one private scenario on all Rafts that are correct for its lab. */
export interface Fairness {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly seeds: number;
  /** The ids of the Rafts on which the scenario ran. */
  readonly played: string[];
  readonly failed: { readonly raft: string; readonly run: RunVerdict }[];
}

interface FairnessOptions {
  /** The minimum number of seeds. A scenario that has more plays them all. */
  readonly seeds: number;
  onProgress(text: string): void;
}

/**
 * Plays each private scenario on each Raft that is correct for its lab.
 *
 * @throws PrivateScenarioError if a scenario throws.
 */
export async function playOnCorrectRafts(
  labs: readonly Lab[],
  rafts: readonly CorrectRaft[],
  { seeds, onProgress }: FairnessOptions,
): Promise<readonly Fairness[]> {
  const all = labs.flatMap((lab) =>
    lab.scenarios
      .filter(({ isPrivate }) => isPrivate)
      .map((scenario): Fairness => {
        return { lab, scenario, seeds: Math.max(seeds, scenario.seeds), played: [], failed: [] };
      }),
  );
  const source = await readableSpec();
  for (const [at, raft] of rafts.entries()) {
    const { id, code } = raft;
    const loaded = loadBundle(id, await code(), compiledOnce(source));
    for (const fairness of all.filter(({ lab }) => isCorrectFor(raft, lab))) {
      const { lab, scenario } = fairness;
      onProgress(`Raft ${at + 1} of ${rafts.length}: ${scenario.id} on ${id}`);
      try {
        const { violation, failure } = playScenario(lab, scenario, loaded, fairness.seeds);
        const run = violation ?? failure;
        fairness.played.push(id);
        if (run !== null) fairness.failed.push({ raft: id, run });
      } catch (error) {
        // This throws. It reports an error in the scenario's own code as the instructor's mistake.
        blameScenario(scenario, `on ${id}`)(error);
      }
    }
  }
  return all;
}

function isCorrectFor({ lacks, isExtended, hasSlowDisk = false }: CorrectRaft, lab: Lab): boolean {
  // A Raft that lacks a feature, such as snapshots, is correct only for the labs without it.
  if (lacks !== undefined && hasFeature(lab, lacks)) return false;
  // An instructor's own Raft has no `isExtended`, and plays all labs.
  if (isExtended === undefined) return true;
  // Each of the kit's Rafts is made for one group of labs: 2F and 2G (the feature `steady`), 2H (`disks`), or the rest.
  return isExtended === hasFeature(lab, 'steady') && hasSlowDisk === hasFeature(lab, 'disks');
}

/** Describes the result of one private scenario: `ok`, `UNFAIR`, or `open` if no Raft could run it. */
export function fairnessLines({ scenario, seeds, played, failed }: Fairness): readonly string[] {
  const { id, name, privateScript } = scenario;
  const rafts = counted(played.length, 'Raft');
  if (played.length === 0)
    return [
      `${paint('yellow', 'open  ')} ${id} ${name}: none of these Rafts runs its lab. Name one with --raft.`,
    ];
  if (failed.length === 0) {
    return [
      `${paint('green', 'ok    ')} ${id} ${name}: passed by ${rafts}, with ${counted(seeds, 'seed')} each`,
    ];
  }
  const place = privateScript === undefined ? '' : ` (${placeOfText(privateScript, id)})`;
  const others = failed.slice(DESCRIBED).map(({ raft }) => raft);
  return [
    `${paint('red', 'UNFAIR')} ${id} ${name}${place}: failed by ${failed.length} of ${rafts}`,
    ...failed.slice(0, DESCRIBED).map(({ raft, run: { seed, verdict, rule, text } }) => {
      const reason = [verdict, ...(rule === null ? [] : [rule.id]), text].join(': ');
      return plainly(`  ${raft}, seed ${seed}: ${reason}`);
    }),
    ...(others.length === 0 ? [] : [`  Also failed by: ${others.join(', ')}`]),
  ];
}
