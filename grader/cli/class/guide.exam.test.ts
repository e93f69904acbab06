/** Follows the instructor guide through a whole term, with real gradings. */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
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

/** The grades on the platform, by lab and student. */
type Entries = Readonly<Record<string, string[]>>;

const extensionOf = (zip: string, student: number): string | undefined =>
  student === 1 && zip !== 'second.zip' ? '2026-12-03 23:59' : undefined;

function lateDays(zip: string, student: number): number {
  const due = extensionOf(zip, student) ?? assignmentOf(zip).due;
  const time = DOWNLOADS[zip]?.[student]?.time ?? due;
  return Math.max(0, Math.ceil((Date.parse(`${time}Z`) - Date.parse(`${due}Z`)) / 86_400_000));
}

function writeSubmissions(term: Term, zip: string, isCanvas: boolean, raft: string): void {
  const files = NAMES.flatMap((name, at) => {
    const upload = DOWNLOADS[zip]?.[at];
    if (!upload) return [];
    const owner = name.toLowerCase().split(' ').reverse().join('');
    // A later upload has a higher number.
    const number = `${upload.time.replace(/\D/g, '')}${at}`;
    const path = isCanvas
      ? `${owner}_${lateDays(zip, at) > 0 ? 'LATE_' : ''}410${at}_${number}_raft.ts`
      : `${name}_${assignmentOf(zip).number}0${at}_assignsubmission_file/raft.ts`;
    return [[path, strToU8(upload.isBroken ? 'export const = ;' : raft)]];
  });
  term.write(zip, Buffer.from(zipSync(Object.fromEntries(files))));
}

function writeWorksheet(term: Term, zip: string, entries: Entries): void {
  const { lab, number, due } = assignmentOf(zip);
  const head =
    'Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission)';
  const rows = NAMES.map((name, at) => {
    const extension = extensionOf(zip, at);
    const time = DOWNLOADS[zip]?.[at]?.time ?? '-';
    const hours = Math.floor((Date.parse(`${time}Z`) - Date.parse(`${due}Z`)) / 3_600_000);
    const late = hours > 0 ? ` - ${hours >= 24 ? '1 day ' : ''}${hours % 24} hours late` : '';
    const status =
      time === '-'
        ? `No submission - Assignment is overdue by: ${zip === 'first.zip' ? 6 : 7} days`
        : `Submitted for grading${extension ? ` - Extension granted until: ${extension}` : late}`;
    return `Participant ${number}0${at},${name},${loginOf(name)}@example.edu,${status},${entries[lab]?.[at]},20.00,${time}`;
  });
  term.write(`sheet-${lab}.csv`, [head, ...rows].join('\n'));
}

function writeExport(term: Term, entries: Entries): void {
  const head =
    'Student,ID,SIS User ID,SIS Login ID,Section,Elections (1),Replication (2)\nPoints Possible,,,,,20,20';
  const rows = NAMES.map(
    (name, at) =>
      `${name},410${at},S${at},${loginOf(name)},A,${entries['2A']?.[at]},${entries['2B']?.[at]}`,
  );
  term.write('gradebook.csv', [head, ...rows].join('\n'));
}

/** Enters the grades of the import. Canvas deducts 10 % of the column for each late day. */
function importGrades(term: Term, zip: string, isCanvas: boolean, entries: Entries): void {
  const { lab, title, number } = assignmentOf(zip);
  const text = readFileSync(term.at('import.csv'), 'utf8');
  const { data } = papa.parse<Record<string, string>>(text, { header: true });
  for (const [at, name] of NAMES.entries()) {
    const row = data.find((one) => Object.values(one).includes(name));
    const grade = row?.[isCanvas ? `${title} (${number})` : 'Grade'];
    if (grade === undefined) continue;
    const penalty = isCanvas ? 2 * lateDays(zip, at) : 0;
    entries[lab]?.splice(at, 1, `${Math.max(0, Number(grade) - penalty)}`);
  }
}

/** The guide's course, with one scenario in each lab, so that a grading is quick. */
function smallCourse(section: string): string {
  const course = parse(/```yaml\n(.*?)```/s.exec(guide)?.[1] ?? '');
  Object.assign(course, parse(/`(late: .*)`/.exec(section)?.[1] ?? '{}'));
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
  const run = (words: readonly string[], cwd = term.at('')) =>
    spawnSync(process.execPath, [resolve('grader/cli/raft-lab.mjs'), ...words], {
      cwd,
      encoding: 'utf8',
    });
  const [section = ''] = guide.slice(guide.indexOf(`### On ${platform}`)).split(/\n##/);
  term.write('course.yaml', smallCourse(section));
  const commands = section.match(/(?<=^ {4}raft-lab ).*/gm) ?? [];
  const entries: Entries = { '2A': NAMES.map(() => ''), '2B': NAMES.map(() => '') };

  // The guide shows the commands for the first download, and says to repeat them for the others.
  const ofTerm = Object.keys(DOWNLOADS).flatMap((name) =>
    commands.map((line) =>
      line.replace('first.zip', name).replaceAll('2A', assignmentOf(name).lab),
    ),
  );
  let zip = '';
  for (const words of ofTerm.map((line) => line.split(' '))) {
    const isGrading = words[1] === 'grade';
    if (isGrading) {
      zip = words[2] ?? '';
      writeSubmissions(term, zip, isCanvas, raft);
      if (isCanvas) writeExport(term, entries);
      else writeWorksheet(term, zip, entries);
    } else if (zip === 'again.zip' && !isCanvas) {
      const copy = new Term();
      cpSync(term.at(''), copy.at(''), { recursive: true });
      writeWorksheet(copy, zip, { '2A': entries['2A']?.with(3, '5') ?? [] });
      const { status, stderr } = run(words, copy.at(''));
      expect(status).toBe(3);
      const doubt = stderr.slice(stderr.indexOf('The gradebook has'));
      expectQuote({ page, after: 'the second import ends' }, doubt);
    }
    const { status, stdout, stderr } = run(words);
    expect(status, stdout + stderr).toBe(0);
    if (!isGrading) importGrades(term, zip, isCanvas, entries);
  }
  const zero = isCanvas ? '0' : '0.00001';
  expect(entries).toEqual({ '2A': ['16', '20', zero, '18'], '2B': ['20', zero, '18', zero] });
  const flags = new Set(commands.join(' ').match(/--\w+/g));
  expect([commands.length, flags.size]).toEqual([2, isCanvas ? 5 : 4]);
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
