/** Upgrades the results file of any release to today's `Grade`. No points change. */
import type { Grade, LabGrade, ScenarioGrade } from '../../run/points.ts';
import { isKilled, isNotPlayed, type RunVerdict } from '../../run/verdict.ts';
import { type UpgradeChain, unchanged, upgrade } from './chain.ts';
import { withFactsOfRuns } from './run-facts.ts';
import { type GradeOrigin, recoverBase } from './scoring.ts';
import { withFactsOfSentences } from './sentences.ts';
import type { OldLab, OldResults, OldRun, OldScenario } from './stored-results.ts';

export { type OldResults, oldResultsSchema } from './stored-results.ts';

/** @param kit - The version of the kit in the manifest of the results' folder, if they lie in one. */
export function upgradeResults(stored: OldResults, kit: string | undefined): Grade {
  const origin = { format: stored.version, kit, isBeforeCourses: !stored.node };
  const chain: UpgradeChain<OldResults> = [
    (results) => ({ ...results, node: null }), // Version 2 names the version of Node.js.
    unchanged, // Version 3 adds `caps` to a rule.
    withFactsOfSentences, // Version 4 has fields for facts that were only in sentences.
    unchanged, // Version 5 adds `base`. It stays optional until version 7.
    unchanged, // Version 6 adds the deduction for harmless rules.
    (results) => ({ ...results, labs: results.labs.map((lab) => completeLab(lab, origin)) }),
    withFactsOfRuns, // Version 8 has fields for the remaining facts that were only in sentences.
    unchanged, // Version 9 adds `trusted`.
  ];
  return upgrade(stored, chain) as Grade;
}

/**
 * Version 7 has no field that only some releases wrote, and each lab has a `base` with its rules of scoring. This step
 * looks at a lab's fields and not at the file's version, because rescoring has copied old labs into later files.
 */
function completeLab(stored: OldLab, origin: GradeOrigin): LabGrade {
  const { forfeit, basePoints: _, cap = null, scenarios, ...lab } = stored;
  return {
    ...lab,
    // A forfeit is a cap at the points that remained.
    cap: forfeit ? { points: lab.earned, scenario: forfeit.scenario, excludesSafety: true } : cap,
    base: recoverBase(stored, origin),
    scenarios: scenarios.map(completeScenario),
  };
}

function completeScenario({ as070, ...scenario }: OldScenario): ScenarioGrade {
  const { failure, violation, ownFailure } = scenario;
  return {
    ...scenario,
    failure: failure && withoutNote(failure),
    violation: violation && withoutNote(violation),
    ...(ownFailure && { ownFailure: withoutNote(ownFailure) }),
    ...((isKilled(failure) || isNotPlayed(failure)) && { isCutShort: true }),
    ...(as070 && { note: { ...as070, text: describeConversions(scenario.id, as070) } }),
  };
}

/** Reports show only the note of the scenario, which is that of its worst run. */
function withoutNote({ as070: _, ...run }: OldRun): RunVerdict {
  return run;
}

function describeConversions(
  id: string,
  { text, isUnsafe }: NonNullable<OldScenario['as070']>,
): string {
  const outcome = isUnsafe ? 'the service is unsafe' : 'it fails';
  return `${id} ran with the conversions of version 0.7.0. With the current ones, ${outcome}: ${text}. A value in an \`any\` now keeps its type, and a nil map stays nil. Assert the type that you sent, and make a map before you write to it. See "What can travel" in the notes on your language.`;
}
