import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import openPage from 'open';
import { expect, it, vi } from 'vitest';
import { folderOf, newFolder, writeBroken } from '../class/samples.test-helper.ts';
import { IN_TYPESCRIPT } from '../grade/machine/test-rafts.ts';
import { raftLab } from '../testing/run.test-helper.ts';

vi.mock('open', () => ({ default: vi.fn(async () => {}) }));
vi.stubEnv('VSCODE_IPC_HOOK_CLI', undefined);

it('class grades, merges, regrades, compares, and fills the gradebook', async () => {
  const submissions = writeBroken();
  const folder = newFolder();
  const at = (name: string): string => join(folder, name);
  const grade = ['class', 'grade', submissions, '--scenario', '2A.1'];
  await raftLab(...grade, '--out', at('2025'));
  for (const part of ['1', '2']) {
    const shard = ['--shard', `${part}/2`, '--out', at(part), '--earlier', at('2025'), '--open'];
    shard.push('--base', join(submissions, 'one'));
    const { code, text } = await raftLab(...grade, ...shard);
    expect(text).toMatch(
      /\nGraded 1 submission, reused 0\.\n0 points in a lab, .*: 1 \((one|two)\)\.\nSee .*report\.html and .*grades\.csv\.\nVersion of the kit: .*\n$/,
    );
    expect(code).toBe(0);
    expect(openPage).toHaveBeenLastCalledWith(at(`${part}/report.html`));
  }

  const merged = await raftLab('class', 'merge', at('1'), at('2'), '--out', at('all'));
  expect(merged.text).toMatch(/^Merged 2 submissions\. See /);
  expect(readdirSync(at('all/submissions'))).toEqual(['one', 'two']);

  writeFileSync(join(submissions, 'two/raft.ts'), 'export const raft = 7;');
  const again = ['--only', 'latest', '--out', at('again')];
  const regraded = await raftLab('class', 'regrade', at('all'), submissions, ...again);
  expect(regraded.text).toContain('Graded 1 submission, reused 1.');
  const compared = await raftLab('class', 'compare', at('all'), at('again'));
  expect(compared.code).toBe(0);
  expect(regraded.text.endsWith(compared.text)).toBe(true);
  expect((await raftLab('class', 'report', at('all'), at('again'))).code).toBe(0);
  for (const results of ['all', 'again']) {
    expect(readFileSync(at(`${results}/earlier-classes.txt`), 'utf8')).toBe('../2025\n');
    expect(readFileSync(at(`${results}/base.txt`), 'utf8')).toMatch(/^\.\..*one\n$/);
  }

  writeFileSync(
    at('policy.json'),
    '{"version": 1, "graceMinutes": 0, "freeDays": 0, "percentPerDay": 10, "daysMax": 5}',
  );
  writeFileSync(at('times.csv'), 'one,2026-11-30T22:15:00Z\ntwo,2026-12-01T22:15:00Z\n');
  const late = ['--late', at('policy.json'), '--submitted', at('times.csv')];
  const due = ['--due', '2026-11-30T23:59:00Z', '--out', at('final.csv')];
  expect((await raftLab('class', 'gradebook', at('all'), ...late, ...due)).code).toBe(0);
  expect(readFileSync(at('final.csv'), 'utf8')).toMatch(/^two,0,1,90,0,4,0\r$/m);
});

it('class grade --check looks at everybody, and its exit code says that some cannot be read', async () => {
  const submissions = writeBroken();
  writeFileSync(join(submissions, 'ben.7z'), Buffer.from('377abcaf271c', 'hex'));
  writeFileSync(join(submissions, 'list.csv'), 'ben\none\nzoe\n');
  writeFileSync(join(submissions, 'yes.ts'), IN_TYPESCRIPT);
  const list = join(submissions, 'list.csv');
  const { code, text } = await raftLab('class', 'grade', submissions, '--check', '--roster', list);
  expect(text.split('\n')).toEqual([
    `Read 3 students from ${list}, which has no headings.`,
    '  Columns: login = column 1',
    '  First student: ben',
    'yes: found raft.ts. yes.ts was graded as raft.ts.',
    'ben: ben.7z: this is a .7z archive. Hand in a zip.',
    expect.stringMatching(/^one: raft\.ts:1: /),
    expect.stringMatching(/^two: raft\.ts:1: /),
    'zoe: nothing was handed in.',
    '',
    '1 of 4 submissions could not be read: 1 × a .7z archive.',
    'Handed in nothing: 1 (zoe).',
    'Cannot run, and will get 0 points: one, two.',
    'Ignored, because it is not a submission: list.csv.',
    'Not on the class list: two, yes.',
    'Ready to grade: 1 of 5.',
    '',
  ]);
  expect(code).toBe(3);
});

