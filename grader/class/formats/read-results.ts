/** Reads a results file. */

import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js';
import { isRecord } from '../../base/objects.ts';
import { type FileContent, JsonError, readJson } from '../../base/saved-json.ts';
import { type Results, ResultsError } from '../../grade/formats/results.ts';
import schema from '../../run/report/results.schema.json' with { type: 'json' };
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import { type OldResults, oldResultsSchema, upgradeResults } from '../upgrade/results.ts';

/**
 * Reads a file that `raft-lab grade --json` of any release wrote, and checks it against results.schema.json.
 *
 * @param kit - The version of the kit in the manifest of the results' folder, if they lie in one.
 * @throws {@link ResultsError}
 */
export function readResults(content: FileContent, kit?: string): Results {
  let stored: unknown;
  try {
    stored = readJson(content);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const advice = 'name a file that `raft-lab grade --json` wrote';
    throw new ResultsError(`it is not JSON (${error.message}); ${advice}`);
  }
  const version = isRecord(stored) ? stored['version'] : undefined;
  if (version === undefined || version === VERSION) {
    fitsSchema ??= new Ajv2020(OWN_SCHEMA).compile<Results>(schema);
    return validated(stored, fitsSchema);
  }
  const isEarlier = Number.isInteger(version) && Number(version) >= 1 && Number(version) < VERSION;
  if (!isEarlier) {
    const known = `this kit reads versions 1 to ${VERSION}`;
    throw new ResultsError(`its version is ${JSON.stringify(version)}; ${known}`);
  }
  const fitsOldSchema =
    oldSchemas.get(version) ??
    new Ajv2020(OWN_SCHEMA).compile<OldResults>(oldResultsSchema(Number(version)));
  oldSchemas.set(version, fitsOldSchema);
  return upgradeResults(validated(stored, fitsOldSchema), kit);
}

const VERSION = schema.properties.version.const;

/** Each schema is compiled once, because a class has hundreds of results. */
let fitsSchema: ValidateFunction<Results> | undefined;
const oldSchemas = new Map<unknown, ValidateFunction<OldResults>>();

function validated<Document>(stored: unknown, fits: ValidateFunction<Document>): Document {
  if (fits(stored)) return stored;
  const [error] = fits.errors ?? [];
  const field = error?.instancePath || 'it';
  throw new ResultsError(`it is not a results file: ${field} ${error?.message ?? 'is invalid'}`);
}
