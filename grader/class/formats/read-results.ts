/** Reads a results file. */

import { Ajv2020, type ErrorObject, type ValidateFunction } from 'ajv/dist/2020.js';
import { releasedBases } from '../../grade/course/released-labs.ts';
import type { LabGrade, ScenarioGrade } from '../../run/points.ts';
import { isUnloaded } from '../../run/report/failure-text.ts';
import schema from '../../run/report/results.schema.json' with { type: 'json' };
import type { RunVerdict } from '../../run/verdict.ts';
import { isRecord } from '../../trace/json.ts';
import { type FileContent, JsonError, readJson } from '../../trace/saved-json.ts';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import { type Results, ResultsError } from './results.ts';

/**
 * Reads a file that `raft-lab grade --json` wrote, and checks it against results.schema.json.
 *
 * @throws {@link ResultsError}
 */
export function readResults(content: FileContent): Results {
  let stored: unknown;
  try {
    stored = readJson(content);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const advice = 'name a file that `raft-lab grade --json` wrote';
    throw new ResultsError(`it is not JSON (${error.message}); ${advice}`);
  }
  const [document, fits] = [migrated(stored), validator()];
  if (!fits(document)) throw new ResultsError(complaint(document, fits.errors?.[0]));
  const version = isRecord(stored) ? Number(stored['version']) : 6;
  const results = version < 4 ? withFields(document) : document;
  // Version 2 does not tell the release. Results without a Node.js were played before 0.4.0, and only rescored later.
  return (version === 3 || version === 4) && results.node !== null
    ? withBases(results, version)
    : results;
}

/** Turns older versions into version 6, and changes no points. The labs of kit 0.1.0 have a `forfeit` and no `cap`. */
function migrated(document: unknown): unknown {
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

/** Adds the field of version 5, from the release that wrote this version. */
function withBases(results: Results, version: number): Results {
  const labs = results.labs.map((lab): LabGrade => {
    const [base] = releasedBases(lab, version);
    return base === undefined ? lab : { ...lab, base };
  });
  return { ...results, labs };
}

/** Adds the fields of version 4. Earlier versions have these facts only in their sentences. */
function withFields(results: Results): Results {
  const scenario = (grade: ScenarioGrade): ScenarioGrade => {
    const { failure, ownFailure, verdict } = grade;
    const [, basis] = /^not judged, because (\S+) .* failed$/.exec(failure?.text ?? '') ?? [];
    return {
      ...grade,
      failure: failure && runWithFields(failure),
      ...(ownFailure && { ownFailure: runWithFields(ownFailure) }),
      ...(verdict === 'not judged' && basis !== undefined && { failedBasis: basis }),
    };
  };
  const labs = results.labs.map((lab) => ({ ...lab, scenarios: lab.scenarios.map(scenario) }));
  return { ...results, labs };
}

function runWithFields(run: RunVerdict): RunVerdict {
  const { events, verdict, text } = run;
  if (events > 0) return run;
  if (text === 'not judged, because the grading was stopped before this scenario')
    return { ...run, unfinished: 'interrupted' };
  if (/^(not played, because|the submission has used up) /.test(text))
    return { ...run, unfinished: 'not played' };
  const isAtLimit = verdict === 'endless loop' || verdict === 'out of budget';
  if (isAtLimit || /^the (system ended|submission ended|submission wrote to) /.test(text))
    return { ...run, unfinished: 'killed' };
  const [file] = /\w*\.tla\b/.exec(text) ?? [];
  return file !== undefined && isUnloaded(run) ? { ...run, file } : run;
}

let compiled: ValidateFunction<Results> | null = null;

/** Compiles the schema once, because a class has hundreds of results. */
function validator(): ValidateFunction<Results> {
  compiled ??= new Ajv2020(OWN_SCHEMA).compile<Results>(schema);
  return compiled;
}

function complaint(document: unknown, error: ErrorObject | undefined): string {
  if (typeof document === 'object' && document !== null && 'version' in document) {
    if (document.version !== 6) {
      return `its version is ${JSON.stringify(document.version)}; this kit reads versions 1 to 6`;
    }
  }
  const field = error === undefined || error.instancePath === '' ? 'it' : error.instancePath;
  return `it is not a results file: ${field} ${error?.message ?? 'is invalid'}`;
}
