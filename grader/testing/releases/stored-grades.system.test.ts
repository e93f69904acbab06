/** Today's kit gives the stored results of every lab the grades that their release gave. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import { raftLab } from '../run.test-helper.ts';
import { COURSE_RELEASES, filesOfRelease } from './releases.test-helper.ts';

const text = (path: string): string => readFileSync(path, 'utf8');
const RESULT = 'submissions/ada/result.json';

/** Each results folder, and the course file that fits it. */
const AS_GRADED = [
  ['plain', 'plain'],
  ['plain-trial', 'plain'],
  ['weighted', 'weighted'],
  ['trial', 'weighted'],
  ['private-results', 'private'],
  ['harmless', 'plain'],
  ['harmless-trial', 'plain'],
  ['together-raft', 'plain'],
  ['together-service', 'plain'],
] as const;

/** The fields that a copy adds to an old manifest. */
const LINKED = {
  version: 4,
  courseFile: expect.any(String),
  term: null,
  replaces: expect.any(Array),
  isFinal: true,
};

describe.each(COURSE_RELEASES)('the results of release %s', (version) => {
  const at = filesOfRelease(`${version}-labs`);
  const course = (name: string) => ['--course', at(`${name}.yaml`)];
  const stored = AS_GRADED.filter(([results]) => existsSync(at(results)));

  it.each(readdirSync(at('gradebooks')))('give the gradebook %s', async (file) => {
    const [results = '', name = ''] = file.replace('.csv', '').split('+');
    const out = ['--out', at(file), '--reasons', at(`${file}.reasons`)];
    const printed = await raftLab('class', 'gradebook', at(results), ...course(name), ...out);
    expect(printed.code, printed.text).toBe(0);
    expect(text(at(file))).toBe(text(at(`gradebooks/${file}`)));
    const isAsGraded = AS_GRADED.some((pair) => pair.join() === `${results},${name}`);
    expect(text(at(`${file}.reasons`)).includes('changed since the grading')).toBe(!isAsGraded);
  });

  it.each(stored)('in %s stay as they are with %s.yaml', async (results, name) => {
    const [from, copy] = [at(results), at(`${results}-copy`)];
    const grades = text(`${from}/grades.csv`);
    const report = await raftLab('class', 'report', from, ...course(name));
    expect(report.text).not.toMatch(/Note:|earlier points/);
    expect([report.code, text(`${from}/grades.csv`)]).toEqual([0, grades]);
    await raftLab('class', 'rescore', from, ...course(name), '--out', copy);
    const json = (path: string): object => JSON.parse(text(path));
    expect(json(`${copy}/${RESULT}`)).toEqual(json(`${from}/${RESULT}`));
    expect(json(`${copy}/manifest.json`)).toEqual({ ...json(`${from}/manifest.json`), ...LINKED });
    const convert = ['convert', `${from}/${RESULT}`, '--to', 'gradescope', '--out', at('out.json')];
    await raftLab(...convert, ...course(name));
    expect(JSON.parse(text(at('out.json'))).score).toBe(
      readResults(text(`${from}/${RESULT}`)).earned,
    );
  });

  it('are rescored as that release did it, and can be rescored again', async () => {
    await raftLab('class', 'rescore', at('plain'), ...course('weighted'), '--out', at('again'));
    expect(await raftLab('class', 'compare', at('weighted'), at('again'))).toEqual({
      code: 0,
      text: 'Unchanged grades: 1. Changed: 0.\n',
    });
    await raftLab(
      'class',
      'gradebook',
      at('again'),
      ...course('changed'),
      '--out',
      at('again.csv'),
    );
    expect(text(at('again.csv'))).toBe(text(at('gradebooks/plain+changed.csv')));
  });

  it('are merged with their points', async () => {
    const own = filesOfRelease(`${version}-labs`);
    const manifest = JSON.parse(text(own('weighted/manifest.json')));
    const shard = { index: 1, of: 1, class: '' };
    writeFileSync(own('weighted/manifest.json'), JSON.stringify({ ...manifest, shard }));
    await raftLab('class', 'merge', own('weighted'), ...course('weighted'), '--out', own('merged'));
    expect(text(own('merged/grades.csv'))).toBe(text(own('weighted/grades.csv')));
    expect(JSON.parse(text(own('merged/manifest.json')))).toEqual({ ...manifest, ...LINKED });
  });
});

