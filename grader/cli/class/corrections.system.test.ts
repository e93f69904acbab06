/** Corrections, extra credit and Canvas's feedback. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { AppliedCourse } from '../../grade/course/applied-course.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { courseFiles } from '../../publish/handout/course-files.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { type MadeUpSubmission, PEOPLE, Term } from './term.test-helper.ts';

const HEAD = 'student,lab,points,reason\n';
const BY_COLUMN = 'student,lab,add,set,reason\n';
const CLASS = PEOPLE.slice(0, 2).map((person) => ({ id: person.login, people: [person] }));

async function feedback(term: Term, ...args: readonly string[]) {
  const { text } = await term.gradebook(...args, '--to', 'canvas-feedback');
  const files = Object.entries(unzipSync(readFileSync(term.at('import.csv')))).map(
    ([name, bytes]) => {
      const inner = name.endsWith('.zip') ? unzipSync(bytes)['raft-labs.txt'] : bytes;
      return [name, inner && strFromU8(inner)] as const;
    },
  );
  return { text, files: Object.fromEntries(files) };
}

it('a term: grade, correct, regrade, add extra credit, and return it all to Canvas', async () => {
  const term = new Term();
  const { outputFiles } = await build({
    entryPoints: ['reference/raft.ts'],
    bundle: true,
    format: 'esm',
    write: false,
  });
  const raft = outputFiles[0]?.text ?? '';
  const roster = term.write(
    'export.csv',
    `Student,ID,SIS User ID,SIS Login ID,Section,Raft (501)
Points Possible,,,,,20
"Quill, Ada",11,4100,ada,A,
"Marsh, Bob",12,4101,bob,A,
"Fern, Cyd",13,4102,cyd,A,`,
  );
  const run = async (...args: readonly string[]): Promise<void> => {
    const { code, text } = await raftLab('class', ...args, '--jobs', '1');
    expect(code, text).toBe(0);
  };
  const grade = (uploads: string, scenario: string, out: string) =>
    run(
      'grade',
      term.at(uploads),
      '--scenario',
      scenario,
      '--seeds',
      '1',
      '--roster',
      roster,
      '--downloaded',
      'now',
      '--out',
      term.at(out),
    );
  term.write('first/quillada_11_901_raft.ts', raft);
  term.write('first/marshbob_12_902_raft.ts', 'export const = ;');
  await grade('first', '2A.1', 'results');
  const [full = 0, extra = 0] = ['2A.1', '2E.1'].map(
    (id) => allLabs.flatMap((lab) => lab.scenarios).find((one) => one.id === id)?.points,
  );

  term.write('corrections.csv', `${HEAD}bob,2A,-${full / 2},copied a helper`);
  const yaml = 'version: 1\ncorrections: corrections.csv\ngradebook:\n- column: Raft\n  labs: 2A\n';
  const course = ['--course', term.write('course.yaml', yaml)];
  const before = await term.gradebook(term.at('results'), ...course, '--export', roster);
  expect(before.grades).toEqual({ ada: 20, bob: 0, cyd: 0 });

  term.write('again/marshbob_12_903_raft-1.ts', raft);
  await run(
    'regrade',
    term.at('results'),
    term.at('again'),
    '--only',
    'latest',
    '--out',
    term.at('regraded'),
  );
  term.write('bonus/quillada_11_904_raft.ts', raft);
  await grade('bonus', '2E.1', 'extra');
  term.write('course.yaml', `${yaml}  extraCredit: 2E`);
  const all = [term.at('regraded'), term.at('extra'), ...course];
  const after = await term.gradebook(...all, '--export', roster);
  expect(after.grades).toEqual({
    ada: expect.closeTo(20 + (20 * extra) / full, 2),
    bob: 10,
    cyd: 0,
  });
  expect(after.text).not.toMatch(/(bob|cyd).*2E/i);
  expect((await term.gradebook(...all, '--student', 'bob', '--export', roster)).file).toContain(
    '10 of 20 points',
  );

  const { files, text } = await feedback(term, ...all, '--lab', '2A', '--export', roster);
  expect(files).toEqual({
    'quillada_11_901_raft.ts': expect.not.stringMatching(/bob|copied/),
    'marshbob_12_903_raft-1.ts': expect.stringContaining(
      `(copied a helper).\nLab 2E Membership: 0 of ${extra} points of extra credit`,
    ),
  });
  expect(files['marshbob_12_903_raft-1.ts']).toMatch(/2E\): 10 of 20 points\n$/);
  expect(text).toMatch(/without a graded upload on Canvas.*cyd/i);
});

it("a regrade gives older results the upload's name, which Canvas's feedback needs", async () => {
  const term = new Term();
  const [uploads, old, regraded] = [term.at('uploads'), term.at('old'), term.at('regraded')];
  term.write('uploads/marshbob_12_902_raft.ts', 'export const = ;');
  await raftLab('class', 'grade', uploads, '--scenario', '2A.1', '--seeds', '1', '--out', old);
  const [id = ''] = readdirSync(join(old, 'submissions'));
  const file = join(old, 'submissions', id, 'submission.json');
  const record = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(file, JSON.stringify({ ...record, version: 1, canvasFile: undefined }));
  expect(await term.gradebook(old, '--to', 'canvas-feedback')).toMatchObject({
    code: 2,
    text: expect.stringContaining('--only latest'),
  });

  await raftLab('class', 'regrade', old, uploads, '--only', 'latest', '--out', regraded);
  const { files } = await feedback(term, regraded);
  expect(Object.keys(files)).toEqual(['marshbob_12_902_raft.ts']);
});

describe('a list of corrections', () => {
  const term = new Term();
  const twins = ['li1', 'li2'].map((id) => ({ id, people: [{ name: 'Al Li', login: id }] }));
  const folders = [
    term.results('a', ['2A'], [...CLASS, ...twins], 1),
    term.results('b', ['2B'], twins, 1),
  ];
  const book = (list: string, ...args: readonly string[]) =>
    term.gradebook(...folders, '--corrections', term.write('list.csv', list), ...args);

  it.each([
    `${HEAD}ada,2A,-2.25,"style, tests"`,
    '\uFEFFStudent;Lab;Points;Reason\r\nada;2A;-2,25;style, tests\r\n;;;\r\n',
    'Corrections 2026\n\nReason\tLab\tPoints\tStudent ID\nstyle\tlab 2a\t−2,25\t4100',
    `${HEAD}4100,2A,-200,a\n4100,2A,+197,b\nAda Quill,2A,+0.75,c\nada,2C,5,later`,
    `${HEAD}ada,2A,-30,a\nada,2A,=95,b\nada,2A,+2.75,c`,
    `${BY_COLUMN}ada,2A,-30,,a\nada,2A,,95,b\nada,2A,2.75,,c`,
    'Student;Lab;Set;Reason\r\nada;2A;97,75;oral exam',
    'student,lab,points,add,reason\nada,2A,-5,,a\nada,2A,,2.75,b',
    "Student;Lab;Points;Reason\nada;2A;'= 97,75;oral exam",
  ])('gives the same grade as %j', async (list) => {
    expect((await book(list)).table.slice(0, 2)).toMatchObject([
      { '2A': '97.75' },
      { '2A': '100' },
    ]);
  });

  it.each([
    ['zed,2A,1,x', '"zed" matches no student'],
    ['Bob Jones,2A,1,x', '"Bob Jones" matches no student'],
    ['Al Li,2A,1,x', '"Al Li" matches li1 and li2'],
    [',2A,1,x', 'no student is named'],
    ['ada 2A 1 x', 'separate the cells'],
    ['ada,2Z,1,x', '"2Z" is not one of the labs'],
    ['ada,2A,5%,x', '"5%" is not a number'],
    ['ada,2A,1.000,x', '"1.000" can mean 1000 or 1'],
    ['ada,2A,=-5,x', '"=-5" sets points below 0'],
    ['ada,2A,1,', 'the reason is missing'],
  ])('refuses %s', async (row, error) => {
    expect(await book(`${HEAD}bob,2A,1,x\n${row}`)).toMatchObject({
      code: 2,
      file: '',
      text: expect.stringContaining(`list.csv, line 3: ${error}`),
    });
  });

  it.each([
    ['ada,2A,,,x', 'the points are missing'],
    ['ada,2A,5,80,x', 'both "add" and "set" have a number'],
    ['ada,2A,=80,,x', '"=80" is under "add"'],
    ['ada,2A,,-5,x', '"-5" sets points below 0; move it to the column "add"'],
  ])('refuses %s under "add" and "set"', async (row, error) => {
    const { code, text } = await book(BY_COLUMN + row);
    expect([code, text]).toEqual([2, expect.stringContaining(`list.csv, line 2: ${error}`)]);
  });

  it('can exceed the lab, and grade a student without a submission', async () => {
    const list = `${HEAD}ada,2A,+5,=1+1\u001b[2J\nada,2B,40,oral`;
    const { table, text } = await book(list);
    expect(table[0]).toMatchObject({ '2A': '105', '2B': '40', counts: '145' });
    expect(text + (await book(list, '--student', 'ada')).file).not.toContain('\u001b[2J');
  });

  it.each([
    ['ada,2A,80,oral exam', 'line 2 has 80'],
    ['ada,2A,30,oral exam', 'line 2 has 30'],
    ['ada,2A,=50,a\nada,2A,5,b', 'line 3 has 5'],
    ['ada,2A,0,copied', 'line 2 has 0'],
    ['ada,2A,-30,style\nada,2A,５０,oral exam', 'line 3 has 50'],
    ['ada,2B,+10,design\nada,2B,80,oral exam', 'line 3 has 80'],
  ])('doubts %j, which may have lost its = in a spreadsheet', async (rows, detail) => {
    const { code, table, text } = await book(HEAD + rows);
    expect([code, table[0]?.['counts'], table[1]?.['counts']]).toEqual([3, 'not graded', '100']);
    expect(text).toContain(`list.csv, ${detail}`);
  });

  it.each([
    ["ada,2A,'+80,a", '180'],
    ["ada,2A,'=80,a", '80'],
    ['ada,2B,80,both meanings agree', '180'],
    ['ada,2A,80,a\nada,2A,=70,b', '70'],
  ])('has no doubt about %j', async (rows, counts) => {
    const { code, table } = await book(HEAD + rows);
    expect([code, table[0]?.['counts']]).toEqual([0, counts]);
  });

  it('refuses two rows that set the same points', async () => {
    const { code, text } = await book(`${HEAD}ada,2A,=5,x\n4100,2A,=6,y`);
    expect([code, text]).toEqual([
      2,
      expect.stringContaining('line 3 repeats the correction of ada'),
    ]);
  });

  it("follows the late penalty, and adds to the course's list", async () => {
    const own = new Term();
    const late = { id: 'ada', submitted: '2026-12-01 09:00:00' };
    own.write(
      'course.yaml',
      'version: 2\nlabs: { 2A: { due: 2026-11-30 23:59 UTC } }\nlate: { percentPerDay: 10 }\ncorrections: first.csv',
    );
    const [first, second] = [
      own.write('first.csv', `${HEAD}ada,2A,-5,x`),
      own.write('second.csv', `${HEAD}ada,2A,+15,y`),
    ];
    const args = [own.results('late', ['2A'], [late]), '--student', 'ada', '--corrections'];
    expect((await own.gradebook(...args, second)).file).toMatch(
      /−10 points: the penalty.*\n {2}−5 points.*\n {2}\+15 points.*\n\nYour grade: 100 of 100/,
    );
    expect((await own.gradebook(...args, first)).file).toContain('Your grade: 85 of 100');
  });
});

it('a student in doubt gets no feedback, until a correction sets the points', async () => {
  const term = new Term();
  const all = CLASS.map(
    (one): MadeUpSubmission => ({ ...one, canvasFile: `${one.id}_1_2_raft.ts` }),
  );
  const results = term.results(
    'results',
    ['2A'],
    all.with(1, { ...all[1], id: 'bob', match: 'partial' }),
    1,
  );
  term.write('results/submissions/bob/student.txt', 'Note: for a stranger');
  expect(Object.keys((await feedback(term, results)).files)).toEqual(['ada_1_2_raft.ts']);
  expect(await term.gradebook(results, '--student', 'bob')).toMatchObject({
    code: 3,
    file: expect.not.stringMatching(/\d+ points/),
  });
  const { files } = await feedback(
    term,
    results,
    '--corrections',
    term.write('list.csv', `${HEAD}bob,2A,=40,oral`),
  );
  expect(files['bob_1_2_raft.ts']).toBe(
    'Lab 2A: 40 of 100 points\n  =40 points: a correction (oral).\n\nYour grade: 40 of 100 points\n',
  );
});

it("Canvas's feedback fits the name of the upload, and tells no partner of a correction", async () => {
  const term = new Term();
  const all: readonly MadeUpSubmission[] = [
    { id: 'red', people: PEOPLE.slice(0, 2), canvasFile: 'red_11_901_raft.ts' },
    { id: 'cyd', canvasFile: 'cyd_LATE_13_903_links.zip' },
    { id: 'dan', people: [{ canvas: '14' }], canvasFile: 'eve_15_905_raft.ts' },
  ];
  const results = term.results('results', ['2A'], all, 1);
  term.write('results/submissions/cyd/student.txt', 'Note: for Cyd');
  const { files, text } = await feedback(
    term,
    results,
    '--corrections',
    term.write('list.csv', `${HEAD}bob,2A,-1,x`),
  );
  expect(files).toEqual({ 'cyd_LATE_13_903_-links.zip': expect.stringContaining('Note: for Cyd') });
  expect(text).toMatch(/partners would read it too.*Ada Quill, Bob Marsh/);
  expect(text).toMatch(/without a graded upload.*dan/);
});

it.each([
  ['red', []],
  ['quillada', ['quillada_11_901_raft.ts']],
])(
  'in a group of six, the upload of %s gets a reason only if it is her own',
  async (name, sent) => {
    const term = new Term();
    const ada = {
      id: 'ada',
      people: [{ name: 'Ada Quill', canvas: '11', group: 'Red' }],
      exported: [{ name, canvas: '11' }],
      canvasFile: `${name}_11_901_raft.ts`,
    };
    const others = [...'bcdef'].map((id) => ({ id, people: [{ login: id, group: 'Red' }] }));
    const results = term.results('results', ['2A'], [ada, ...others], 1);
    const list = term.write('list.csv', `${HEAD}ada,2A,+5,illness`);
    expect(Object.keys((await feedback(term, results, '--corrections', list)).files)).toEqual(sent);
  },
);

it('course check reads the list', async () => {
  const term = new Term();
  const course = term.write('course.yaml', 'version: 2\ncorrections: list.csv');
  const check = () => raftLab('course', 'check', '--course', course);
  expect(await check()).toMatchObject({ code: 2, text: expect.stringContaining('list.csv') });
  term.write('list.csv', `${HEAD}ada,2Z,1,x`);
  expect(await check()).toMatchObject({ code: 2, text: expect.stringContaining('line 2: "2Z"') });
  term.write('list.csv', HEAD);
  expect(await check()).toMatchObject({ code: 0 });
});

it('an autograder and the students get no corrections', async () => {
  const course = parseCourse('version: 2\ncorrections: corrections.csv', 'course.yaml', allLabs);
  const files = await courseFiles(new AppliedCourse(course, allLabs));
  expect([...files]).toEqual([['course.yaml', expect.not.stringContaining('corrections')]]);
});
