/** Single events of a term, each with its right grade on a model of the platform. laws.system.test.ts mixes them. */
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { ada, bob, canvas, dee, graded, saying } from './graded-term.test-helper.ts';
import { withoutProcesses } from './instructor.test-helper.ts';
import { ModelMoodle } from './moodle.test-helper.ts';
import { DAY_MS, dueOf, HOUR_MS } from './platform.test-helper.ts';

withoutProcesses();

const moodleExport = () => Object.assign(new ModelMoodle(), { usesWorksheet: false });
const OWN_POLICY = { percentPerDay: 10, daysMax: 5 };

describe('an entry', () => {
  it('by hand stays, and is a doubt only after the grade has changed too', async () => {
    const { instructor, platform, book } = await graded(canvas());
    await book();
    platform.enter(ada, '2A', 3, true);
    expect(await book()).toMatchObject({ code: 0, scores: [3, 16, undefined] });
    instructor.corrections.push('ada,2A,-10,style', 'bob,2A,-10,style');
    expect(await book()).toMatchObject({ code: 3, scores: [3, 14, undefined] });
    instructor.course['keep'] = { ada: '2A' };
    expect(await book()).toMatchObject({ code: 0, scores: [3, 14, undefined] });
    instructor.course['keep'] = {};
    expect(await book('--replace', 'ada')).toMatchObject({ code: 0, scores: [18, 14, undefined] });
  });

  it('that a tutor may have restored is a doubt, unless the export is the same', async () => {
    const { instructor, platform, book } = await graded(canvas());
    await book();
    instructor.corrections.push('ada,2A,-10,style');
    await instructor.write('2A');
    const again = await instructor.gradebook('--export', 'sheet.csv');
    expect(again).toMatchObject({ code: 0, file: saying('ada,A,18') });
    platform.import('2A', again.file);
    platform.enter(ada, '2A', 20, true);
    platform.enter(ada, '2B', 7, true);
    for (const _ of ['first', 'again'])
      expect(await book()).toMatchObject({
        code: 3,
        text: saying('20.00 there, 18 before'),
        scores: [20, 16, undefined],
      });
  });

  it('from a file that is imported only after a newer one was written is still its own', async () => {
    const { instructor, platform, book } = await graded(canvas());
    const { file } = await instructor.write('2A');
    instructor.corrections.push('ada,2A,-10,style');
    await instructor.write('2A');
    platform.import('2A', file);
    expect(await book()).toMatchObject({ code: 0, scores: [18, 16, undefined] });
  });

  it('is safe from an old export, and from results that do not continue its own', async () => {
    const { instructor, platform, book } = await graded(canvas());
    const old = instructor.save('old.csv', platform.sheet().text);
    platform.import('2A', (await instructor.gradebook('--export', old)).file);
    platform.enter(ada, '2A', 0, true);
    await book();
    expect(await instructor.gradebook('--export', old)).toMatchObject({
      code: 3,
      waiting: ['ada'],
    });

    renameSync(instructor.files.at('results-2A'), instructor.files.at('.old'));
    platform.submit(bob, '2A', 2);
    await instructor.grade('2A');
    expect(await book()).toMatchObject({
      code: 3,
      text: saying('from other results'),
      scores: [0, 16, undefined],
    });
  });

  it('is safe from an old export that no command has filled', async () => {
    const { instructor, platform, book } = await graded(canvas());
    const old = instructor.save('old.csv', platform.sheet().text);
    platform.now += HOUR_MS;
    platform.enter(ada, '2A', 0, true);
    await book();
    const { code, file } = await instructor.gradebook('--export', old);
    expect([code, file]).toEqual([3, expect.not.stringContaining('ada')]);
    expect(await book('--replace', 'ada')).toMatchObject({ code: 0, scores: [20, 16, undefined] });
  });

  it('by hand outlasts the --replace for a doubt in another column', async () => {
    const { instructor, platform, book } = await graded(canvas(true));
    await book();
    platform.enter(ada, '2A', 0, true);
    platform.now = dueOf('2B') - HOUR_MS;
    platform.submit(ada, '2B', 0);
    platform.enter(ada, '2B', 5, true);
    platform.now += DAY_MS;
    await instructor.grade('2B');
    const sheet = instructor.save('sheet.csv', platform.sheet().text);
    expect((await instructor.gradebook('--export', sheet)).text).toContain('--replace ada');
    platform.import('2B', (await instructor.gradebook('--export', sheet, '--replace', 'ada')).file);
    expect([platform.score(ada, '2A'), platform.score(ada, '2B')]).toEqual([0, 20]);
  });

  it.each([true, false])(
    'by hand outlasts a reopened attempt, which hides it; seen before: %s',
    async (isSeen) => {
      const { instructor, platform, book } = await graded(new ModelMoodle());
      await book();
      platform.enter(ada, '2A', 0, true);
      if (isSeen) await book();
      const reopened = platform
        .roster('2A')
        .replace(/(ada@example.edu),.*/, '$1,Reopened -  - ,,20.00,Yes,-,-,');
      const sheet = instructor.save('sheet.csv', reopened);
      const { code, file } = await instructor.gradebook('--worksheet', sheet);
      expect([code, file]).toEqual([0, expect.not.stringContaining('ada@')]);
    },
  );

  it('of a partner on Canvas holds back the group, unless the assignment grades individually', async () => {
    const platform = canvas();
    platform.groups['2A'] = [ada, bob];
    const { instructor, book } = await graded(platform);
    instructor.corrections.push('bob,2A,-10,style');
    expect(await book()).toMatchObject({ code: 3, scores: [undefined, undefined, undefined] });
    platform.gradesIndividually = true;
    instructor.course['gradedIndividually'] = ['2A'];
    expect(await book()).toMatchObject({ code: 0, scores: [16, 14, undefined] });
  });
});

