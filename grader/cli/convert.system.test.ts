import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { formatsOfOne } from '../grade/formats/index.ts';
import { context, sample, unloaded } from '../grade/formats/samples.test-helper.ts';
import { raftLab } from '../testing/run.test-helper.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-convert-'));
const ada = fileOf('ada.json', JSON.stringify(sample()));
const bob = fileOf('bob.json', JSON.stringify(sample({ submission: 'bob' })));

function fileOf(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

describe('convert', () => {
  it.each([...formatsOfOne.keys()])('prints %s for one submission', async (to) => {
    for (const [name, value] of Object.entries(context.environment)) vi.stubEnv(name, value);
    const { code, text } = await raftLab('convert', ada, '--to', to);
    expect(text).toMatch(/\S\n$/);
    expect(code).toBe(0);
  });

  it('writes a file', async () => {
    const out = join(folder, 'out.tap');
    expect((await raftLab('convert', ada, '--to', 'tap', '--out', out)).text).toBe('');
    expect(readFileSync(out, 'utf8')).toBe((await raftLab('convert', ada, '--to', 'tap')).text);
  });

  it('does not replace the reports that it reads', async () => {
    const reports = fileOf('bob.json.reports', 'reports');
    const { code, text } = await raftLab('convert', bob, '--to', 'tap', '--out', reports);
    expect({ code, text }).toEqual({ code: 2, text: expect.stringContaining('uses that file') });
    expect(readFileSync(reports, 'utf8')).toBe('reports');
  });

  it('names the stored code of a class in SARIF and for the staff, but not for students', async () => {
    mkdirSync(join(folder, 'code'));
    fileOf('code/raft.ts', '');
    const file = fileOf('result.json', JSON.stringify(sample()));
    const staff = await raftLab('convert', file, '--to', 'tap', '--audience', 'staff');
    expect(staff.text).toContain(`${basename(folder)}/code --scenario`);
    expect((await raftLab('convert', file, '--to', 'tap')).text).toContain('grade skeleton --');
    fileOf('result.json', JSON.stringify(unloaded()));
    const { text } = await raftLab('convert', file, '--to', 'sarif');
    expect(text).toContain(`${basename(folder)}/code/raft.ts"`);
  });

  it('names the graded folder in SARIF, unless --folder names another', async () => {
    const args = ['convert', fileOf('unloaded.json', JSON.stringify(unloaded())), '--to', 'sarif'];
    expect((await raftLab(...args)).text).toContain('"ada/raft.ts"');
    expect((await raftLab(...args, '--folder', 'src')).text).toContain('"src/raft.ts"');
  });

  it('takes points only from a course file that an option names', async () => {
    const home = process.cwd();
    onTestFinished(() => process.chdir(home));
    const upload = join(folder, 'upload');
    cpSync('reference', join(upload, 'skeleton'), { recursive: true });
    cpSync('skeleton/contract', join(upload, 'skeleton/contract'), { recursive: true });
    fileOf('upload/course.yaml', 'version: 4\nlabs: { 2A: { weight: 5 } }');
    const own = fileOf('own.yaml', 'version: 4\nlabs: [2A]');
    const grade = join(folder, 'grade.json');
    process.chdir(upload);
    await raftLab('grade', 'skeleton', '--scenario', '2A.1', '--seeds', '1', '--json', grade);
    const { points } = JSON.parse(readFileSync(grade, 'utf8'));
    const scoreOf = async (file: string, ...more: string[]) => {
      const out = join(folder, 'score.json');
      const { code, text } = await raftLab(
        'convert',
        file,
        '--to',
        'gradescope',
        '--out',
        out,
        ...more,
      );
      return code === 0 ? JSON.parse(readFileSync(out, 'utf8')).score : text;
    };
    expect(await scoreOf(grade)).toContain('a course file that no option named');
    expect(await scoreOf(grade, '--course', own)).toBe(points / 5);
    expect(await scoreOf(ada)).toBe(sample().earned);
  });

  it('gives a platform no points for a module without its source', async () => {
    const grade = join(folder, 'module.json');
    mkdirSync(join(folder, 'module'));
    fileOf('module/raft.wasm', '');
    await raftLab(
      'grade',
      join(folder, 'module'),
      '--scenario',
      '2A.1',
      '--seeds',
      '1',
      '--json',
      grade,
    );
    const { code, text } = await raftLab('convert', grade, '--to', 'gradescope');
    expect([code, text]).toEqual([2, expect.stringContaining('module without its source')]);
  });

  const other = fileOf('other.json', '{"version": 10}');

  it.each([
    [['--to', 'word', ada], /'word' is invalid\. Allowed choices are gradescope, .*, step-summary/],
    [['--to', 'tap', ada, bob], /takes the results of one submission.* class gradebook/],
    [['--to', 'tap', ada, '--out', ada], 'this command uses that file'],
    [['--to', 'tap', 'no/such.json'], 'Cannot read no/such.json (ENOENT). To write results: npx'],
    [['--to', 'tap', other], `${other}: its version is 10; this kit reads versions 1 to 9`],
    [['--to', 'tap', ada, '--out', 'no/x'], 'Cannot write no/x: there is no folder no. Create it'],
    [['--to', 'classroom50', ada], /classroom50: .* are missing: CLASSROOM, /],
  ])('refuses %s', async (args, message) => {
    const { code, text } = await raftLab('convert', ...args);
    expect(text).toMatch(message);
    expect(code).toBe(2);
  });
});
