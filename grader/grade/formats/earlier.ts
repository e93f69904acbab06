/** Reads a student's earlier submissions from Gradescope's `submission_metadata.json`. */
import { Ajv2020 } from 'ajv/dist/2020.js';
import { OWN_SCHEMA } from '../../trace/schemas.ts';
import type { EarlierSubmission } from './test-result.ts';

interface Metadata {
  readonly previous_submissions: readonly {
    readonly submission_time: string;
    /** A number or a numeric string. */
    readonly score?: unknown;
    /** True if the autograder failed. Its score of 0 is then no grade. */
    readonly autograder_error?: unknown;
  }[];
}

const validate = new Ajv2020(OWN_SCHEMA).compile<Metadata>({
  type: 'object',
  properties: {
    previous_submissions: {
      type: 'array',
      items: {
        type: 'object',
        properties: { submission_time: { type: 'string' } },
        required: ['submission_time'],
      },
    },
  },
  required: ['previous_submissions'],
});

/**
 * Returns the earlier submissions, the oldest first. An invalid file counts as empty, because the grade does not depend
 * on it.
 */
export function readEarlierSubmissions(text: string): readonly EarlierSubmission[] {
  let metadata: unknown;
  try {
    metadata = JSON.parse(text);
  } catch {
    return [];
  }
  if (!validate(metadata)) return [];
  return metadata.previous_submissions
    .filter((submission) => submission.autograder_error !== true)
    .map(({ submission_time: when, score }) => ({ when, score: Number.parseFloat(`${score}`) }))
    .filter(({ score }) => Number.isFinite(score))
    .sort((one, other) => one.when.localeCompare(other.when, 'en'));
}