it('a missing student gets 0 only from a whole download after the last late day', async () => {
  const { instructor, platform, book } = await graded(canvas());
  expect(await book()).toMatchObject({ code: 0, text: saying('Can still hand in lab 2A: Fern') });
  platform.now += 3 * DAY_MS;
  expect(await book()).toMatchObject({ code: 3, scores: [20, 16, undefined] });
  const { roster } = instructor.download('2A');
  instructor.save('one/marshbob_LATE_4102_9002_raft.ts', 'export const failures = 0;');
  await instructor.grade('2A', { zip: 'one', roster });
  expect(await book()).toMatchObject({ code: 3, scores: [20, 16, undefined] });
  await instructor.grade('2A');
  expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 0] });
});

it('a student who joins can have an extension and a correction, also in a command without the export', async () => {
  const { instructor, platform, book } = await graded(canvas());
  platform.students.push(dee);
  instructor.course['late'] = { ...OWN_POLICY, extensions: { dee: { '2B': 7 } } };
  platform.now += 9 * DAY_MS;
  await book();
  instructor.corrections.push('dee,2A,=50,oral exam');
  expect((await instructor.run('gradebook', '--student', 'dee')).text).toContain('10 of 20 points');
  expect((await book()).scores).toEqual([20, 16, undefined, 10]);
  instructor.corrections.push('nobody,2A,=50,oral exam');
  expect(await book()).toMatchObject({ code: 2, text: saying('"nobody" matches no student') });
});

it("a refusal removes the kit's earlier import, and no other file", async () => {
  const { instructor } = await graded(canvas());
  await instructor.write('2A');
  instructor.course['version'] = 'none';
  expect(await instructor.write('2A')).toMatchObject({
    code: 2,
    file: '',
    text: saying('Removed import.csv'),
  });
  instructor.save('import.csv', 'my notes');
  expect(await instructor.write('2A')).toMatchObject({ code: 2, file: 'my notes' });
});

