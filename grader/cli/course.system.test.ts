import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { newFolder } from '../class/samples.test-helper.ts';
import { writeFiles } from '../output/folder.ts';
import { publicCourseFile } from '../publish/handout/students.ts';
import { ROOT } from '../sandbox/root.ts';
import { filesOfRelease } from '../testing/releases/releases.test-helper.ts';
import { printed, raftLab } from '../testing/run.test-helper.ts';
import { courseFileIn, openCourse } from './common/course.ts';
import { courseWith, text } from './course/course.test-helper.ts';

describe('course init', () => {
  it('writes the example and its schema, and never overwrites', async () => {
    const file = join(newFolder(), 'new/course.yaml');
    expect((await raftLab('course', 'init', file)).code).toBe(0);
    expect(text(file)).toContain('$schema=course.schema.json');
    expect(JSON.parse(text(file.replace('yaml', 'schema.json'))).required).toEqual(['version']);
    writeFileSync(file, 'mine');
    expect((await raftLab('course', 'init', file)).code).toBe(2);
    expect((await raftLab('course', 'init', file.replace('yaml', 'yml'))).code).toBe(2);
    expect(text(file)).toBe('mine');
  });
});

it('a folder has course.yml or course.yaml, but not both', () => {
  const folder = newFolder();
  expect(courseFileIn(folder)).toBeUndefined();
  writeFileSync(join(folder, 'course.yml'), '');
  expect(courseFileIn(folder)).toBe(join(folder, 'course.yml'));
  writeFileSync(join(folder, 'course.yaml'), '');
  expect(() => courseFileIn(folder)).toThrow('two course files');
});

it.each([
  [['lab', '2A', '--test', '2a.5'], 'course.yaml:3: the course drops 2A.5.'],
  [['grade', 'reference', '--scenario', '2A.5'], 'course.yaml:3: the course drops 2A.5.'],
  [['class', 'grade', 'docs', '--scenario', '2A.5'], 'the course drops 2A.5.'],
  [['class', 'grade', 'docs', '--lab', '2B'], 'Lab 2B does not count in this course. Labs: 2A.'],
])('%s is refused', async (args, message) => {
  const { code, text: said } = await raftLab(...args, ...courseWith('drop: 2A.5'));
  expect(said).toContain(message);
  expect(code).toBe(2);
});

it("a class is not graded with the students' copy", async () => {
  const { code, text: said } = await raftLab(
    'class',
    'grade',
    'docs',
    ...courseWith('withheld: 5'),
  );
  expect(said).toContain("is the students' copy");
  expect(code).toBe(2);
});

it('a dropped scenario that is still run is marked, and not counted', async () => {
  const { text: graded } = await raftLab(
    'grade',
    'skeleton',
    '--seeds=1',
    '--jobs=1',
    ...courseWith('drop: 2A.1'),
  );
  const rows = graded.match(/^(FAIL|ok {2}) 2A\..*/gm) ?? [];
  expect(rows.filter((row) => row.endsWith('(dropped)'))).toEqual([
    expect.stringContaining('2A.1 '),
  ]);
  const { text: checked } = await raftLab('course', 'check', ...courseWith('drop: 2A.1'));
  expect(checked).toContain(`100 points in ${rows.length - 1} scenarios`);
});

it('hint has the points of the course', async () => {
  const { text: said } = await raftLab('hint', '2A.1', ...courseWith('weight: 2'));
  expect(said).toContain('is worth 8 of 200 points');
});

it("the students' copy replaces an earlier copy, but not an instructor's file", async () => {
  const [, file] = courseWith('title: Votes');
  const out = newFolder();
  await printed(async () => {
    const course = await openCourse(file);
    if (course === null) throw new Error('there is no course');
    await writeFiles(out, await publicCourseFile(out, course));
    await writeFiles(out, await publicCourseFile(out, course));
    await expect(publicCourseFile(join(file, '..'), course)).rejects.toThrow('your own');
    return 0;
  });
  expect(text(join(out, 'course.yaml'))).toContain('title: Votes');
});

describe.each([
  { version: '0.1.0', bob: 106 },
  { version: '0.3.2', bob: 140 },
])('a course and the results of release $version', ({ version, bob }) => {
  it('report, rescore, merge and convert have the same new points', async () => {
    const at = filesOfRelease(version);
    const course = courseWith('title: Votes, weight: 2');
    const stored = text(at('results/submissions/bob/result.json'));
    expect((await raftLab('class', 'report', at('results'), ...course)).text).toContain('rescore');
    await raftLab('class', 'rescore', at('results'), '--out', at('new'), ...course);
    await raftLab('class', 'merge', at('part-1'), at('part-2'), '--out', at('all'), ...course);
    for (const folder of ['results', 'new', 'all']) {
      expect(text(at(`${folder}/grades.csv`))).toContain(`bob,200,${bob},${bob},`);
    }
    expect(text(at('results/submissions/bob/result.json'))).toBe(stored);
    for (const audience of ['student', 'after', 'staff']) {
      const feedback = text(at(`new/submissions/bob/${audience}.txt`));
      expect(feedback.match(/^Lab .*/gm)).toEqual([
        'Lab 2A Votes — bob',
        `Lab 2A Votes: ${bob} of 200 points`,
      ]);
      expect(/^2A\.\d+ [a-z-]+: /m.test(feedback)).toBe(audience !== 'student');
    }
    const file = at('new/submissions/bob/result.json');
    const converted = await raftLab('convert', file, '--to', 'gradescope', ...course);
    expect(converted.text).toContain(`"score": ${bob},`);
  });

  it('the feedback no longer reports a dropped scenario', async () => {
    const at = filesOfRelease(version);
    await raftLab(
      'class',
      'rescore',
      at('results'),
      '--out',
      at('new'),
      ...courseWith('drop: [2A.3, 2A.11]'),
    );
    expect(text(at('new/submissions/bob/staff.txt'))).not.toMatch(/^(FAIL| )? *2A\.(3|11) /m);
  });
});

describe('the gradebook', () => {
  const at = filesOfRelease('0.3.2');
  const course = courseWith(
    'due: 2026-11-30T23:59:00+01:00',
    'safetyCap: 50\nlate: {percentPerDay: 10, extensions: {bob: 1}}',
  );

  it.each([
    [[], 'bob,50,2,80,40,'],
    [['--safety-cap', '70'], 'bob,70,2,80,56,'],
    [['--due', '2026-12-05T00:00:00Z'], 'bob,50,0,100,50,'],
    [['--late', at('policy.json')], 'Leave out --late, or remove "late" from the course file.'],
  ])('follows the course, and each option but --late wins (%#)', async (options, row) => {
    const args = [at('results'), ...course, ...options, '--submitted', at('times.csv')];
    expect((await raftLab('class', 'gradebook', ...args)).text).toContain(row);
  });
});

it('a course file beside a Raft runs no code unless it is named', async () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, 'raft.ts'), '');
  writeFileSync(join(cwd, 'course.yml'), 'version: 1\nlabs: {2A: {private: own.ts}}');
  const args = [join(ROOT, 'grader/cli/raft-lab.mjs'), 'grade', '.'];
  const { exitCode, stderr } = await execa(process.execPath, args, { cwd, reject: false });
  expect(stderr).toContain('course.yml:2: this course file lies beside a Raft');
  expect(exitCode).toBe(2);
});
