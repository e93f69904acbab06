/** Results in the format of a course platform. */
import { readFileSync } from 'node:fs';
import type { Audience } from '../../report/formats/audience.ts';
import { readEarlierSubmissions } from '../../report/formats/earlier.ts';
import { formatsOfMany, formatsOfOne } from '../../report/formats/index.ts';
import type { Person } from '../../report/formats/person.ts';
import { type Results, ResultsError } from '../../report/formats/results.ts';
import type { FormatContext } from '../../report/formats/test-result.ts';
import { refuseOn, UsageError } from '../command-line.ts';

/** The format and its audience. */
export interface Conversion {
  /** The name of the format. */
  readonly to: string;
  readonly audience: Audience;
  /** The submission's folder in the replay commands. */
  readonly folder?: string;
  /** See `FormatContext`. */
  readonly people?: ReadonlyMap<string, readonly Person[]>;
  /** Remarks on submissions, by their names. */
  readonly notes?: ReadonlyMap<string, string>;
}

/**
 * Returns the results as a document for a platform.
 *
 * @param all - The results without anything that the audience may not see.
 */
export function convert(all: readonly Results[], conversion: Conversion): string {
  const { to, folder = 'skeleton', ...others } = conversion;
  const { env: environment } = process;
  const earlier = readEarlierSubmissions(textOrNothing(environment['SUBMISSION_METADATA']));
  const now = new Date().toISOString();
  try {
    return documentOf(to, all, { folder, now, environment, earlier, ...others });
  } catch (error) {
    return refuseOn(ResultsError, to)(error);
  }
}

function documentOf(to: string, all: readonly Results[], context: FormatContext): string {
  const many = formatsOfMany.get(to);
  if (many !== undefined) return many(all, context);
  if (all.length > 1) {
    const formats = [...formatsOfMany.keys()].join(' and ');
    throw new UsageError(`${to} takes the results of one submission. For a class: ${formats}.`);
  }
  return all.map((results) => formatsOfOne.get(to)?.(results, context)).join('');
}

/** Reads the file about earlier submissions. On Gradescope, the environment variable has its path. */
function textOrNothing(path: string | undefined): string {
  try {
    return path === undefined ? '' : readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