describe('a list of times', () => {
  it('is needed once, dates no later upload, and can be forgotten', async () => {
    const { instructor, platform, book, bookAlone } = await graded(canvas());
    await book();
    expect(await bookAlone()).toMatchObject({
      code: 0,
      text: saying('late.csv in term.json'),
    });
    platform.submit(bob, '2A', 0);
    await instructor.grade('2A');
    expect(await bookAlone()).toMatchObject({
      code: 3,
      text: saying('time of the upload is unknown'),
    });
    expect(await book()).toMatchObject({ code: 0, scores: [20, 14, undefined] });
    expect(await bookAlone('--forget', 'times.csv')).toMatchObject({
      code: 2,
      text: saying('It has late.csv'),
    });
    expect((await bookAlone('--forget', 'late.csv')).code).toBe(3);
    expect(readFileSync(instructor.files.at('term.json'), 'utf8')).not.toContain('late.csv');
  });

  it('of the instructor replaces its earlier version', async () => {
    const { instructor, bookAlone } = await graded(canvas());
    for (const [day, grade] of [
      [9, 12],
      [7, 16],
      [9, 12],
    ]) {
      const times = instructor.save('times.csv', `login,submitted\nbob,2026-10-0${day} 12:00`);
      expect(await bookAlone('--submitted', times)).toMatchObject({
        code: 0,
        scores: [20, grade, undefined],
      });
    }
  });

  it("gives a due date without a time of day the lab's, also for a column that is named by its id", async () => {
    const gradebook = [{ column: '501', labs: ['2A'] }];
    const { platform, book } = await graded(canvas(), { gradebook });
    platform.cell(bob, '2A').due = dueOf('2A') + DAY_MS;
    expect(await book()).toMatchObject({ code: 0, scores: [20, 18, undefined] });
  });

  it('from Canvas no longer counts for a student whom a newer report lacks', async () => {
    const { instructor, platform, book } = await graded(canvas());
    await book();
    platform.cell(bob, '2A').due = dueOf('2A') + 2 * DAY_MS;
    expect((await book()).code).toBe(3);
    await instructor.grade('2A');
    expect(await book()).toMatchObject({ code: 0, scores: [20, 20, undefined] });
  });

  it('from Moodle keeps an extension, which only a newer worksheet takes back', async () => {
    const { instructor, platform, book } = await graded(moodleExport());
    const bookWith = (name: string) =>
      book('--submitted', instructor.save(name, platform.roster('2A')));
    platform.cell(bob, '2A').due = dueOf('2A') + 2 * DAY_MS;
    await bookWith('newer.csv');
    expect(await book()).toMatchObject({ code: 0, scores: [20, 20, undefined] });
    expect((await book('--submitted', 'roster-1.csv')).scores).toEqual([20, 20, undefined]);
    platform.cell(bob, '2A').due = dueOf('2A') + DAY_MS;
    expect((await bookWith('newest.csv')).scores).toEqual([20, 18, undefined]);
  });
});

describe('the late policy', () => {
  it.each([
    [{ extensions: { bob: { '2A': '2026-10-06' } } }, 18],
    [{ extensions: { bob: { '2A': '2026-10-07 12:00' } } }, 20],
    [{ extensions: { bob: { '2A': '2026-10-07 11:00' } } }, 18],
  ])('with %j gives %d', async (keys, grade) => {
    const { book } = await graded(canvas(), { late: { ...OWN_POLICY, ...keys } });
    expect((await book()).scores[1]).toBe(grade);
  });

  it.each([
    ['earned', 7],
    ['possible', 4],
  ])('takes a share of the %s points', async (of, grade) => {
    const { instructor, platform, book } = await graded(new ModelMoodle(), {
      late: { ...OWN_POLICY, of },
    });
    platform.submit(bob, '2A', 2);
    await instructor.grade('2A');
    expect((await book()).scores[1]).toBe(grade);
  });

  it('of the platform lowers an entry without a doubt, until the grade changes', async () => {
    const { instructor, platform, book } = await graded(canvas(true), { late: 'platform' });
    instructor.course['keep'] = { cyd: ['2A'] };
    await book();
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, undefined] });
    instructor.corrections.push('bob,2A,-10,style');
    expect(await book()).toMatchObject({
      code: 3,
      text: saying('16.00 there, 20 imported, 18 here'),
    });
    expect(await book('--replace', 'bob')).toMatchObject({ code: 0, scores: [20, 14, undefined] });
    instructor.corrections.push('bob,2A,-20,no tests');
    expect(await book()).toMatchObject({ code: 3, text: saying('Canvas skips such a grade') });
    platform.enter(bob, '2A', undefined, true);
    expect(await book('--replace', 'bob')).toMatchObject({ code: 0, scores: [20, 10, undefined] });
  });

  it('of the platform is a doubt until it is switched on', async () => {
    const { platform, book } = await graded(canvas(true));
    platform.deducts = false;
    await book();
    expect(await book()).toMatchObject({ code: 3, text: saying('has deducted nothing') });
    platform.deducts = true;
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, undefined] });
  });

  it('is a doubt if both deduct, until the course says so', async () => {
    const { instructor, platform, book, bookAlone } = await graded(canvas());
    await instructor.write('2A');
    platform.deducts = true;
    await bookAlone();
    expect(await book()).toMatchObject({
      code: 3,
      text: saying('double penalty'),
      scores: [20, 12, undefined],
    });
    instructor.course['late'] = { by: 'platform', ...OWN_POLICY };
    expect(await book('--replace', 'bob')).toMatchObject({ code: 0, scores: [20, 16, undefined] });
  });

  it('of Moodle needs the worksheet, whose comment says that the penalty follows', async () => {
    const { instructor, platform, book } = await graded(
      Object.assign(moodleExport(), { deducts: true }),
    );
    expect(await instructor.write('2A')).toMatchObject({ code: 3, waiting: ['bob'] });
    instructor.course['late'] = null;
    expect((await instructor.write('2A')).text).toMatch(
      /need --worksheet in place of --export: Bob/,
    );
    instructor.course['late'] = 'platform';
    platform.usesWorksheet = true;
    expect((await instructor.write('2A')).file).toContain(
      '20 of 20 points, before the late penalty.',
    );
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 0] });
  });
});

