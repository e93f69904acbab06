/**
 * Adds private scenarios to the labs. The command, each worker and each reader do this with the same scripts.
 *
 * A script is an instructor's file of scenarios, as `compile.ts` has bundled it. It is trusted, so it runs outside the
 * sandbox of a submission.
 */

import { createHash } from 'node:crypto';
import { Script } from 'node:vm';
import { isRecord } from '../../base/objects.ts';
import { type Lab, playedIn, privateScriptsOf } from '../../run/lab.ts';
import { PrivateScenarioError, type PrivateScript } from '../../run/private-script.ts';
import type { Scenario } from '../../run/scenario.ts';
import { RunEnded } from '../../run/verdict.ts';
import type { Guarded } from '../../sandbox/compile/instrument.ts';
import { PRIVATE_SCRIPT_NAME, placeOfText, thrownIn } from './places.ts';
import { isWholeRule, mistakeIn } from './shape.ts';

/** The exports of `raft-lab-kit/scenario`. */
export type ScenarioLibrary = Readonly<Record<string, unknown>>;

/** The function with which a script gets an export of the library. */
export const LIBRARY_NAME = '$library';

/**
 * Returns the labs with the scenarios of the scripts after their own.
 *
 * @throws {@link PrivateScenarioError} if a script throws, has a scenario of the wrong shape, or repeats an id.
 */
export function withScripts(
  labs: readonly Lab[],
  scripts: readonly PrivateScript[],
  library: ScenarioLibrary,
): readonly Lab[] {
  return labs.map((lab) => {
    const scenarios = [...lab.scenarios];
    for (const script of scripts.filter((one) => one.lab === lab.id)) {
      for (const scenario of playedIn(lab, loadScenarios(script, library))) {
        refuseDuplicateId(scenario, script, scenarios);
        scenarios.push(scenario);
      }
    }
    return { ...lab, scenarios };
  });
}

/** The hash of the private scenarios; `null` without any. Comments, layout and the place of a file do not count. */
export function privateHash(labs: readonly Lab[]): string | null {
  const codes = privateScriptsOf(labs).map(({ code }) => code);
  if (codes.length === 0) return null;
  return createHash('sha256').update(JSON.stringify(codes.sort())).digest('hex');
}

function refuseDuplicateId(
  { id }: Scenario,
  script: PrivateScript,
  earlier: readonly Scenario[],
): void {
  const duplicate = earlier.find((one) => one.id === id);
  if (duplicate === undefined) return;
  throw new PrivateScenarioError(
    `${placeOfText(script, id)}: the id ${id} is already that of ${duplicate.name} in ${duplicate.privateScript?.file ?? 'the kit'}. Choose another one.`,
  );
}

/** Runs a script, and returns its scenarios after checking their fields. */
function loadScenarios(script: PrivateScript, library: ScenarioLibrary): readonly Scenario[] {
  // The code of a script is a function that runs the file. A wrapper gives it the library. The wrapper takes one line,
  // which `lineOffset` hides from stack traces.
  const wrapper = new Script(`(${LIBRARY_NAME})=>\n${script.code}`, {
    filename: PRIVATE_SCRIPT_NAME,
    lineOffset: -1,
  }).runInThisContext();
  const runScript: () => Guarded = wrapper((name: string) => library[name]);
  const found = exportedScenarios(runOrExplain(script, runScript));
  if (found.length === 0) {
    throw new PrivateScenarioError(
      `${script.file}: the file has no scenarios. Add \`export const scenarios: Scenario[] = [ … ]\`.`,
    );
  }
  return found.map((scenario: unknown, at) => {
    const mistake = mistakeIn(scenario, script.lab);
    if (mistake === null)
      return { ...withFreshScript(runScript, at), isPrivate: true, privateScript: script };
    const place = placeOfText(script, isRecord(scenario) ? scenario['id'] : null);
    throw new PrivateScenarioError(`${place}: ${mistake}.`);
  });
}

function runOrExplain(script: PrivateScript, runScript: () => Guarded): Guarded {
  try {
    return runScript();
  } catch (error) {
    const { place, what } = thrownIn(script, error);
    throw new PrivateScenarioError(`${place ?? script.file}: the file ${what}.`);
  }
}

function exportedScenarios({ exports }: Guarded): readonly unknown[] {
  const scenarios = isRecord(exports) ? exports['scenarios'] : null;
  return Array.isArray(scenarios) ? scenarios : [];
}

/**
 * Returns the scenario at index `at` of a script, and makes the script run again before each try of a run. Otherwise a
 * variable of the file could make the same seed give another run, and the grader would call the submission
 * nondeterministic.
 */
function withFreshScript(runScript: () => Guarded, at: number): Scenario {
  let guarded = runScript();
  const current = (): Scenario => exportedScenarios(guarded)[at] as Scenario;
  return {
    ...current(),
    story: current().story.replace(/\s+/g, ' '),
    // Each event resets the script's loop counter, so that a long run does not count as an endless loop.
    onEvent: () => guarded.beginCall(),
    setup(random, seed) {
      guarded = runScript();
      return current().setup(random, seed);
    },
    play(world) {
      try {
        current().play(world);
      } catch (error) {
        // If the scenario reports a violation, its rule must have all fields that a report needs.
        const isWrong = error instanceof RunEnded && error.verdict === 'wrong';
        if (!isWrong || isWholeRule(error.blame.rule)) throw error;
        throw new TypeError(
          'a rule must have the texts `id`, `sentence` and `paper`; its `caps` is true or false',
        );
      }
    },
  };
}
