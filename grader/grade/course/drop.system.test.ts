import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { applyBasis } from '../../run/basis.ts';
import type { Lab } from '../../run/lab.ts';
import { type Grade, gradeAll, gradeLab, gradeScenario } from '../../run/points.ts';
import { type RunResult, resultWithoutRun } from '../../run/verdict.ts';
import { AppliedCourse } from './applied-course.ts';
import { parseCourse } from './read.ts';

type Failure = Pick<RunResult, 'verdict' | 'rule'>;

const STALL: Failure = { verdict: 'no progress', rule: null };
const UNSAFE: Failure = {
  verdict: 'wrong',
  rule: { id: 'a', sentence: '', paper: '', caps: true },
};

/** Grades work that passes all scenarios but one. */
function graded(labs: readonly Lab[], failing: string, failure: Failure): Grade {
  const played = labs.flatMap(({ scenarios }) =>
    scenarios.map((scenario) => {
      const passed = resultWithoutRun({ scenario: scenario.id, seed: 1 }, 'passed', '');
      return gradeScenario(scenario, [{ ...passed, ...(scenario.id === failing && failure) }]);
    }),
  );
  const grades = labs.map((lab) => gradeLab(lab, applyBasis(lab, played)));
  return gradeAll('ada', 1, grades, 'v20.0.0');
}

const dependencies = allLabs.flatMap((lab) =>
  [...new Set([...lab.basis, lab.needsCode ?? []].flat())].map((id) => ({ lab, id })),
);

it.each(dependencies)(
  'a drop of $id gives one grade in $lab.id, before and after',
  ({ lab, id }) => {
    const owner = id.slice(0, id.indexOf('.'));
    const courseWith = (drop: readonly string[]): AppliedCourse => {
      const text = JSON.stringify({ version: 1, labs: { [lab.id]: {}, [owner]: { drop } } });
      return new AppliedCourse(parseCourse(text, 'course.yaml', allLabs), allLabs);
    };
    const [whole, dropping] = [courseWith([]), courseWith([id])];
    for (const failing of new Set([id, lab.basis.at(-1) ?? id])) {
      for (const failure of [STALL, UNSAFE]) {
        const stored = graded(whole.labs, failing, failure);
        expect(dropping.rescore(stored, '')).toEqual(graded(dropping.labs, failing, failure));
      }
    }
  },
);