describe('a grade of 0.8.0 that broke only a harmless rule', () => {
  const at = filesOfRelease('0.8.0-labs');

  it('keeps the loss of each failed scenario, and has no cap', () => {
    const { earned, labs } = readResults(text(at(`harmless/${RESULT}`)));
    const failed = labs.flatMap((lab) => lab.scenarios).filter((one) => one.verdict !== 'passed');
    const lost = { earned: 0, violation: { rule: { id: 'hears-newer-terms', caps: false } } };
    expect(failed).toMatchObject([
      { id: '2A.24', points: 3, ...lost },
      { id: '2A.41', points: 10, ...lost },
    ]);
    expect({ earned, labs }).toMatchObject({ earned: 87, labs: [{ earned: 87, cap: null }] });
  });

  it.each([
    ['plain', 87],
    ['changed', 62.4],
    ['harmless-changed', 181.3],
  ])('is rescored with %s.yaml to %d points', async (name, earned) => {
    const args = ['--course', at(`${name}.yaml`), '--out', at(`as-${name}`)];
    const printed = await raftLab('class', 'rescore', at('harmless'), ...args);
    expect(printed.code, printed.text).toBe(0);
    expect(readResults(text(at(`as-${name}/${RESULT}`))).earned).toBe(earned);
  });
});

describe('a grade of 0.9.0 with a deduction', () => {
  const at = filesOfRelease('0.9.0-labs');

  it.each([
    ['harmless', { points: 100, earned: 96, deduction: 4 }],
    ['harmless-trial', { points: 5, earned: 3, deduction: 2 }],
  ])('in %s keeps its points', (results, lab) => {
    const grade = readResults(text(at(`${results}/${RESULT}`)));
    expect(grade).toMatchObject({ earned: lab.earned, labs: [{ ...lab, cap: null }] });
  });

  it.each([
    ['harmless', 'changed', 67.2],
    ['harmless', 'harmless-changed', 196],
    ['harmless-trial', 'changed', 15.7],
    ['harmless-trial', 'harmless-changed', 6.4],
  ])('in %s is rescored with %s.yaml to %d points', async (results, name, earned) => {
    const out = at(`${results}+${name}`);
    const args = ['--course', at(`${name}.yaml`), '--out', out];
    const printed = await raftLab('class', 'rescore', at(results), ...args);
    expect(printed.code, printed.text).toBe(0);
    expect(readResults(text(`${out}/${RESULT}`)).earned).toBe(earned);
  });
});

describe('labs that 0.14.0 graded together', () => {
  const at = filesOfRelease('0.14.0-labs');

  // The course drops 2A.1, 3B.1 and 3C.9. Of these, only 3C.9 no longer costs other scenarios their points.
  it.each([
    { results: 'together-raft', student: 'ada', id: '2B', earned: 0, causes: ['2A.1'] },
    { results: 'together-service', student: 'ada', id: '3C', earned: 0, causes: ['3B.1'] },
    { results: 'together-service', student: 'cy', id: '3C', earned: 83.2, causes: [] },
  ])(
    'rescore lab $id of $student as 0.14.0 did, if a course drops basic scenarios',
    async ({ results, student, id, earned, causes }) => {
      const out = at(`${results}-for-${student}`);
      const args = ['--course', at('basics-dropped.yaml'), '--out', out];
      const printed = await raftLab('class', 'rescore', at(results), ...args);
      expect(printed.code, printed.text).toBe(0);
      const { labs } = readResults(text(`${out}/submissions/${student}/result.json`));
      const lab = labs.find((one) => one.id === id) ?? expect.fail(`no lab ${id}`);
      const failedBasics = new Set(lab.scenarios.flatMap(({ failedBasis }) => failedBasis ?? []));
      expect([lab.earned, [...failedBasics]]).toEqual([earned, causes]);
    },
  );
});

