/**
 * Converts the results files of earlier releases to version 6. No points change.
 *
 * Version 1, from before release 0.4.0, names no Node.js. Versions 2 (0.4.0 and 0.5.0) and 3 (0.6.0) have some facts only
 * in their sentences. Up to version 4 (0.7.0), a lab has no `base`. Version 5 needs only the new number.
 */
import { isRecord } from '../../base/objects.ts';
import { releasedBases } from '../../grade/course/compat/released-labs.ts';
import type { LabGrade, ScenarioGrade } from '../../run/points.ts';
import { isUnloaded } from '../../run/report/failure-text.ts';
import type { RunVerdict } from '../../run/verdict.ts';
import type { Results } from './results.ts';

/** Makes an older document fit today's schema. The labs of release 0.1.0 have a `forfeit` and no `cap`. */
export function asCurrentVersion(document: unknown): unknown {
  if (!isRecord(document)) return document;
  if ([2, 3, 4, 5].some((old) => old === document['version'])) return { ...document, version: 6 };
  if (document['version'] !== 1) return document;
  const withCap = (lab: unknown): unknown =>
    isRecord(lab) && 'forfeit' in lab ? { cap: null, ...lab } : lab;
  const { labs } = document;
  return {
    ...document,
    version: 6,
    node: null,
    labs: Array.isArray(labs) ? labs.map(withCap) : labs,
  };
}

/**
 * Adds the optional fields that the version of a file lacked.
 *
 * @param document - The result of {@link asCurrentVersion}, after its validation.
 * @param stored - The content of the file.
 */
export function withLaterFields(document: Results, stored: unknown): Results {
  const version = isRecord(stored) ? Number(stored['version']) : 6;
  const results = version < 4 ? withFields(document) : document;
  // The `base` of a lab is looked up by the release that graded it, so that release must be known. Two releases wrote
  // version 2. Results without a Node.js were graded before 0.4.0, and only got a later version when they were
  // rescored.
  return (version === 3 || version === 4) && results.node !== null
    ? withBases(results, version)
    : results;
}

/** Adds each lab's `base`, which version 5 introduced. It is taken from the release that wrote this version. */
function withBases(results: Results, version: number): Results {
  const labs = results.labs.map((lab): LabGrade => {
    const [base] = releasedBases(lab, version);
    return base === undefined ? lab : { ...lab, base };
  });
  return { ...results, labs };
}

/** Adds the fields of version 4. Earlier versions have these facts only in their sentences. */
function withFields(results: Results): Results {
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

function scenarioWithFields(grade: ScenarioGrade): ScenarioGrade {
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
function runWithFields(run: RunVerdict): RunVerdict {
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
