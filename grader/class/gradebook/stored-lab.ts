/** Begins the account of a lab from its stored results: applies the course and the cap, and explains each loss. */

import { counted } from '../../base/text/words.ts';
import type { AppliedCourse } from '../../grade/course/applied-course.ts';
import type { Audience } from '../../grade/formats/audience.ts';
import { redactFor } from '../../grade/formats/redact.ts';
import { labOf } from '../../grade/formats/results.ts';
import { unplayable } from '../../grade/formats/test-result.ts';
import {
  beforeCap,
  capped,
  chargedIn,
  harmlessRulesOf,
  type LabGrade,
  lostByKind,
} from '../../run/points.ts';
import { type Loss, lossesOf } from '../../run/report/losses.ts';
import type { StoredSubmission } from '../directory.ts';
import type { AccountStep, LabAccount } from './account.ts';
import { fileOf, isMissing, type StudentWork } from './students.ts';

export interface Scoring {
  readonly course: AppliedCourse | null;
  /** The cap from the command line, in percent. */
  readonly safetyCap: number | null;
  /** The accounts hold no scenario that this audience may not see. */
  readonly audience: Audience;
}

export type StoredLab = Pick<LabAccount, 'possible' | 'steps' | 'grade'> & {
  readonly points: number;
};

/** Returns `null` if the work has no results for the lab. */
export function storedLab(work: StudentWork, id: string, scoring: Scoring): StoredLab | null {
  const { submission } = work;
  const stored = 'results' in submission ? labOf(submission.results, id) : undefined;
  if (!('results' in submission) || stored === undefined) return null;
  const { course, safetyCap, audience } = scoring;
  // The lab goes through three stages: `stored` by the grading, `scored` by the course file, and `final` after the cap
  // of the command line.
  const results = { ...submission.results, labs: [stored] };
  const [scored = stored] = course?.rescore(results, work.grading.path).labs ?? [];
  const final = safetyCap === null ? scored : capped(scored, safetyCap);
  const finalResults = { ...results, labs: [final] };
  // The texts of the steps must name no hidden scenario, because a student can get them before the due date.
  const forStudent = redactFor('student', finalResults);
  const [grade = null] = (audience === 'student' ? forStudent : redactFor(audience, finalResults))
    .labs;
  const lab = { possible: final.points, points: final.earned, grade };
  const source = fileOf(work, 'submission.json');
  if (isMissing(work))
    return { ...lab, steps: [{ kind: 'missing', text: 'Nothing was handed in.', source }] };

  const steps = uploadSteps(work, submission);
  if (scored.earned !== stored.earned || scored.points !== stored.points) {
    const text = `The weights or the cap of the course have changed since the grading, which gave ${stored.earned} of ${counted(stored.points, 'point')}.`;
    steps.push({ kind: 'course', text, source: `${course?.course.file}` });
  }
  if (final.earned !== scored.earned) {
    const text = `The cap for a broken safety rule is ${safetyCap} %.`;
    steps.push({ kind: 'cap', text, source: '--safety-cap' });
  }
  const file = fileOf(work, 'result.json');
  if (submission.unreadable !== null) {
    const text = `The grader could not read the Raft: ${submission.unreadable}.`;
    steps.push({ kind: 'unreadable', text, source });
  } else if (final.earned === 0 && failsToLoad(submission, stored)) {
    steps.push({ kind: 'broken', text: 'The code does not compile or load.', source: file });
  }
  const losses = forStudent.labs
    .flatMap(lossesOf)
    // An unreadable submission already has a step that explains its points.
    .filter(({ kind }) => kind !== 'scenarios' || submission.unreadable === null);
  return { ...lab, steps: [...steps, ...lossSteps(final, losses, file)] };
}

/** Only the first lab stores the error of code that does not load. The labs that build on it are "not judged". */
function failsToLoad({ results }: StoredSubmission, lab: LabGrade): boolean {
  return results.labs.some((first) => unplayable({ labs: [first, lab] }) !== null);
}

/** The steps that say which upload counts. They change no points. */
function uploadSteps(work: StudentWork, submission: StoredSubmission): AccountStep[] {
  const { id, people, attempt, attempts } = submission;
  const source = fileOf(work, 'submission.json');
  const steps: AccountStep[] = [];
  if (people.length > 1) {
    const text = `The points are those of the submission "${id}", by a group of ${people.length}.`;
    steps.push({ kind: 'group', text, source });
  }
  if (work.commit?.text !== undefined) {
    steps.push({ kind: 'attempt', text: work.commit.text, source });
  } else if (attempts !== undefined) {
    const text = `Attempt ${attempt} of ${attempts} counts, because no other keeps more points.`;
    steps.push({ kind: 'attempt', text, source });
  }
  return steps;
}

/** The steps that explain the lost points of a lab: failed scenarios, the deduction, and the cap. */
function lossSteps(lab: LabGrade, losses: readonly Loss[], file: string): AccountStep[] {
  const reasons = (kind: Loss['kind']): string[] =>
    losses.flatMap((loss) => (loss.kind === kind ? loss.text : []));
  const steps: AccountStep[] = [];
  for (const text of reasons('scenarios')) steps.push({ kind: 'scenarios', text, source: file });
  for (const text of reasons('deduction')) {
    const source = `${file}: ${harmlessRulesOf(chargedIn(lab.scenarios)).join(', ')}`;
    steps.push({ kind: 'deduction', text, source, points: beforeCap(lab) });
  }
  if (lostByKind(lab).cap > 0) {
    const [text = 'A run broke a safety rule.'] = reasons('cap');
    const source = `${file}, scenario ${lab.cap?.scenario}`;
    steps.push({ kind: 'cap', text, source, points: lab.earned });
  }
  return steps;
}
