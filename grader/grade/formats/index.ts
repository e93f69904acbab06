/** The formats by name. */
import { autolab } from './autolab.ts';
import { check50 } from './check50.ts';
import { classroom50 } from './classroom50.ts';
import { ctrf } from './ctrf.ts';
import { exercism } from './exercism.ts';
import { githubClassroom } from './github-classroom.ts';
import { gradescope } from './gradescope.ts';
import { junit } from './junit.ts';
import { prairielearn } from './prairielearn.ts';
import type { Results } from './results.ts';
import { sarif } from './sarif.ts';
import { stepSummary } from './step-summary.ts';
import { tap } from './tap.ts';
import type { FormatContext } from './test-result.ts';

type SubmissionFormat = (results: Results, context: FormatContext) => string;

/** The formats for one submission, by their names on the command line. */
export const formatsOfOne: ReadonlyMap<string, SubmissionFormat> = new Map(
  Object.entries({
    gradescope,
    classroom50,
    'github-classroom': githubClassroom,
    prairielearn,
    autolab,
    check50,
    exercism,
    junit,
    tap,
    ctrf,
    sarif,
    'step-summary': stepSummary,
  }),
);
