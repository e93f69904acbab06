/** `class grade` without `--out`, through the downloads of a term. The Rafts do not compile, which is quick to grade. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { ResultsDirectory } from '../../class/directory.ts';
import { newFolder } from '../../class/samples.test-helper.ts';
import { readTermFacts } from '../../class/term-file/store.ts';
import { recordedTimes } from '../../class/uploads/uploads.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

// These steps take most of the time of a small grading, and other tests cover them.
vi.mock('../doctor.ts', async (original) => ({ ...(await original()), checkGrading: vi.fn() }));
vi.mock('../../publish/handout/fingerprints.ts', () => ({ referenceFingerprints: () => [] }));

const COURSE = `version: 3
labs:
  2A: { due: 2026-11-30 23:59 Europe/Berlin }
  2B: { due: 2026-12-14 23:59 Europe/Berlin }
`;

function newTerm(term = newFolder()) {
  const at = (name: string): string => join(term, name);
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
  };
  write('course.yaml', COURSE);
  /** Grades a download with these files, and expects the exit code. */
  const grade = async (code: number, files: Record<string, string>, ...options: string[]) => {
    rmSync(at('download'), { recursive: true, force: true });
    for (const [name, text] of Object.entries(files)) write(`download/${name}`, `} // ${text}`);
    const lab = options.includes('--scenario') ? [] : ['--scenario', '2A.1'];
    const common = ['--course', at('course.yaml'), '--sandbox', 'ses', '--jobs', '1', ...lab];
    const result = await raftLab('class', 'grade', at('download'), ...common, ...options);
    expect(result.code, result.text).toBe(code);
    return result.text;
  };
  const folders = () => readdirSync(term).filter((name) => name.startsWith('results'));
  const graded = async (results: string, id: string) => ({
    ...(await (await ResultsDirectory.open(at(results))).readRecord(id)),
    code: readFileSync(at(`${results}/submissions/${id}/code/raft.ts`), 'utf8').slice(5),
  });
  /** Writes a worksheet with a row such as `1,Ada Quill,Red,2` for an upload on 2 December. */
  const sheet = (...rows: string[]): string[] => {
    const lines = rows.map((row) => {
      const [number, name, group, day] = row.split(',');
      return `Participant ${number},${name},Submitted,${group},,20.00,2026-12-0${day} 09:30`;
    });
    const head = 'Identifier,Full name,Status,Group,Grade,Maximum grade,Last modified (submission)';
    write('sheet.csv', [head, ...lines].join('\n'));
    return ['--roster', at('sheet.csv')];
  };
  return { term, at, grade, folders, graded, sheet };
}

it('on Canvas, a repair and a newer upload outlast older downloads', async () => {
  const { term, grade, folders, graded } = newTerm();
  const first = { 'ada_1_901_raft.ts': 'first', 'eli_LATE_2_902_raft.ts': 'typo' };
  await grade(0, first);
  expect(await grade(0, first)).toContain('Nothing has changed');
  const repaired = await grade(0, { 'eli_LATE_2_902_raft.ts': 'repaired' }, '--downloaded', 'now');
  expect(await graded('results-2A-2', 'eli_2')).not.toHaveProperty('previous');
  // A folder with one repair does not show who is still missing.
  expect(repaired).toContain('its time gives nobody a 0');
  expect((await readTermFacts(term)).downloads.map(({ time }) => time)).toEqual([null, null]);

  // Ada hands in again, and Eli has got an extension.
  const second = { 'ada_LATE_1_903_raft.ts': 'second', 'eli_2_902_raft.ts': 'typo' };
  expect(await grade(0, second)).toContain('Graded 1 submission, reused 1.');
  const repair = { code: 'repaired', isRepaired: true, isLate: false };
  expect(await graded('results-2A-3', 'eli_2')).toMatchObject(repair);
  expect(await grade(0, first, '--whole-class')).toMatch(
    /Nothing has changed.*stays: ada_1, eli_2/s,
  );

  await grade(0, { 'eli_LATE_2_904_raft-1.ts': 'typo' });
  expect(await graded('results-2A-4', 'eli_2')).toMatchObject({ code: 'typo', isLate: true });
  expect(await graded('results-2A-4', 'eli_2')).not.toHaveProperty('isRepaired');

  expect(await grade(2, second, '--scenario', '2B.1')).toContain('is an upload of lab 2A');
  const ofNextLab = { 'ada_1_905_raft.ts': 'second', 'eli_2_906_raft.ts': 'next' };
  expect(await grade(2, ofNextLab)).toContain('seems to be from another assignment');
  await grade(0, ofNextLab, '--scenario', '2B.1');
  expect(folders()).toEqual(['2A', '2A-2', '2A-3', '2A-4', '2B'].map((one) => `results-${one}`));
});

