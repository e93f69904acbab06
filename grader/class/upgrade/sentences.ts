/** Upgrades results to version 4, which has fields for some facts that earlier versions had only in their sentences. */
import { isUnloaded } from '../../run/report/failure-text.ts';
import type { OldResults, OldRun, OldScenario } from './stored-results.ts';

export function withFactsOfSentences(results: OldResults): OldResults {
  const labs = results.labs.map((lab) => ({
    ...lab,
    scenarios: lab.scenarios.map(scenarioWithFields),
  }));
  return { ...results, labs };
}

/** The text of a scenario whose basic scenario has failed. The group captures the id of that one, such as `2A.1`. */
const BASIS_FAILED = /^not judged, because (\S+) .* failed$/;

/** The texts of a run that the grader did not start. */
const NOT_PLAYED = /^(not played, because|the submission has used up) /;

/** The texts of a run whose process has ended, or was killed. */
const PROCESS_ENDED = /^the (system ended|submission ended|submission wrote to) /;

/** The file of a TLA+ module, such as `Raft.tla`. */
const MODULE_FILE = /\w*\.tla\b/;

function scenarioWithFields(grade: OldScenario): OldScenario {
  const { failure, ownFailure, verdict } = grade;
  const [, basis] = BASIS_FAILED.exec(failure?.text ?? '') ?? [];
  return {
    ...grade,
    failure: failure && runWithFields(failure),
    ...(ownFailure && { ownFailure: runWithFields(ownFailure) }),
    ...(verdict === 'not judged' && basis !== undefined && { failedBasis: basis }),
  };
}

/** Recovers `unfinished` and `file` from the text of a verdict. Only a run without events can have them. */
function runWithFields(run: OldRun): OldRun {
  const { events, verdict, text } = run;
  if (events > 0) return run;
  if (text === 'not judged, because the grading was stopped before this scenario')
    return { ...run, unfinished: 'interrupted' };
  if (NOT_PLAYED.test(text)) return { ...run, unfinished: 'not played' };
  const isAtLimit = verdict === 'endless loop' || verdict === 'out of budget';
  if (isAtLimit || PROCESS_ENDED.test(text)) return { ...run, unfinished: 'killed' };
  const [file] = MODULE_FILE.exec(text) ?? [];
  return file !== undefined && isUnloaded(run) ? { ...run, file } : run;
}
