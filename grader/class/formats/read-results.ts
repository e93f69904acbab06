/** Reads a results file. */
import { Ajv2020, type ErrorObject, type ValidateFunction } from 'ajv/dist/2020.js';
import schema from '../../run/report/results.schema.json' with { type: 'json' };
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
  let document: unknown;
  try {
    document = migrated(readJson(content));
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const advice = 'name a file that `raft-lab grade --json` wrote';
    throw new ResultsError(`it is not JSON (${error.message}); ${advice}`);
  }
  const fits = validator();
  if (fits(document)) return document;
  throw new ResultsError(complaint(document, fits.errors?.[0]));
}

/** Turns older versions into version 3, and changes no points. The labs of kit 0.1.0 have a `forfeit` and no `cap`. */
function migrated(document: unknown): unknown {
  if (!isRecord(document)) return document;
  if (document['version'] === 2) return { ...document, version: 3 };
  if (document['version'] !== 1) return document;
  const withCap = (lab: unknown): unknown =>
    isRecord(lab) && 'forfeit' in lab ? { cap: null, ...lab } : lab;
  const { labs } = document;
  return {
    ...document,
    version: 3,
    node: null,
    labs: Array.isArray(labs) ? labs.map(withCap) : labs,
  };
}

let compiled: ValidateFunction<Results> | null = null;

/** Compiles the schema once, because a class has hundreds of results. */
function validator(): ValidateFunction<Results> {
  compiled ??= new Ajv2020(OWN_SCHEMA).compile<Results>(schema);
  return compiled;
}

function complaint(document: unknown, error: ErrorObject | undefined): string {
  if (typeof document === 'object' && document !== null && 'version' in document) {
    if (document.version !== 3) {
      return `its version is ${JSON.stringify(document.version)}; this kit reads versions 1 to 3`;
    }
  }
  const field = error === undefined || error.instancePath === '' ? 'it' : error.instancePath;
  return `it is not a results file: ${field} ${error?.message ?? 'is invalid'}`;
}
