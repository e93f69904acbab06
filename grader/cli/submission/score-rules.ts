/** Makes an autograder on Gradescope write the final grade, by the rules that `kit gradescope` has put beside it. */
import { existsSync, readFileSync } from 'node:fs';
import { sum } from '../../base/sum.ts';
import { FinalScorer } from '../../class/autograder/final-score.ts';
import { SCORE_RULES_FILE, type ScoreRules } from '../../class/autograder/score-rules.ts';
import { readSubmissionMetadata } from '../../class/autograder/submission-metadata.ts';
import type { Lab } from '../../run/lab.ts';
import { submissionMetadata } from '../common/formats.ts';
import { inKit } from '../places.ts';
import type { GradeOptions } from './grade-submission.ts';

/** @throws ClassError if the submission must get no score. */
export function applyScoreRules({ to, results }: GradeOptions, labs: readonly Lab[]): void {
  const file = inKit(SCORE_RULES_FILE);
  // The public autograder has no rules, and its points are only feedback.
  if (to !== 'gradescope' || !results || !existsSync(file)) return;
  const rules: ScoreRules = JSON.parse(readFileSync(file, 'utf8'));
  const withAllPoints = labs.map((lab) => {
    const points = pointsOf(lab);
    return { id: lab.id, points, earned: points };
  });
  const scorer = new FinalScorer(
    rules,
    readSubmissionMetadata(submissionMetadata()),
    withAllPoints,
  );
  results.finalScore = (grade) => scorer.scoreOf(grade.labs);
}

/** Adds tenths, to avoid rounding errors. */
function pointsOf({ scenarios }: Lab): number {
  return sum(scenarios.map(({ points }) => Math.round(10 * points))) / 10;
}
