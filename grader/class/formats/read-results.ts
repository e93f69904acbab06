/** Reads a results file. */

import { Ajv2020, type ErrorObject, type ValidateFunction } from 'ajv/dist/2020.js';
import schema from '../../run/report/results.schema.json' with { type: 'json' };
import { type FileContent, JsonError, readJson } from '../../trace/saved-json.ts';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import { asCurrentVersion, withLaterFields } from './compat.ts';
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
  const document = asCurrentVersion(stored);
  const fitsSchema = validator();
  if (!fitsSchema(document)) throw new ResultsError(complaint(document, fitsSchema.errors?.[0]));
  return withLaterFields(document, stored);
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
