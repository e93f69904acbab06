/**
 * The late penalty of a platform. Canvas and Moodle lower each grade that is entered for a late upload, and their exports
 * have the lower grade. The kit never works out that penalty, because a tutor's deduction would look the same.
 */
import type { Doubt } from '../doubt.ts';

export interface PenaltyRule {
  /** `nobody` for a course without a late policy. Its platform can still deduct. */
  readonly by: 'platform' | 'kit' | 'nobody';
  readonly platform: string;
  readonly isWorksheet: boolean;
  /** True if the file shows that the platform deducts nothing. */
  readonly isOff: boolean;
}

export const LOWERED_ENTRY =
  "The grade of a late upload has changed. Its entry has the platform's penalty, and may have a tutor's deduction too.";

export const MISSING_PENALTY: Doubt = {
  cause: 'The upload is late, but the platform has deducted nothing.',
  remedy:
    'Switch on the late policy of the platform, and export again. If the student has an extension by now, grade a new download. To waive the penalty, add the student to "keep" in the course file.',
};

export const DOUBLE_PENALTY: Doubt = {
  cause:
    'The entry is lower than the imported grade, so the platform may deduct for late days too.',
  remedy:
    'To avoid a double penalty, first write "late: platform" in the course file, or switch off the late policy of the platform.',
  isAboutEntry: true,
};

export const BYPASSED_PENALTY: Doubt = {
  cause: 'The upload is late, and Moodle deducts nothing from an import into its gradebook.',
  remedy: "Return these grades with the assignment's grading worksheet: --worksheet <csv>",
};

export const SKIPPED_GRADE: Doubt = {
  cause:
    'The new grade equals an entry that a late penalty may have lowered. Canvas skips such a grade in an import.',
  remedy: 'For the new grade, first delete the entry on Canvas, and export again.',
  isAboutEntry: true,
};
