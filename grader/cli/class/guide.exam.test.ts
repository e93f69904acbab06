/** Follows the instructor guide through a whole term, with real gradings. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build } from 'esbuild';
import { strToU8, zipSync } from 'fflate';
import papa from 'papaparse';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { allLabs } from '../../../labs/optional.ts';
import { describeSlow, LONG_MS, shard } from '../../testing/exam.test-helper.ts';
import { expectQuote } from '../../testing/quotes.test-helper.ts';
import { Term } from './term.test-helper.ts';

const page = 'docs/teachers/instructor-guide.md';
const guide = readFileSync(page, 'utf8');

const NAMES = ['Bob Marsh', 'Cyd Fern', 'Dee Reed', 'Eli Stone'];
const loginOf = (name: string): string => name.slice(0, 3).toLowerCase();

interface GuideUpload {
  readonly time: string;
  readonly isBroken?: true;
}

/** Bob is two days late, Cyd has an extension, and Dee hands in nothing. Eli's first upload does not compile. */
const FIRST = [{ time: '2026-12-02 09:30' }, { time: '2026-12-02 20:00' }, null] as const;
const DOWNLOADS: Readonly<Record<string, readonly (GuideUpload | null)[]>> = {
  'first.zip': [...FIRST, { time: '2026-11-30 23:00', isBroken: true }],
  'again.zip': [...FIRST, { time: '2026-12-01 18:00' }],
  'second.zip': [{ time: '2026-12-14 23:59' }, null, { time: '2026-12-15 08:00' }, null],
};

const assignmentOf = (zip: string) =>
  zip === 'second.zip'
    ? { lab: '2B', title: 'Replication', number: 2, due: '2026-12-14 23:59' }
    : { lab: '2A', title: 'Elections', number: 1, due: '2026-11-30 23:59' };

const extensionOf = (zip: string, student: number): string | undefined =>
  student === 1 && zip !== 'second.zip' ? '2026-12-03 23:59' : undefined;

/** Writes the downloads of an assignment: its submissions, and the list with their times. */
function download(
  term: Term,
  zip: string,
  { isCanvas, raft }: { isCanvas: boolean; raft: string },
) {
  const { lab, title, number, due } = assignmentOf(zip);
  const files: Record<string, Uint8Array> = {};
  const sheet = [
    'Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission)',
  ];
  const report = ['Student Name,Student ID,Assignment Name,Due Date,Submitted Date'];
  for (const [at, name] of NAMES.entries()) {
    const [upload, extension] = [DOWNLOADS[zip]?.[at], extensionOf(zip, at)];
    const status = `Submitted for grading${extension ? ` - Extension granted until: ${extension}` : ''}`;
    sheet.push(
      `Participant ${number}0${at},${name},${loginOf(name)}@example.edu,${status},,20.00,${upload?.time ?? '-'}`,
    );
    if (!upload) continue;
    const isLate = upload.time > (extension ?? due);
    if (isLate) report.push(`${name},410${at},${title},${due},${upload.time}`);
    const onCanvas = `${name.toLowerCase().split(' ').reverse().join('')}_${isLate ? 'LATE_' : ''}410${at}_90${number}${at}_raft.ts`;
    const path = isCanvas ? onCanvas : `${name}_${number}0${at}_assignsubmission_file/raft.ts`;
    files[path] = strToU8(upload.isBroken ? 'export const = ;' : raft);
  }
  term.write(zip, Buffer.from(zipSync(files)));
  term.write(isCanvas ? 'late.csv' : `sheet-${lab}.csv`, (isCanvas ? report : sheet).join('\n'));
}

function exportText(grades: readonly (readonly string[])[], isCanvas: boolean): string {
  const head = isCanvas
    ? 'Student,ID,SIS User ID,SIS Login ID,Section,Elections (1),Replication (2)\nPoints Possible,,,,,20,20'
    : 'First name,Last name,Email address,Assignment: Elections (Real),Assignment: Replication (Real),Last downloaded from this course';
  const rows = NAMES.map((name, at) =>
    isCanvas
      ? `${name},410${at},S${at},${loginOf(name)},A,${grades[at]}`
      : `${name.replace(' ', ',')},${loginOf(name)}@example.edu,${grades[at]},1797000000`,
  );
  return [head, ...rows].join('\n');
}

/** The guide's course, with one scenario in each lab, so that a grading is quick. */
function smallCourse(): string {
  const course = parse(/```yaml\n(.*?)```/s.exec(guide)?.[1] ?? '');
  for (const { id, scenarios } of allLabs.filter((lab) => lab.id in course.labs))
    course.labs[id].drop = scenarios.slice(1).map((one) => one.id);
  return stringify(course);
}

async function followGuide(platform: string): Promise<void> {
  const [term, isCanvas] = [new Term(), platform === 'Canvas'];
  const bundle = await build({
    entryPoints: ['reference/raft.ts'],
    bundle: true,
    format: 'esm',
    write: false,
  });
  const raft = bundle.outputFiles[0]?.text ?? '';
  const run = (words: readonly string[]) =>
    spawnSync(process.execPath, [resolve('grader/cli/raft-lab.mjs'), ...words], {
      cwd: term.at(''),
      encoding: 'utf8',
    });
  term.write('course.yaml', smallCourse());
  const [section = ''] = guide.slice(guide.indexOf(`### On ${platform}`)).split(/\n##/);
  const commands = section.match(/(?<=^ {4}npx raft-lab ).*/gm) ?? [];
  const grades = NAMES.map(() => ['', '']);

  for (const words of commands.map((line) => line.split(' '))) {
    const zip = words.find((word) => word.endsWith('.zip'));
    if (zip !== undefined) download(term, zip, { isCanvas, raft });
    term.write('gradebook.csv', exportText(grades, isCanvas));
    if (words.includes('--replace') && !isCanvas) {
      const { status, stderr } = run(words.slice(0, -2));
      expect(status).toBe(3);
      expectQuote(
        { page, after: 'without `--replace`' },
        stderr.slice(stderr.indexOf('The gradebook has')),
      );
    }
    const { status, stdout, stderr } = run(words);
    expect(status, stdout + stderr).toBe(0);
    if (zip !== undefined) continue;
    const imported = papa.parse<Record<string, string>>(
      readFileSync(term.at('import.csv'), 'utf8'),
      { header: true },
    );
    for (const [at, name] of NAMES.entries()) {
      const row = imported.data.find((one) => Object.values(one).join().includes(loginOf(name)));
      for (const [head, grade] of Object.entries(row ?? {})) {
        const column = ['Elections', 'Replication'].findIndex((title) => head.includes(title));
        if (column !== -1) grades[at]?.splice(column, 1, grade);
      }
    }
  }
  expect(grades.map(String)).toEqual(['16,20', '20,0', '0,18', '18,0']);
  const flags = new Set(commands.join(' ').match(/--\w+/g));
  expect([commands.length, flags.size]).toEqual([6, isCanvas ? 6 : 5]);
  if (isCanvas) return;
  const { stdout } = run(['class', 'gradebook', '--lab', '2A', '--student', 'Bob Marsh']);
  expectQuote({ page, after: 'If Bob asks' }, stdout);
}

it.each(shard(['Moodle'], ['Moodle']))(
  'the guide gives the right grades on %s',
  { timeout: LONG_MS, tags: 'renew' },
  (platform) => followGuide(platform),
);

describeSlow('on Canvas', () => {
  it('the guide gives the right grades', () => followGuide('Canvas'), LONG_MS);
});
