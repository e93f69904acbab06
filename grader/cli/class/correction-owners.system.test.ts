/** Whom a correction, an extension or `--student` names, if students work in groups or share a first name. */
import { describe, expect, it } from 'vitest';
import { PEOPLE, Term } from './term.test-helper.ts';

const term = new Term();
const results = term.results(
  'results',
  ['2A'],
  [
    { id: 'red', people: PEOPLE.slice(0, 2), isLate: false },
    { id: 'cyd', people: PEOPLE.slice(2, 4), isLate: false },
    { id: 'ada', people: PEOPLE.slice(4), isLate: false },
  ],
  1,
);

const fill = (people: Parameters<Term['export']>[0]) => [
  '--export',
  term.export(people),
  '--into',
  'Raft',
];

function correct(...names: readonly string[]) {
  const rows = names.map((name) => `${name},2A,-10,style of ${name}`);
  const list = term.write('list.csv', ['student,lab,points,reason', ...rows].join('\n'));
  const course = term.write('groups/course.yaml', 'version: 4\ngradedIndividually: [2A]');
  return term.gradebook(results, '--course', course, '--corrections', list, ...fill(PEOPLE));
}

const FULL = { ada: 20, bob: 20, cyd: 20, dan: 20, eve: 20 };

it.each([
  ['the submission of a group counts for each member', ['red'], { ada: 18, bob: 18 }],
  ['a member counts alone', ['bob'], { bob: 18 }],
  ['each member counts once', ['Ada Quill', 'bob'], { ada: 18, bob: 18 }],
  ['a group and a member add up', ['red', 'bob'], { ada: 18, bob: 16 }],
  ['a submission named after a member is that member', ['cyd'], { cyd: 18 }],
])('a row for %s', async (_, names, changed) => {
  const { grades } = await correct(...names);
  expect(grades).toEqual({ ...FULL, ...changed });
});

it("a row is refused if it has one student's login, and the name of another's submission", async () => {
  expect(await correct('ada')).toMatchObject({
    code: 2,
    text: expect.stringContaining('"ada" matches Ada Quill and ada'),
  });
});

it.each([
  ['Bob Marsh', 0],
  ['Bob M.', 2],
  ['bob@example.edu', 0],
  ['lab-2a-bob', 2],
  ['Bob Jones', 2],
  ['Bob J.', 2],
  ['Jones,Bob', 2],
  ['bob.jones@example.edu', 2],
])('an extension and --student for %s end with exit code %d', async (name, code) => {
  const rules = { version: 1, graceMinutes: 0, freeDays: 0, percentPerDay: 10, daysMax: 5 };
  const policy = term.write('late.json', JSON.stringify({ ...rules, extensions: { [name]: 1 } }));
  const late = ['--late', policy, '--due', '2026-11-30T23:59Z'];
  expect((await term.gradebook(results, ...late)).code).toBe(code);
  expect((await term.gradebook(results, '--student', name)).code).toBe(code);
});

describe('a row with an address, or with a name and an id', () => {
  const people = [
    { name: 'Quill, Ada', login: 'ada', student: '4100' },
    { name: 'Bob Marsh', login: 'bob', email: 'bob@example.edu' },
    { name: 'Chen, Wei', login: 'wchen1' },
    { name: 'Chen, Wei', login: 'wchen2' },
  ];
  const uploads = people.map((person, at) => ({ id: `upload-${at}`, people: [person] }));
  const folder = term.results('alone', ['2A'], uploads, 1);
  const correctOne = (name: string) => {
    const list = term.write('list.csv', `student,lab,points,reason\n"${name}",2A,-10,style`);
    return term.gradebook(
      folder,
      '--corrections',
      list,
      ...fill(people.map((one) => ({ student: '', ...one, name: `"${one.name}"` }))),
    );
  };

  it.each([
    ['ada@example.edu', 'ada'],
    ['Ada Quill (4100)', 'ada'],
    ['Bob Marsh <bob@example.edu>', 'bob'],
    ['Chen Wei wchen2', 'wchen2'],
  ])('counts for %s', async (name, login) => {
    const { grades } = await correctOne(name);
    expect(grades).toEqual({ ada: 20, bob: 20, wchen1: 20, wchen2: 20, [login]: 18 });
  });

  it.each(['ada.jones@example.edu', 'bob@example.org', 'Ada Quill (bob)', 'Ada Quill Jones'])(
    'is refused for %s, who can be somebody else',
    async (name) => expect((await correctOne(name)).code).toBe(2),
  );
});
