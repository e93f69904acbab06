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
  expect(text).toMatch(/no graded upload on Canvas.*cyd/i);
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
    `${HEAD}4100,2A,-200,a\n4100,2A,+197,b\nAda Quill,2A,0.75,c\nada,2C,5,later`,
  ])('gives the same grade as %j', async (list) => {
    expect((await book(list, '--to', 'canvas')).grades).toMatchObject({ ada: 97.75, bob: 100 });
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
    ['ada,2A,1,', 'the reason is missing'],
  ])('refuses %s', async (row, error) => {
    expect(await book(`${HEAD}bob,2A,1,x\n${row}`)).toMatchObject({
      code: 2,
      file: '',
      text: expect.stringContaining(`list.csv, line 3: ${error}`),
    });
  });

  it('can exceed the lab, and grade a student without a submission', async () => {
    const { file, text } = await book(
      `${HEAD}ada,2A,5,=1+1\u001b[2J\nada,2B,40,oral`,
      '--to',
      'moodle',
    );
    expect(file).toMatch(/\nada,105,"'\+5 points: [^,]*=1\+1[^,]*,40,/);
    expect(text).toContain("more than the lab's points: ada (lab 2A)");
    expect(file + text).not.toContain('\u001b[2J');
  });

  it('follows the late penalty, and stops at the maximum of a worksheet', async () => {
    const late = { id: 'ada', people: [{ moodle: '7' }], submitted: '2026-12-01 09:00:00' };
    const course = term.write(
      'late.yaml',
      'version: 2\nlabs: { 2A: { due: 2026-11-30 23:59 UTC } }\nlate: { percentPerDay: 10 }\ncorrections: replaced.csv',
    );
    const args = [
      term.results('late', ['2A'], [late]),
      '--course',
      course,
      '--corrections',
      term.write('list.csv', `${HEAD}ada,2A,15,x`),
    ];
    expect((await term.gradebook(...args, '--to', 'moodle')).file).toMatch(
      /−10 points: the penalty.*\n\+15 points.*\nYour grade: 105 of 100/,
    );
    const { file, text } = await term.gradebook(...args, '--to', 'moodle-worksheet');
    expect(file).toMatch(/ada,100,.*\+15 points: a correction/);
    expect(text).toMatch(/above the maximum.*ada 105/);
  });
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
  expect(text).toMatch(/different feedback.*Ada Quill, Bob Marsh/);
  expect(text).toMatch(/no graded upload.*dan/);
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
    const list = term.write('list.csv', `${HEAD}ada,2A,5,illness`);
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