describe.each([
  { version: '0.10.0', labs: ['2A', '2B'] },
  { version: '0.14.0', labs: ['2A', '2B'] },
])('a term of $version', ({ version, labs }) => {
  const files = filesOfRelease(`${version}-labs`);
  const at = (path: string) => files(`term/${path}`);

  it.each([
    ['import.csv', ['--course', at('course.yaml'), '--export', at('gradebook.csv')]],
    ['table.csv', ['--course', at('changed.yaml')]],
  ])('gives the same %s', async (file, args) => {
    const results = labs.map((lab) => at(`results-${lab}`));
    const times = ['--submitted', ...labs.map((lab) => at(`times-${lab}.csv`))];
    await raftLab('class', 'gradebook', ...results, ...times, ...args, '--out', at(`now-${file}`));
    expect(text(at(`now-${file}`))).toBe(text(at(file)));
  });
});

it.each([
  ['0.10.0', 'results-slow/submissions/gus', 63, 'did not run, because earlier runs hung'],
  ['0.10.0', 'results-loop/submissions/hal', 4, 'did not run, because earlier runs hung'],
  ['0.14.0', 'results-2A/submissions/marshbob_4102', 54.2, '−2 points: the deduction'],
  ['0.14.0', 'results-2B/submissions/李明_4105', 200, '−1.5 points: hidden tests earned nothing'],
])(
  'in the term of %s, %s keeps %d points and their reason',
  async (version, folder, score, why) => {
    const at = filesOfRelease(`${version}-labs`);
    const args = ['--to', 'gradescope', '--out', at('now.json')];
    await raftLab('convert', at(`term/${folder}/result.json`), ...args);
    const output = expect.stringContaining(why);
    expect(JSON.parse(text(at('now.json')))).toMatchObject({ score, output });
  },
);

describe('lab 2F of 0.6.0, which has gained scenarios since', () => {
  const at = filesOfRelease('0.6.0-labs');
  const gradebook = async (labs: string, ...results: string[]) => {
    writeFileSync(at('own.yaml'), `version: 1\nlabs: { ${labs} }`);
    const args = ['--course', at('own.yaml'), '--out', at('own.csv')];
    const printed = await raftLab('class', 'gradebook', at('2F'), ...results, ...args);
    return { ...printed, row: printed.code !== 2 ? text(at('own.csv')).split(/\r?\n/)[1] : null };
  };

  it.each([
    ['2F: { due: 2026-11-30 23:59 Europe/Berlin }', false],
    ['2F: { drop: [2F.28, 2F.29, 2F.30, 2F.31, 2F.32] }', false],
    ['2F: { weights: { 2F.30: 2 } }', true],
  ])('keeps its 83 points with %s', async (labs, isNoted) => {
    const { row, text: printed } = await gradebook(labs);
    expect(row).toBe('ada,83,0,100,83,100,83');
    expect(printed.includes('has no result for')).toBe(isNoted);
  });

  it('refuses a scenario that no version has', async () => {
    expect(await gradebook('2F: { drop: [2F.999] }')).toMatchObject({
      code: 2,
      text: expect.stringContaining('lab 2F has no scenario "2F.999"'),
    });
  });

  it('shares a gradebook with lab 2A of 0.4.0', async () => {
    const other = filesOfRelease('0.4.0')('results');
    expect((await gradebook('2A: {}, 2F: {}', other)).row).toMatch(/^ada,.*,83,200,183$/);
  });
});
