/** Events in which no file proves the grade. Each gives the right one, or a doubt whose advice works. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import * as locks from '../../../base/folder-lock.ts';
import { ada, bob, canvas, cyd, dee, graded, saying } from './graded-term.test-helper.ts';
import { Instructor, withoutProcesses } from './instructor.test-helper.ts';
import { ModelMoodle } from './moodle.test-helper.ts';
import { DAY_MS, dueOf, HOUR_MS, rowsOf } from './platform.test-helper.ts';

withoutProcesses();

describe('the 0 of a missing student', () => {
  it('needs the time of the download, which counts for that download only', async () => {
    const { instructor, platform, book } = await graded(canvas(true));
    platform.now += 3 * DAY_MS;
    const { time: _, ...download } = instructor.download('2A');
    await instructor.grade('2A', download);
    const advice = 'class grade <submissions> --roster <list> --downloaded now --lab 2A';
    expect(await book()).toMatchObject({ code: 3, text: saying(advice) });
    await instructor.grade('2A', download, '--downloaded', '2026-10-10 23:59');
    expect((await book()).code).toBe(3);
    const future = await instructor.grade('2A', download, '--downloaded', '2026-12-01');
    expect(future).toMatchObject({ code: 2, text: saying('lies in the future') });
    await instructor.grade('2A', download, '--downloaded', 'now');
    expect((await instructor.write('2A')).file).toContain('cyd,A,0');

    mkdirSync(instructor.files.at('old'));
    renameSync(instructor.files.at('results-2A'), instructor.files.at('old/results-2A'));
    await instructor.grade('2A', download, '--seeds', '5000');
    expect(await instructor.write('2A')).toMatchObject({ code: 3, waiting: ['cyd'] });
  });

  it('does not follow from a repeated "now" for an old archive', async () => {
    const { instructor, platform, book } = await graded(canvas(true));
    const download = { ...instructor.download('2A'), time: 'now' };
    await instructor.grade('2A', download);
    platform.now += 3 * DAY_MS;
    expect((await instructor.grade('2A', download)).text).toContain('it keeps its time of');
    expect((await book()).code).toBe(3);
    await instructor.grade('2A', { ...instructor.download('2A'), time: 'now' });
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 0] });
  });

  it.each([
    ['Canvas', canvas],
    ['Moodle', () => new ModelMoodle()],
  ])('needs a statement or a status on %s even without a due date', async (_, create) => {
    const platform = create();
    const instructor = new Instructor(platform);
    instructor.course['labs'] = { '2A': {}, '2B': {}, '2C': {}, '2D': {} };
    delete instructor.course['late'];
    platform.students.push(ada, bob);
    platform.now = dueOf('2A') - HOUR_MS;
    platform.submit(ada, '2A', 0);
    const { time: __, ...download } = instructor.download('2A');
    await instructor.grade('2A', download);
    const fill = () => instructor.gradebook(...instructor.export('2A').slice(0, 4));
    expect(await fill()).toMatchObject({ code: 3, waiting: ['bob'] });
    platform.now += DAY_MS;
    await instructor.grade('2A');
    expect(await fill()).toMatchObject({ code: 0, file: expect.stringMatching(/bob.*,0/) });
  });

  it('needs no question if a tutor has made an entry', async () => {
    const { platform, book } = await graded(canvas(true));
    platform.enter(cyd, '2A', 11, true);
    platform.now += 3 * DAY_MS;
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 11] });
  });

  it("follows from Moodle's status, reaches Moodle 5.3, and stays the kit's own", async () => {
    const { instructor, platform, book } = await graded(new ModelMoodle());
    const early = instructor.save('early.csv', platform.roster('2A'));
    platform.now += 3 * DAY_MS;
    expect(await instructor.gradebook('--worksheet', early)).toMatchObject({ waiting: ['cyd'] });
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 0] });
    instructor.corrections.push('cyd,2A,=50,oral exam', 'ada,2A,=0,copied');
    expect(await book()).toMatchObject({ code: 0, scores: [0, 16, 10] });
    instructor.corrections.length = 0;
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 0] });
  });
});

describe('a due date that has moved only', () => {
  it.each([
    ['on Moodle', 1, 'due between 2026-10-06 22:59 and 2026-10-06 23:59 there'],
    ['in the course file', -1, 'due between 2026-10-04 22:59 and 2026-10-04 23:59 there'],
  ])('%s is a doubt for those whose grade depends on it', async (_, days, dates) => {
    const platform = new ModelMoodle();
    const instructor = new Instructor(platform);
    platform.students.push(ada, bob);
    platform.moved['2A'] = dueOf('2A') + days * DAY_MS;
    platform.now = dueOf('2A') - 3 * DAY_MS;
    platform.submit(ada, '2A', 0);
    platform.now = dueOf('2A') + 2.5 * DAY_MS;
    platform.submit(bob, '2A', 0);
    await instructor.grade('2A');
    expect(await instructor.write('2A')).toMatchObject({
      waiting: ['bob'],
      text: saying(`${dates}, 2026-10-05T23:59:00Z here`),
    });
  });

  it('on Canvas is a doubt, unless the report shows that it is an extension', async () => {
    const { instructor, platform } = await graded(canvas());
    platform.submit(cyd, '2A', 0);
    platform.moved['2A'] = dueOf('2A') + DAY_MS;
    await instructor.grade('2A');
    expect(await instructor.write('2A')).toMatchObject({ waiting: ['bob', 'cyd'] });
    platform.students.push(dee);
    platform.submit(dee, '2A', 0);
    platform.cell(dee, '2A').due = dueOf('2A');
    await instructor.grade('2A');
    expect((await instructor.book('2A')).code).toBe(0);
    expect([bob, cyd, dee].map((one) => platform.score(one, '2A'))).toEqual([18, 16, 14]);
  });
});

it('an extension that returns to an earlier state is a doubt, until a new list or the course answers', async () => {
  const platform = Object.assign(new ModelMoodle(), { usesWorksheet: false });
  const { instructor, book } = await graded(platform);
  platform.submit(cyd, '2A', 0);
  const { roster } = instructor.download('2A');
  await instructor.grade('2A');
  platform.cell(bob, '2A').due = dueOf('2A') + 2 * DAY_MS;
  const extended = instructor.save('extended.csv', platform.roster('2A'));
  await instructor.write('2A', '--submitted', extended);
  for (const more of [['--submitted', roster], ['--submitted', roster], []])
    expect(await instructor.write('2A', ...more)).toMatchObject({ waiting: ['bob'] });
  expect((await instructor.write('2A', '--submitted', extended)).file).toContain(
    'bob@example.edu,20',
  );
  await instructor.write('2A', '--submitted', roster);
  instructor.course['late'] = { percentPerDay: 10, extensions: { bob: 0 } };
  expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 14] });
});

describe("a person's entry", () => {
  it('that is an exemption outlasts an old export, and so does one that only a feedback has seen', async () => {
    const { instructor, platform } = await graded(canvas(true));
    const old = instructor.save('old.csv', platform.sheet().text);
    const excused = platform
      .sheet()
      .text.replace('ada,A,', 'ada,A,EX')
      .replace('cyd,A,', 'cyd,A,9');
    await instructor.run(
      'gradebook',
      '--export',
      instructor.save('new.csv', excused),
      '--student',
      'bob',
    );
    const { waiting, file } = await instructor.gradebook('--export', old);
    expect([waiting, rowsOf(file).length]).toEqual([['ada', 'cyd'], 2]);
  });

  it('outlasts an old worksheet, if only a grading has seen it', async () => {
    const { instructor, platform } = await graded(new ModelMoodle());
    platform.enter(ada, '2A', 0, true);
    await instructor.grade('2A');
    expect(await instructor.gradebook('--worksheet', 'roster-1.csv')).toMatchObject({
      waiting: ['ada'],
    });
  });

  it("is no late penalty, even if it looks like one, and one command settles a regrade's students", async () => {
    const { instructor, platform, book } = await graded(canvas(true));
    platform.submit(cyd, '2A', 0);
    await instructor.grade('2A');
    await book();
    platform.enter(bob, '2A', 16, true);
    expect(await book()).toMatchObject({ code: 0, scores: [20, 12, 14] });
    instructor.corrections.push('bob,2A,-5,style', 'cyd,2A,-5,style');
    expect(await book()).toMatchObject({ text: saying('--replace bob cyd'), scores: [20, 12, 14] });
    expect(await book('--replace', 'bob', 'cyd')).toMatchObject({ code: 0, scores: [20, 15, 13] });
    expect(await book()).toMatchObject({ code: 0, scores: [20, 15, 13] });
    // Canvas lowers these grades to numbers that the cells have had before.
    instructor.corrections.length = 0;
    await book('--replace', 'bob', 'cyd');
    expect(await book()).toMatchObject({ code: 0, scores: [20, 16, 14] });
  });

  it('is safe again if the command is repeated without --replace, or if a tutor restores it', async () => {
    const { instructor, platform, book } = await graded(canvas(true));
    const enter = () => [ada, bob].map((one) => platform.enter(one, '2A', 0, true));
    enter();
    await instructor.write('2A', '--replace', 'ada', 'bob');
    expect(await instructor.write('2A', '--replace', 'ada')).toMatchObject({ waiting: ['bob'] });
    expect(await book('--replace', 'ada', 'bob')).toMatchObject({ scores: [20, 16, undefined] });
    enter();
    expect(await instructor.write('2A')).toMatchObject({ waiting: ['ada', 'bob'] });
  });

  it('outlasts an old export with an earlier entry by hand', async () => {
    const { instructor, platform } = await graded(canvas(true));
    instructor.corrections.push('cyd,2A,=50,oral exam');
    platform.enter(cyd, '2A', 5, true);
    const old = instructor.export('2A', 'old-');
    await instructor.gradebook(...old);
    platform.enter(cyd, '2A', 8, true);
    await instructor.write('2A');
    expect((await instructor.gradebook(...old)).text).toContain('5.00 there, 8 before');
  });

  it('that a reopened attempt may hide is a doubt once the grade changes', async () => {
    const { instructor, platform, book } = await graded(new ModelMoodle());
    await book();
    const reopened = platform
      .roster('2A')
      .replace(/(ada@example.edu),.*/, '$1,Reopened -  - ,,20.00,Yes,-,-,');
    const sheet = instructor.save('sheet.csv', reopened);
    expect((await instructor.gradebook('--worksheet', sheet)).code).toBe(0);
    instructor.corrections.push('ada,2A,-5,style');
    expect(await instructor.gradebook('--worksheet', sheet)).toMatchObject({
      waiting: ['ada'],
      text: saying('last 20 there, 19 here'),
    });
  });
});

