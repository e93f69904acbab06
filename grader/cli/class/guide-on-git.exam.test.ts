/** Follows the instructor guide's way for Git, with twelve students and two assignments in the same repositories. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import papa from 'papaparse';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { labs } from '../../../labs/index.ts';
import { RAFTS, writeRepository } from '../../class/commits/repository.test-helper.ts';
import { newFolder } from '../../class/samples.test-helper.ts';
import { describeSlow, LONG_MS } from '../../testing/exam.test-helper.ts';

const guide = readFileSync('docs/teachers/instructor-guide.md', 'utf8');

/** The times of the guide's downloads. The labs are due on 30 November and 14 December, at 22:59 UTC. */
const DOWNLOADS: Readonly<Record<string, string>> = {
  'due-2A': '2026-11-30T23:05:00Z',
  'late-2A': '2026-12-09T09:00:00Z',
  'due-2B': '2026-12-14T23:05:00Z',
  'late-2B': '2026-12-23T09:00:00Z',
};

/** The day of the push in December, its Raft, and the day that it claims. Day 0 is 30 November. All are at noon. */
type Push = readonly [day: number, raft: keyof typeof RAFTS, claimed?: number];

const DILIGENT: readonly Push[] = [
  [0, 'electing'],
  [14, 'correct'],
];

/** The pushes of each repository, and the grades of its members in both columns. */
const CLASS: Readonly<Record<string, readonly [readonly Push[] | null, ...string[]]>> = {
  ada: [DILIGENT, '20', '20'],
  // Pushes notes a week later.
  bob: [
    [
      [0, 'electing'],
      [8, 'electing'],
      [14, 'correct'],
      [21, 'correct'],
    ],
    '20',
    '20',
  ],
  // Fixes his Raft after the last late day.
  cyd: [
    [
      [0, 'idle'],
      [8, 'correct'],
    ],
    '0',
    '20',
  ],
  dee: [
    [
      [2, 'electing'],
      [14, 'electing'],
      [15, 'correct'],
    ],
    '16',
    '18',
  ],
  // The last commit in time has a stray brace.
  eli: [
    [
      [-1, 'electing'],
      [0, 'broken'],
      [13, 'correct'],
    ],
    '20',
    '20',
  ],
  // Breaks the elections as she begins the next lab.
  fay: [
    [
      [0, 'electing'],
      [1, 'idle'],
      [14, 'correct'],
    ],
    '20',
    '20',
  ],
  // Never accepts the assignment, and never pushes.
  gus: [null, '0', '0'],
  hal: [[], '0', '0'],
  'ivy+jon': [DILIGENT, '20', '20'],
  // Has an extension of three days.
  kim: [
    [
      [4, 'electing'],
      [17, 'correct'],
    ],
    '18',
    '20',
  ],
  // Gives a late commit a false date, so the grade waits.
  lee: [
    [
      [-1, 'idle'],
      [3, 'electing', 0],
      [14, 'correct'],
    ],
    '',
    '20',
  ],
};

const LOGINS = Object.keys(CLASS).flatMap((members) => members.split('+'));
const noonOf = (day: number): string => new Date(Date.UTC(2026, 11, day, 12)).toISOString();

function writeDownload(folder: string, time: string): void {
  const scores = ['username,first_name,last_name,email,submission_tag,group'];
  for (const [members, [pushes]] of Object.entries(CLASS)) {
    const [owner = ''] = members.split('+');
    for (const login of members.split('+'))
      scores.push(`${login}-gh,${login},Doe,${login}@example.edu,,${pushes ? `${owner}-gh` : ''}`);
    if (pushes === null) continue;
    const commits = [[-20, 'skeleton'] as const, ...pushes]
      .filter(([day]) => noonOf(day) < time)
      .map(([day, raft, claimed = day]: Push) => ({
        time: noonOf(claimed),
        files: { ...RAFTS[raft], 'package.json': '{}', 'NOTES.md': `${owner} ${day}` },
      }));
    writeRepository(join(folder, `cs520-raft-${owner}-gh`), commits);
  }
  writeFileSync(join(folder, 'scores.csv'), scores.join('\n'));
}