it('class grade --check ends with exit code 3 if a submission has a syntax error', async () => {
  const { code, text } = await raftLab('class', 'grade', writeBroken(), '--check');
  expect(text).toContain('Cannot run, and will get 0 points: one, two.');
  expect(text).not.toContain('could not be read');
  expect(code).toBe(3);
});

it('class grade --check names code that builds but cannot be loaded, and missing files', async () => {
  const submissions = newFolder();
  cpSync(folderOf('skeleton'), join(submissions, 'ada'), { recursive: true });
  writeFileSync(join(submissions, 'ada/raft.ts'), 'export const extended = withPreVote(raft);', {
    flag: 'a',
  });
  writeFileSync(join(submissions, 'ada/kv.ts'), 'export const client = {};');
  mkdirSync(join(submissions, 'bob'));
  writeFileSync(
    join(submissions, 'bob/raft.ts'),
    IN_TYPESCRIPT.replace('const raft', 'const mine'),
  );
  const { code, text } = await raftLab(
    'class',
    'grade',
    submissions,
    '--check',
    '--lab',
    '2A',
    '2S',
    '3A',
  );
  expect(text).toMatch(
    /^ada: raft\.ts:\d+: the submission cannot be loaded.*withPreVote.*kv\.ts must have/m,
  );
  expect(text).toMatch(/^bob: raft\.ts must have `export const raft/m);
  expect(text).toContain('Cannot run, and will get 0 points for the Raft: ada, bob.');
  expect(text).toContain('Cannot run, and will get 0 points for the service: ada.');
  expect(text).toContain('Will get 0 points in lab 2S, because Specify.tla is missing: bob.');
  expect(text).toContain('Will get 0 points in lab 3A, because kv.ts is missing: bob.');
  expect(code).toBe(3);
});

it('class regrade still knows who handed in nothing', async () => {
  const submissions = writeBroken();
  const list = join(submissions, 'list.csv');
  writeFileSync(list, 'one\nzoe\n');
  writeFileSync(join(submissions, 'ben.7z'), Buffer.from('377abcaf271c', 'hex'));
  const out = newFolder();
  const graded = ['--scenario', '2A.1', '--roster', list, '--out', join(out, '1')];
  expect((await raftLab('class', 'grade', submissions, ...graded)).code).toBe(3);
  const again = ['--only', 'latest', '--out', join(out, '2')];
  const regraded = await raftLab('class', 'regrade', join(out, '1'), submissions, ...again);
  expect(regraded.text).toContain('Handed in nothing: 1 (zoe).');
});

it('class regrade keeps the class list and --attempt, and applies a new list to reused grades', async () => {
  const [submissions, folder] = [newFolder(), newFolder()];
  const at = (name: string): string => join(folder, name);
  const roster = (email: string): readonly string[] => {
    writeFileSync(at('list.csv'), `login,email\nada,${email}\n`);
    return ['--roster', at('list.csv')];
  };
  const regrade = async (from: string, out: string, ...options: string[]): Promise<string> => {
    await raftLab(
      'class',
      'regrade',
      at(from),
      submissions,
      '--only=latest',
      '--out',
      at(out),
      ...options,
    );
    return readFileSync(at(`${out}/grades.csv`), 'utf8');
  };
  writeFileSync(join(submissions, 'ada.ts'), '');
  const options = ['--scenario=2A.1', '--attempt=best', ...roster('old@example.edu')];
  await raftLab('class', 'grade', submissions, '--out', at('1'), ...options);
  writeFileSync(join(submissions, 'ada.ts'), 'export const raft = ;');
  expect(await regrade('1', '2')).toContain('old@example.edu');
  expect(readFileSync(at('2/manifest.json'), 'utf8')).toContain('"attempt": "best"');
  expect(await regrade('2', '3', ...roster('new@example.edu'))).toContain('new@example.edu');
});

it('class names the problem with a folder, and ends with exit code 2', async () => {
  const { code, text } = await raftLab('class', 'compare', 'no/such', 'docs');
  expect(text).toMatch(/^error: .*no\/such/);
  expect(code).toBe(2);
});