it('a comment goes beside a new grade only if the course rules out automatic attempts', async () => {
  const { instructor, platform } = await graded(new ModelMoodle(), { moodleAttempts: undefined });
  const first = await instructor.book('2A');
  expect(first.file).not.toContain('Feedback comments');
  expect(platform.score(ada, '2A')).toBe(20);
  expect((await instructor.write('2A')).file).toContain('Your grade: 20 of 20 points.');
});

it("attempts that the kit's own import has reopened are no doubt, also beside a new upload", async () => {
  const { instructor, platform, book } = await graded(new ModelMoodle(), {
    moodleAttempts: 'automatic',
  });
  platform.now += 3 * DAY_MS;
  await book();
  // Bob has used his next attempt, whose cell is empty.
  platform.cell(bob, '2A').due = platform.now;
  platform.submit(bob, '2A', 0);
  platform.enter(bob, '2A', undefined, false);
  const reopened = platform
    .roster('2A')
    .replace(
      /((?:ada|cyd)@example.edu),.*/g,
      '$1,Reopened - 5 days late -  - ,,20.00,Yes,2026-10-11 12:00,-,',
    );
  const roster = instructor.save('reopened.csv', reopened);
  await instructor.grade('2A', { ...instructor.download('2A'), roster });
  const { code, text, file } = await instructor.gradebook('--worksheet', roster);
  expect([code, rowsOf(file).map((row) => row['Full name'])], text).toEqual([0, ['Bob Marsh']]);
});

