import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { courseWarnings } from './warnings.ts';

const LATE = 'late: { percentPerDay: 10 }';
const DATES = `labs:
  2A: { due: 2026-11-30 23:59 Europe/Berlin }
  2B: { due: 2026-11-30T22:59:00Z }
  2C: { due: 2026-12-14 23:59 Europe/Berlin }
`;

const courseOf = (text: string) => parseCourse(`version: 1\n${text}`, 'course.yaml', allLabs);
const warningsOf = (text: string) => courseWarnings(courseOf(text));

it('warns of a late policy for a lab without a due date', () => {
  expect(warningsOf(`${DATES}  2D:\n${LATE}`)).toEqual([
    expect.stringMatching(/^Warning: course.yaml:\d+: lab 2D has no due date/),
  ]);
});

it('warns of lab 2H in a course with Go', () => {
  expect(warningsOf('labs: [2H]')).toEqual([]);
  expect(warningsOf('language: go\nlabs: [2H]').join()).toContain('lab 2H needs TypeScript');
});
