/** A term of four assignments on the model of Canvas, by the steps of the instructor guide. */
import { expect, it } from 'vitest';
import { ModelCanvas } from './canvas.test-helper.ts';
import { Instructor, withoutProcesses } from './instructor.test-helper.ts';
import {
  DAY_MS,
  dueOf,
  HOUR_MS,
  MODEL_LABS,
  MODEL_STUDENTS,
  type ModelLab,
} from './platform.test-helper.ts';

withoutProcesses();

const named = (login: string) =>
  MODEL_STUDENTS.find((one) => one.login === login) ?? expect.fail(`no student ${login}`);

it('takes 18 commands with 6 flags, and has one doubt', async () => {
  const canvas = Object.assign(new ModelCanvas(), { deducts: true });
  const instructor = new Instructor(canvas);
  canvas.students.push(...MODEL_STUDENTS.slice(0, -1));
  const waiting: string[] = [];

  /** In each assignment, Bob is a day late with one failure, and Dee hands in after the first download. */
  async function play(lab: ModelLab, mishap: { first?(): Promise<unknown>; between(): void }) {
    canvas.now = dueOf(lab) - HOUR_MS;
    const punctual = canvas.students.filter(({ login }) => !['bob', 'dee', 'lou'].includes(login));
    for (const student of punctual) canvas.submit(student, lab, student.login === 'eli' ? 4 : 0);
    canvas.now += 6 * HOUR_MS;
    canvas.submit(named('bob'), lab, 1);
    await instructor.grade(lab);
    await mishap.first?.();
    waiting.push(...(await instructor.book(lab)).waiting);
    canvas.now += DAY_MS;
    canvas.submit(named('dee'), lab, 0);
    mishap.between();
    canvas.now += 7 * DAY_MS;
    await instructor.grade(lab);
    const last = await instructor.book(lab);
    waiting.push(...last.waiting);
    const replaced = /--replace .*/.exec(last.text)?.[0].split(' ');
    const { code, text } = replaced ? await instructor.book(lab, ...replaced) : last;
    expect(code, text).toBe(0);
  }

  // Bob replaces his late upload with a better one. His lowered entry could have a tutor's deduction, so the kit asks.
  await play('2A', { between: () => canvas.submit(named('bob'), '2A', 0) });
  // The instructor repairs Eli's code. The second download has the original again.
  await play('2B', { first: () => instructor.repair(named('eli'), '2B'), between() {} });
  // Fay has copied, and a tutor enters 0.
  await play('2C', { between: () => canvas.enter(named('fay'), '2C', 0, true) });
  // Mia joins the class, and hands in within an extension.
  await play('2D', {
    between() {
      canvas.students.push(named('mia'));
      canvas.cell(named('mia'), '2D').due = dueOf('2D') + 2 * DAY_MS;
      canvas.submit(named('mia'), '2D', 0);
    },
  });

  const unusual = {
    bob: [16, 13, 13, 13],
    dee: [16, 16, 16, 16],
    eli: [0, 20, 0, 0],
    fay: [20, 20, 0, 20],
    lou: [0, 0, 0, 0],
    mia: [undefined, undefined, undefined, 20],
  };
  const scores = canvas.students.map((one) => [
    one.login,
    MODEL_LABS.map((lab) => canvas.score(one, lab)),
  ]);
  const full = MODEL_STUDENTS.map(({ login }) => [login, [20, 20, 20, 20]]);
  expect(Object.fromEntries(scores)).toEqual({ ...Object.fromEntries(full), ...unusual });
  const flags = new Set(instructor.commands.flat().filter((word) => word.startsWith('--')));
  expect({ commands: instructor.commands.length, flags: [...flags], waiting }).toEqual({
    commands: 18,
    flags: ['--roster', '--lab', '--downloaded', '--export', '--out', '--replace'],
    waiting: ['bob'],
  });
});