/** The guide's course with one scenario in each lab, so that a grading is quick. */
function smallCourse(): string {
  const course = parse(/```yaml\n(.*?)```/s.exec(guide)?.[1] ?? '');
  course.late.extensions = { 'kim@example.edu': 3 };
  for (const { id, scenarios } of labs.filter((lab) => lab.id in course.labs))
    course.labs[id].drop = scenarios.slice(1).map((one) => one.id);
  return stringify(course);
}

/** Returns the options of Node.js that set the clock of a command. */
function clockAt(time: string): readonly string[] {
  const script = `const { now } = Date, shift = ${Date.parse(time)} - now(); Date.now = () => now() + shift;`;
  return ['--import', `data:text/javascript,${script}`];
}

async function followGuide(): Promise<void> {
  const term = newFolder();
  writeFileSync(join(term, 'course.yaml'), smallCourse());
  const [section = ''] = guide.slice(guide.indexOf('### On Git')).split(/\n##/);
  // A download from Classroom 50 has its own class list, so the guide says to leave that option out.
  const shown = section.replace(' --roster class.csv', '').match(/(?<=^ {4}raft-lab ).*/gm) ?? [];
  // The guide shows the commands for the first download, and says to repeat them for the others.
  const commands = Object.keys(DOWNLOADS).flatMap((name) =>
    shown.map((line) => line.replace('due-2A --lab 2A', `${name} --lab ${name.slice(-2)}`)),
  );
  const entries = new Map(LOGINS.map((login) => [login, ['', '']]));
  const exitCodes: unknown[] = [];
  let [said, time] = ['', ''];
  for (const command of commands) {
    const [, verb, download = ''] = command.split(' ');
    time = DOWNLOADS[download] ?? time;
    if (verb === 'grade') writeDownload(join(term, download), time);
    const rows = [...entries].map(
      ([login, grades], at) => `"Doe, ${login}",${4100 + at},,${login}@example.edu,A,${grades}`,
    );
    const head = [
      'Student,ID,SIS User ID,SIS Login ID,Section,Elections (1),Replication (2)',
      'Points Possible,,,,,20,20',
    ];
    writeFileSync(join(term, 'gradebook.csv'), [...head, ...rows].join('\n'));
    const words = [...clockAt(time), resolve('grader/cli/raft-lab.mjs'), ...command.split(' ')];
    const options = { cwd: term, reject: false, all: true } as const;
    const { exitCode, all } = await execa(process.execPath, words, options);
    exitCodes.push(exitCode);
    said += `$ ${command}\n${all}\n`;
    if (verb === 'grade') continue;
    expect([0, 3], said).toContain(exitCode);
    const text = readFileSync(join(term, 'import.csv'), 'utf8');
    for (const row of papa.parse<Record<string, string>>(text, { header: true }).data) {
      const grades = entries.get(row['SIS Login ID']?.slice(0, 3) ?? '') ?? [];
      for (const [at, column] of ['Elections (1)', 'Replication (2)'].entries())
        grades[at] = row[column] ? `${Number(row[column])}` : (grades[at] ?? '');
    }
  }
  const expected = Object.entries(CLASS).flatMap(([members, [, ...grades]]) =>
    members.split('+').map((login) => [login, grades]),
  );
  expect([...entries], said).toEqual(expected);
  expect(said.slice(said.lastIndexOf('$ class'))).toMatch(
    /lacked it\.\n {2}Doe, lee .*, lab 2A: .*1 grade waits/s,
  );
  // Only that doubt ever appears.
  expect(exitCodes, said).toEqual([0, 0, 0, 3, 0, 3, 0, 3]);
  expect(said.match(/\d+ grades? waits?/g)).toEqual(Array(3).fill('1 grade waits'));
  // Each download takes two commands.
  expect(commands).toHaveLength(2 * Object.keys(DOWNLOADS).length);
  expect(new Set(commands.join(' ').match(/--\w+/g)).size).toBe(4);
}

describeSlow('on Git', () => {
  it('the guide gives the right grades', followGuide, LONG_MS);
});
