import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { ResultsDirectory } from './directory.ts';
import type { Person } from './formats/person.ts';
import { findCohort } from './intake/cohort.ts';
import { fileOf } from './intake/exports.test-helper.ts';
import { type Files, onDisk } from './intake/shapes.test-helper.ts';
import type { ClassSubmission } from './intake/submissions.ts';
import { graded, rowsOf } from './regrade.test-helper.ts';
import { classListOf } from './regrade.ts';

function earlierOne(id: string, ...people: readonly Person[]): ClassSubmission {
  return { id, people, attempts: [], isEarlier: true };
}

/** Returns the logins behind each submission of a regrade. */
async function found(
  files: Files,
  earlier: readonly ClassSubmission[],
  list: readonly Person[] | null = null,
) {
  const { submissions } = await findCohort(
    { folder: onDisk(files), list, attempt: 'last' },
    { submissions: earlier },
  );
  return Object.fromEntries(
    submissions.map(({ id, people }) => [id, people.map(({ login }) => login).join()]),
  );
}

describeSlow('class regrade', () => {
  it('a new submission for a group replaces the old one, but not that of a partner', async () => {
    const groups = { ada: 'A', bo: 'A', cy: 'C', di: 'C' };
    const list = Object.entries(groups).map(([login, group]) => ({ login, group }));
    const from = await graded(['ada', 'cy', 'di'], { list });
    const after = await graded(['ada-2', 'cy'], { list, earlier: { from, only: 'failed' } });
    expect(await rowsOf(after)).toEqual({ 'ada-2': 'ada,bo', cy: 'cy', di: 'di' });
  });

  it('a class list that is new in a regrade also applies to earlier submissions', async () => {
    const moodle = (name: string): string => `${name}_assignsubmission_file_`;
    const from = await graded([moodle('Ann Ames_101'), moodle('Test Student_9')], {});
    // The worksheet of another assignment.
    const list = [
      { name: 'Ann Ames', login: 'ann', moodle: '901' },
      { name: 'Bo Li', login: 'bo', moodle: '902' },
      { name: 'Cy Dunn', login: 'cy', moodle: '903' },
    ];
    const second = await graded([moodle('Bo Li_102')], { list, earlier: { from, only: 'latest' } });
    const earlier = { from: second, only: 'latest' } as const;
    const third = await graded([moodle('Cy Dunn_103')], {
      list: await classListOf(second),
      earlier,
    });
    const rows = { 'Ann Ames_101': 'ann', 'Bo Li_102': 'bo', 'Cy Dunn_103': 'cy' };
    expect(await rowsOf(third)).toEqual({ ...rows, 'Test Student_9': '' });
    const whole = await graded([moodle('Bo Li_102')], {
      earlier: { ...earlier, isWholeClass: true },
    });
    expect(await whole.ids()).toEqual(['Bo Li_102']);
  });

  it('a new submission does not replace that of a student with the same name', async () => {
    const earlier = ['Wei_1-8', 'Wei_2-8'].map((id) => earlierOne(id, { name: 'Wei' }));
    const files = fileOf('1-8 - Wei - raft.ts', '}');
    expect(Object.keys(await found(files, earlier))).toEqual(['Wei_1-8', 'Wei_2-8']);
  });

  it('a partner in a tutorial keeps a shared submission', async () => {
    const list = ['ada', 'bo', 'c', 'd', 'e', 'f'].map((login) => ({ login, group: 'Tutorial' }));
    const after = await found(fileOf('ada.ts', '}'), [earlierOne('ada+bo')], list);
    expect(after).toMatchObject({ ada: 'ada', 'ada+bo': 'bo' });
  });

  it('new repositories have the prefix of the earlier ones', async () => {
    const earlier = ['lee', 'kim'].map((login) => earlierOne(`lab-${login}`, { login }));
    const files = { ...fileOf('lab-ann-lee/.git/HEAD', ''), ...fileOf('lab-ann-wu/.git/HEAD', '') };
    expect(Object.values(await found(files, earlier))).toEqual(['ann-lee', 'ann-wu', 'kim', 'lee']);
  });

  it('a corrected class list undoes earlier matches', async () => {
    const listOf = (group: string) => [
      { login: 'ada', group: 'A' },
      { login: 'bo', group },
      { login: 'cy', group: 'C' },
    ];
    const from = await graded(['ada', 'cy'], { list: listOf('A') });
    const after = await graded(['cy'], { list: listOf('C'), earlier: { from, only: 'latest' } });
    expect(await rowsOf(after)).toEqual({ ada: 'ada', cy: 'cy,bo' });
    rmSync(join(from.path, 'grades.csv'));
    await expect(graded(['cy'], { earlier: { from, only: 'latest' } })).rejects.toThrow('--resume');
  });

  it('a resumed grading forgets that a student had handed in nothing', async () => {
    const list = [{ login: 'ada' }, { login: 'cy' }];
    const { path: out } = await graded(['ada'], { list });
    await graded(['ada', 'cy-final'], { list, out, resume: true });
    expect(await rowsOf(await ResultsDirectory.open(out))).toEqual({
      ada: 'ada',
      'cy-final': 'cy',
    });
  });

  it("a single late file from Canvas cannot replace another student's submission", async () => {
    const person = { name: 'ada', login: 'ada', canvas: '1' };
    const folder = onDisk(fileOf('mal_LATE_2_3_x_ada_attempt_2026-11-01-00-00-00_raft.ts', '}'));
    const earlier = [
      earlierOne('ada_1', person),
      earlierOne('test_9', { name: 'test', canvas: '9' }),
    ];
    const { submissions } = await findCohort(
      { folder, list: null, attempt: 'last' },
      { submissions: earlier },
    );
    expect(submissions.map(({ id }) => id)).toEqual(['ada_1', 'mal_2', 'test_9']);
  });

  it('a reused grade is no longer late if the new export says so', async () => {
    const from = await graded(['ada_LATE_1_2_raft'], {});
    const after = await graded(['ada_1_2_raft'], { earlier: { from, only: 'latest' } });
    expect((await from.read('ada_1')).isLate).toBe(true);
    expect((await after.read('ada_1')).isLate).toBe(false);
  });
});