it('on Moodle, a repair gets its time when it is declared', async () => {
  const { grade, graded, sheet } = newTerm();
  const upload = (code: string, number = 1) => ({
    [`Ada Quill_${number}_assignsubmission_file/raft.ts`]: code,
  });
  const timesIn = async (results: string) => recordedTimes(await graded(results, 'Ada Quill_1'));
  await grade(0, upload('typo'), ...sheet('1,Ada Quill,,2'));
  await grade(0, upload('repaired'), ...sheet('1,Ada Quill,,2'));
  expect(await timesIn('results-2A-2')).toEqual([]);
  expect(await grade(0, upload('typo'), ...sheet('1,Ada Quill,,2'))).toContain(
    'Nothing has changed',
  );
  await grade(0, upload('typo'), ...sheet('1,Ada Quill,,2'), '--repaired', 'Ada Quill');
  expect(await timesIn('results-2A-3')).toContain('2026-12-02 09:30');
  expect((await graded('results-2A-3', 'Ada Quill_1')).code).toBe('repaired');

  expect(await grade(2, upload('older'), ...sheet('1,Ada Quill,,1'))).toContain('earlier upload');
  const newer = sheet('1,Ada Quill,,3');
  expect(await grade(2, upload('new'), ...newer, '--repaired', 'Ada Quill')).toContain('handed in');
  await grade(0, upload('typo'), ...newer);
  expect(await timesIn('results-2A-4')).toEqual(['2026-12-03 09:30']);

  expect(await grade(2, upload('next', 7))).toContain('has other participant numbers');
  expect(await grade(2, upload('typo'), '--scenario', '2B.1')).toContain('is an upload of lab 2A');
});

it("the folders of Moodle's groups are linked to their assignment by the worksheet and the code", async () => {
  const { grade, sheet } = newTerm();
  const uploads = (red: string) => ({
    'Red_1_assignsubmission_file/raft.ts': red,
    'Blue_2_assignsubmission_file/raft.ts': 'blue',
  });
  const first = () => sheet('11,Ada Quill,Red,1', '12,Bob Marsh,Blue,1');
  const second = () => sheet('21,Ada Quill,Red,5', '22,Bob Marsh,Blue,5');
  const next = ['--scenario', '2B.1'];
  expect(await grade(0, uploads('red'), ...first())).toContain('nothing shows that the worksheet');
  expect(await grade(2, uploads('new'), ...first(), ...next)).toContain('the worksheet of lab 2A');
  expect(await grade(2, uploads('new'), ...second())).toContain('has other participant numbers');
  expect(await grade(2, uploads('red'), ...second(), ...next)).toContain('is an upload of lab 2A');
  await grade(0, uploads('new'), ...second(), ...next);
});

it('a trial binds nothing and replaces nothing, and the folder "results" has the latest grades', async () => {
  const { at, grade, folders, graded } = newTerm();
  await grade(0, { 'ada/raft.ts': 'first' }, '--seeds', '1', '--out', at('results'));
  expect(await grade(0, { 'ada/raft.ts': 'first' })).toContain('Graded 1 submission, reused 0.');
  expect(await grade(2, { 'ada/raft.ts': 'first' }, '--seeds', '1')).toContain('A trial with');
  await grade(0, { 'ada/raft.ts': 'second' });
  // The same command finishes an update that was stopped.
  for (const name of ['grades.csv', 'submissions/ada'])
    rmSync(at(`results/${name}`), { recursive: true });
  await grade(0, { 'ada/raft.ts': 'second' });
  expect(folders()).toEqual(['results', 'results-1', 'results-2']);
  expect((await graded('results', 'ada')).code).toBe('second');
});

it('without any identity, only the instructor knows why replaced code has returned', async () => {
  const { grade, graded } = newTerm();
  await grade(0, { 'ada/raft.ts': 'first' });
  await grade(0, { 'ada/raft.ts': 'second' });
  expect(await grade(2, { 'ada/raft.ts': 'first' })).toContain('add --reverted ada');
  await grade(0, { 'ada/raft.ts': 'first' }, '--reverted', 'ada');
  await grade(0, { 'ada/raft.ts': 'second' }, '--repaired', 'ada');
  expect(await grade(0, { 'ada/raft.ts': 'second' })).toContain('Nothing has changed');
  expect(await graded('results-2A-4', 'ada')).toMatchObject({ code: 'first', isRepaired: true });
});

it("a term's folder keeps its names from git, starts the kit with npx, and misses its salt", async () => {
  const { term, at, grade } = newTerm();
  await grade(0, { 'ada/raft.ts': 'first' });
  writeFileSync(at('.raft-lab-draft-1234'), 'ada,20');
  rmSync(at('download'), { recursive: true });
  const git = (...words: string[]) => execFileSync('git', words, { cwd: term, encoding: 'utf8' });
  git('init', '-q');
  expect(git('ls-files', '--others', '--exclude-standard')).toBe('.gitignore\ncourse.yaml\n');

  const offline = ['--offline', '--no-install', '--cache', newFolder()];
  const npx = spawnSync('npx', [...offline, 'raft-lab', 'class', 'grade', '--help'], {
    cwd: at('results-2A'),
    env: { PATH: process.env['PATH'], HOME: newFolder() },
    encoding: 'utf8',
  });
  expect(npx.stdout, npx.stderr).toContain('Grade all submissions');

  const copy = newTerm();
  cpSync(at('results-2A'), copy.at('results-2A'), { recursive: true });
  const next = [{ 'ada/raft.ts': 'next' }, '--scenario', '2B.1'] as const;
  expect(await copy.grade(2, ...next)).toContain('term.json, but that file is missing');
  cpSync(at('term.json'), copy.at('term.json'));
  expect(await copy.grade(2, ...next)).toContain('also copy its hidden folder .raft-lab');
  cpSync(at('.raft-lab'), copy.at('.raft-lab'), { recursive: true });
  await copy.grade(0, ...next);
});