describe('the files of a term', () => {
  it('stay the same if a command is repeated', async () => {
    const { instructor } = await graded(canvas());
    const options = instructor.export('2A');
    const state = async () => [
      (await instructor.gradebook(...options)).file,
      readFileSync(instructor.files.at('term.json'), 'utf8'),
    ];
    expect(await state()).toEqual(await state());
  });

  it('with grades are ignored by git, whatever their names', async () => {
    const { instructor } = await graded(canvas(true));
    await instructor.write('2A', '--reasons', 'why [2A]*.txt');
    await instructor.run('gradebook', '--out', 'table.csv');
    const cwd = instructor.files.at('.');
    execFileSync('git', ['init', '-q'], { cwd });
    const taken = execFileSync('git', ['ls-files', '--others', '--exclude-standard'], { cwd });
    expect(`${taken}`).not.toMatch(/import|why|table|term.json/);
  });

  it.each([
    ['a mistyped option', ['--replce', 'ada']],
    ['a wrong value before --out', ['--to', 'canvass']],
    ['a damaged term.json', []],
  ])('have no earlier import after %s', async (_, words) => {
    const { instructor } = await graded(canvas(true));
    await instructor.write('2A');
    const facts = readFileSync(instructor.files.at('term.json'), 'utf8');
    if (words.length === 0) instructor.save('term.json', `<<<<<<< HEAD\n${facts}`);
    expect(await instructor.write('2A', ...words)).toMatchObject({ code: 2, file: '' });
  });

  it('are incomplete if term.json is from before the last grading', async () => {
    const { instructor, platform } = await graded(canvas(true));
    const backup = readFileSync(instructor.files.at('term.json'), 'utf8');
    platform.submit(cyd, '2A', 0);
    await instructor.grade('2A');
    instructor.save('term.json', backup);
    expect(await instructor.write('2A')).toMatchObject({ code: 2, text: saying('lacks them') });
    expect((await instructor.write('2A', '--forget', 'term.json')).code).toBe(0);
  });

  it('know the results of a rescore, unless they lack the results that it copies', async () => {
    const { instructor, platform } = await graded(canvas(true));
    const backup = readFileSync(instructor.files.at('term.json'), 'utf8');
    instructor.course['safetyCap'] = 60;
    await instructor.run('rescore', 'results-2A', '--out', 'results-2A-2');
    expect((await instructor.write('2A')).code).toBe(0);

    platform.submit(cyd, '2A', 0);
    await instructor.grade('2A');
    instructor.save('term.json', backup);
    await instructor.run('rescore', 'results-2A-3', '--out', 'results-2A-4');
    expect(await instructor.write('2A')).toMatchObject({ code: 2, text: saying('lacks them') });
  });

  it('cannot be written on a full disk, which the message says', async () => {
    const { instructor } = await graded(canvas(true));
    vi.spyOn(locks, 'lockFolder').mockRejectedValue(
      Object.assign(new Error('write'), { code: 'ENOSPC' }),
    );
    expect(await instructor.write('2A')).toMatchObject({
      code: 1,
      text: saying('The disk is full'),
    });
  });

  it('lie beside the results if there is no course file, also in several folders', async () => {
    const platform = canvas();
    const instructor = new Instructor(platform);
    const run = instructor.run.bind(instructor);
    platform.students.push(ada);
    platform.now = dueOf('2A') - HOUR_MS;
    instructor.hasCourse = false;
    for (const lab of ['2A', '2B'] as const) {
      platform.submit(ada, lab, 0);
      const { zip, roster } = instructor.download(lab);
      await run(
        'grade',
        zip,
        '--roster',
        roster,
        '--scenario',
        `${lab}.1`,
        '--out',
        `${lab}/results`,
      );
      platform.enter(ada, lab, 3, true);
    }
    const fill = (sheet: string) =>
      instructor.gradebook(
        '2A/results',
        '2B/results',
        '--export',
        sheet,
        '--into',
        '2A=Elections',
        '2B=Replication',
      );
    await fill(instructor.save('new.csv', platform.sheet().text));
    const alone = ['2B/results', '--export', 'roster-1.csv', '--into', 'Replication'];
    expect((await instructor.gradebook(...alone)).text).toContain('nothing there, 3 before');
    expect(existsSync(instructor.files.at('2A/term.json'))).toBe(true);
  });
});