describe("a fact in Moodle's worksheet", () => {
  /** Moodle with a change in the text of its worksheet. */
  function changed(change: (text: string) => string): ModelMoodle {
    const platform = moodleExport();
    const roster = platform.roster.bind(platform);
    return Object.assign(platform, { roster: () => change(roster('2A')) });
  }

  it('refuses another maximum grade', async () => {
    const { book } = await graded(changed((text) => text.replaceAll('20.00', '100.00')));
    expect(await book()).toMatchObject({ code: 2, text: saying('has the maximum grade 100') });
  });

  it('holds back an import that would bypass the marking workflow', async () => {
    const withWorkflow = (text: string) =>
      text.replaceAll(/,(Yes|Grade can be changed)/g, ',Status$&');
    const { book } = await graded(changed(withWorkflow));
    expect(await book()).toMatchObject({
      code: 3,
      text: saying('marking workflow'),
      scores: [undefined, undefined, undefined],
    });
  });

  it.each([
    ['east', ['5 October 2026, 9:59 PM', '6 October 2026, 2:29 AM'], 'ada'],
    ['west', ['Wednesday, 7 October 2026, 11:59 AM', 'Tuesday, 6 October 2026, 10:59 PM'], 'bob'],
  ])('doubts a time from a zone further %s', async (_, [time = '', shifted = ''], login) => {
    const { instructor } = await graded(changed((text) => text.replace(time, shifted)));
    expect(await instructor.write('2A')).toMatchObject({
      waiting: [login],
      text: saying('zone of your profile'),
    });
  });

  it("keeps the kit's grade out of the feedback for a student with a tutor's", async () => {
    const platform = new ModelMoodle();
    platform.enter(ada, '2A', 11, true);
    const { instructor } = await graded(platform);
    const feedback = async () => {
      await instructor.run('gradebook', '--to', 'moodle-feedback', '--out', 'feedback.zip');
      const files = Object.entries(unzipSync(readFileSync(instructor.files.at('feedback.zip'))));
      return files.map(
        ([name, text]) => `${name.slice(0, 3)} ${strFromU8(text).trim().split(': ').at(-1)}`,
      );
    };
    expect(await feedback()).toEqual(['Bob 16 of 20 points']);
    instructor.course['keep'] = { 'Ada Quill': ['2A'] };
    expect(await feedback()).toEqual(['Ada 11, as in the gradebook', 'Bob 16 of 20 points']);
    expect(existsSync(instructor.files.at('import.csv'))).toBe(false);
  });
});
