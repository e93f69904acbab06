/**
 * The file `reports.json` of a submission: everything that its feedback needs besides the grade.
 *
 * It has only what the grading found. It has no points, and does not say which failures a text shows, because a course
 * file can change both later.
 */
import * as v from 'valibot';
import { type FileContent, readJson } from '../../base/saved-json.ts';
import type { Audience } from '../../grade/formats/audience.ts';
import type { ReportedParts } from '../../grade/jobs.ts';
import { fieldsOf, type MessageSchema, recordOf } from '../../grade/message-schemas.ts';
import { REPORTED_PARTS } from '../../grade/report-schemas.ts';
import { type RunResult, VERDICTS } from '../../run/verdict.ts';

export const REPORTS_FILE = 'reports.json';
const REPORTS_VERSION = 1;

export interface StoredReports {
  /** Remarks for every audience. */
  readonly notes: readonly string[];
  /** See `GradingSettings`. */
  readonly courseFile?: string | undefined;
  /** The failed scenarios, by id. */
  readonly scenarios: Readonly<Record<string, StoredScenario>>;
  /** The failed runs that were replayed. */
  readonly runs: readonly StoredRun[];
  /** The reports of a release that stored only finished texts, see `upgrade/reports.ts`. The file never has them. */
  readonly finished?: readonly FinishedReport[];
}

interface StoredScenario {
  readonly story: string;
  /** True for an exercise in TLA+, which has no run to replay. */
  readonly isExercise: boolean;
}

/** A worker's description of a failed run. */
export interface StoredRun extends ReportedParts {
  readonly scenario: string;
  readonly seed: number;
  /** The end of the described run, which can be shorter than the graded one. */
  readonly result: Pick<RunResult, 'verdict' | 'text' | 'handler'>;
}

interface FinishedReport {
  readonly audience: Audience;
  readonly scenario: string;
  /** The report with its heading. */
  readonly text: string;
}

const SCHEMA: MessageSchema<StoredReports> = fieldsOf({
  notes: v.array(v.string()),
  courseFile: v.exactOptional(v.string()),
  scenarios: recordOf(v.string(), fieldsOf({ story: v.string(), isExercise: v.boolean() })),
  runs: v.array(
    fieldsOf({
      scenario: v.string(),
      seed: v.number(),
      result: fieldsOf({
        verdict: v.picklist(VERDICTS),
        text: v.string(),
        handler: v.nullable(v.string()),
      }),
      ...REPORTED_PARTS,
    }),
  ),
});

export function formatStoredReports(reports: StoredReports): string {
  return `${JSON.stringify({ version: REPORTS_VERSION, ...reports }, null, 2)}\n`;
}

/** @throws Error if the content is damaged, or has an unknown version. */
export function parseStoredReports(content: FileContent): StoredReports {
  const stored = readJson(content);
  const { version } = parse(fieldsOf({ version: v.number() }), stored);
  if (version !== REPORTS_VERSION)
    throw new Error(`its version is ${version}, and this kit reads version ${REPORTS_VERSION}`);
  return parse(SCHEMA, stored);
}

function parse<Output>(schema: MessageSchema<Output>, stored: unknown): Output {
  const parsed = v.safeParse(schema, stored, { abortEarly: true });
  if (parsed.success) return parsed.output;
  throw new Error(`${v.getDotPath(parsed.issues[0]) ?? 'its content'} is missing or invalid`);
}
