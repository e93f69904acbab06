import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { folderWith, privateFile } from '../grade/private/private.test-helper.ts';
import { publicCourseFile } from '../publish/handout/students.ts';
import { raftLab } from '../testing/run.test-helper.ts';
import { openCourse } from './common/course.ts';

const COMMAND = fileURLToPath(new URL('raft-lab.mjs', import.meta.url));
const REFERENCE = fileURLToPath(new URL('../../reference', import.meta.url));
const COURSE = 'version: 1\nlabs:\n  2A:\n    private: [mine.ts]\n';

/** A new folder with a course that has one private scenario. */
function courseWith(fields?: string): string {
  return folderWith({ 'course.yaml': COURSE, 'mine.ts': privateFile(fields) });
}

/** Runs a command in a process of its own, because playing changes built-in objects. */
async function inFolder(cwd: string, ...args: readonly string[]) {
  const options = { cwd, reject: false, all: true, env: { NO_COLOR: '1' } } as const;
  const { exitCode, all } = await execa(process.execPath, [COMMAND, ...args], options);
  return { code: exitCode, text: all };
}

describe('course check', () => {
  it('prints what a course gives', async () => {
    const course = `version: 1
labs:
  2A: { title: Elections, weight: 2, due: 2026-11-30T23:59:00Z, drop: [2A.1, 2A.5], weights: { 2A.3: 2 } }
late: { percentPerDay: 10, daysMax: 5 }
gradebook: [{ column: Project 1, points: 20 }]
`;
    const file = join(folderWith({ 'course.yaml': course }), 'course.yaml');
    const { code, text } = await raftLab('course', 'check', '--course', file);
    expect(text).toMatch(
      /^Lab 2A Elections: 200 points in \d+ scenarios, due 2026-11-30T23:59:00Z$/m,
    );
    expect(text).toMatch(/^ {2}2A\.3 [\w-]+: weight 2, [\d.]+ points\n {2}Dropped: 2A\.1, 2A\.5$/m);
    expect(text.match(/\S+ is still run/g)).toEqual(['2A.1 is still run']);
    expect(text).toContain('Late: 10% per day, no points after 5 days');
    expect(text).toContain('Gradebook column "Project 1": 2A, scaled to 20 points');
    expect(code).toBe(0);
  });

  it('warns of a missing due date, and the file stays valid', async () => {
    const folder = folderWith({
      'course.yaml': 'version: 1\nlate: { percentPerDay: 10 }\nlabs: [2A]',
    });
    const { code, text } = await raftLab(
      'course',
      'check',
      '--course',
      join(folder, 'course.yaml'),
    );
    expect([code, text]).toEqual([0, expect.stringMatching(/lab 2A has no due date.*\n.*valid/)]);
  });

  it('names the line of the course file for a missing file of scenarios', async () => {
    const file = join(folderWith({ 'course.yaml': COURSE }), 'course.yaml');
    const { code, text } = await raftLab('course', 'check', '--course', file);
    expect([code, text]).toEqual([2, expect.stringMatching(/course\.yaml:4: there is no file /)]);
  });

  it("refuses to make a students' folder that contains private scenarios", async () => {
    const students = courseWith();
    const course = COURSE.replace('mine.ts', JSON.stringify(join(students, 'mine.ts')));
    const file = join(folderWith({ 'course.yaml': course }), 'course.yaml');
    rmSync(join(students, 'course.yaml'));
    const applied = await openCourse(file);
    await expect(applied && publicCourseFile(students, applied)).rejects.toThrow(
      /lies in the students' folder/,
    );
  });
});

describe('private scenarios', () => {
  it('are played on all correct Rafts: the example is fair, and one that forbids a no-op is not', async () => {
    const hasty = `setup: cluster(3), play(world) {
      if (world.lastIndex(aLeader(world)) > 0) world.wrong(RULE, 'the log is not empty');
    }`;
    const folder = folderWith({ 'hasty.ts': privateFile(hasty, '2A.HASTY') });
    await inFolder(folder, 'course', 'init');
    const file = join(folder, 'course.yaml');
    const example = readFileSync(file, 'utf8');
    writeFileSync(file, example.replace(/# (private: \[.*)\]/, '$1, hasty.ts]'));
    const { code, text } = await inFolder(folder, 'course', 'check', '--seeds', '1');
    expect(text).toMatch(/on the reference and its \d+ variants/);
    expect(text).toMatch(/^ok {5}2A\.P1 old-leader-returns: passed by \d+ Rafts/m);
    expect(text).toMatch(
      /^UNFAIR 2A\.HASTY secret-name \(hasty\.ts:7\): .*\n {2}[\w-]+, seed 1: wrong: secret-rule: the log is not empty$/m,
    );
    expect(code).toBe(1);
  });

  it('are played by lab', async () => {
    const args = ['lab', '2A', '--test', '2A.P1', '--folder', REFERENCE];
    const { code, text } = await inFolder(
      courseWith(`play(world) { world.wrong(RULE, 'seen'); }`),
      ...args,
    );
    expect([code, text]).toEqual([1, expect.stringContaining('secret-sentence')]);
  });

  it.each([
    [['lab', '2A', '--test', '2A.P1', '--folder', REFERENCE]],
    [['course', 'check', '--raft', REFERENCE]],
  ])('that throw end %j with their place', async (args) => {
    const { code, text } = await inFolder(courseWith('play() { null.field; }'), ...args);
    expect(text).toMatch(/^error: mine\.ts:9: the private scenario 2A\.P1 throws TypeError/m);
    expect(code).toBe(2);
  });
});
