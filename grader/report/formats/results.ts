/** Reads a results file. All formats are made from such files. */
import { Ajv2020, type ErrorObject, type ValidateFunction } from 'ajv/dist/2020.js';
import type { Grade, LabGrade } from '../../run/points.ts';
import schema from '../results.schema.json' with { type: 'json' };

/** The content of a results file, version 1. */
export type Results = Grade;

export function labOf({ labs }: Results, wanted: string): LabGrade | undefined {
  return labs.find(({ id }) => id === wanted);
}

/** Results that cannot be converted. The message is one sentence for the user. */
export class ResultsError extends Error {
  override readonly name = 'ResultsError';
}

/**
 * Reads the text of a file that `raft-lab grade --json` wrote, and checks it against results.schema.json.
 *
 * @throws {@link ResultsError}
 */
export function readResults(text: string): Results {
  let document: unknown;
  try {
    document = JSON.parse(text);
  } catch {
    throw new ResultsError('it is not JSON; name a file that `raft-lab grade --json` wrote');
  }
  const fits = validator();
  if (fits(document)) return document;
  throw new ResultsError(complaint(document, fits.errors?.[0]));
}

let compiled: ValidateFunction<Results> | null = null;

/** Compiles the schema once, because a class has hundreds of results. */
function validator(): ValidateFunction<Results> {
  compiled ??= new Ajv2020().compile<Results>(schema);
  return compiled;
}

function complaint(document: unknown, error: ErrorObject | undefined): string {
  if (typeof document === 'object' && document !== null && 'version' in document) {
    if (document.version !== 1) {
      return `its version is ${JSON.stringify(document.version)}; only version 1 can be read`;
    }
  }
  const field = error === undefined || error.instancePath === '' ? 'it' : error.instancePath;
  return `it is not a results file: ${field} ${error?.message ?? 'is invalid'}`;
}
