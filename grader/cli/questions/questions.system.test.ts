import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { Session } from '../../grade/session.ts';
import { undergraduateRaft } from '../../mutants/undergraduate.test-helper.ts';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { contentOf } from '../../testing/releases/releases.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { inKit, RAFT_LAB } from '../places.ts';

const term = temporaryFolder();
const at = (path: string): string => join(term, path);
const textOf = (path: string): string => readFileSync(at(path), 'utf8');
const raft = await undergraduateRaft();
const openSession = Session.open.bind(Session);

describe('class questions', () => {
  const ask = (...options: string[]) => raftLab('class', 'questions', at('results'), ...options);
  const topicsIn = (path: string) => textOf(path).match(/(?<=<h2>\d\. )[^<]+\(lab 2.\)/g) ?? [];
  let before: ReturnType<typeof contentOf>;
  let output = '';

  beforeAll(async () => {
    cpSync(raft, at('submissions/red'), { recursive: true });
    mkdirSync(at('submissions/eve'));
    writeFileSync(at('submissions/eve/raft.ts'), 'export const raft = {');
    const list = [
      'name,login,group',
      'Ada Quill,ada,red',
      'Bob Marsh,bob,red',
      'Eve Stone,eve,',
      'Fay Reed,fay,',
    ];
    writeFileSync(at('class.csv'), list.join('\n'));
    const options = ['--scenario', '2A.1', '--seeds', '1', '--sandbox', 'process'];
    const paths = ['--roster', at('class.csv'), '--out', at('results')];
    await raftLab('class', 'grade', at('submissions'), ...paths, ...options);
    before = contentOf(at('results'));
    ({ text: output } = await ask());
  });

  it('writes a page for each student, and says why some have no questions', () => {
    expect(readdirSync(at('questions-2A')).sort()).toEqual([
      ...['.gitignore', 'ada-quill.html', 'all.html'],
      ...['bob-marsh.html', 'eve-stone.html', 'fay-reed.html'],
    ]);
    expect(output).toMatch(/Eve Stone: This Raft gives no questions, because it does not run: /);
    expect(output).toMatch(/Fay Reed: There are no questions, because the grading found no Raft/);
    expect(output).toContain('Wrote questions on lab 2A for 2 of 4 students.');
    expect(contentOf(at('results'))).toEqual(before);
  });

  it('gives partners different questions, and keeps the salt to itself', () => {
    const [ada, bob] = [
      topicsIn('questions-2A/ada-quill.html'),
      topicsIn('questions-2A/bob-marsh.html'),
    ];
    expect([ada.length, bob.length]).toEqual([4, 4]);
    expect(bob).not.toEqual(ada);
    expect(textOf('questions-2A/all.html')).not.toContain(textOf('.raft-lab/salt').trim());
  });

  it('gives one student the same bytes as the whole class did', async () => {
    await ask('--student', 'marsh');
    expect(readdirSync(at('questions-2A-bob-marsh')).sort()).toEqual([
      '.gitignore',
      'bob-marsh.html',
    ]);
    expect(textOf('questions-2A-bob-marsh/bob-marsh.html')).toBe(
      textOf('questions-2A/bob-marsh.html'),
    );
  });

  it('gives a second attempt other topics', async () => {
    await ask('--student', 'ada', '--attempt', '2', '--out', at('again'));
    const first = new Set(topicsIn('questions-2A/ada-quill.html'));
    const second = new Set(topicsIn('again/ada-quill.html'));
    expect([second.size, [...second.intersection(first)]]).toEqual([4, []]);
  });

  it('goes on after an error with one submission', async () => {
    const open = vi.spyOn(Session, 'open');
    open.mockImplementation(async (settings) => {
      if (settings.folder.includes('eve')) throw new Error('Go is not installed');
      return openSession(settings);
    });
    const { code, text } = await ask('--out', at('partly')).finally(() => open.mockRestore());
    expect([code, text]).toEqual([1, expect.stringMatching(/Eve Stone: .* Go is not installed/)]);
    expect(textOf('partly/ada-quill.html')).toBe(textOf('questions-2A/ada-quill.html'));
  });

  it('asks nothing about the lines of a released solution', async () => {
    const { text } = await ask('--student', 'ada', '--base', raft, '--out', at('based'));
    expect(text).toMatch(/Ada Quill: This Raft gives no questions, .* a released solution/);
  });

  it.each([
    [['--lab', '3A'], 'Lab 3A has no questions. Name one of 2A to 2D.'],
    [['--student', 'zed'], 'these results have no student "zed"'],
    [['--out', at('submissions')], 'is not an empty folder'],
  ])('refuses %j before any work', async (options, message) => {
    expect(await ask(...options)).toEqual({ code: 2, text: expect.stringContaining(message) });
    expect(existsSync(at('questions-2A-2'))).toBe(false);
  });
});

describe('lab --questions', () => {
  const start = (...words: string[]) =>
    execa(process.execPath, ['--random-seed=1', RAFT_LAB, 'lab', ...words, '--questions'], {
      reject: false,
      all: true,
      env: { NO_COLOR: '1', FORCE_COLOR: undefined },
    });

  it('shows a key only after Enter, and goes through four questions', async () => {
    const command = start('2a', '--folder', raft);
    let text = '';
    command.stdout.on('data', (more) => {
      text += more;
    });
    await expect.poll(() => text, { timeout: 240_000 }).toContain('press Enter to see the key');
    expect(text).toContain('Question 1 of 4: What does your code do next?');
    expect(text).not.toContain('Key: ');
    command.stdin.end('my answer\n');
    expect((await command).exitCode).toBe(0);
    expect(text.match(/^Key: /gm)).toHaveLength(4);
    expect(text).toContain('Question 4 of 4: Why is this line here?');
  });

  it('says why the skeleton has none', async () => {
    expect(await start('2B', '--folder', inKit('skeleton'))).toMatchObject({
      exitCode: 1,
      all: expect.stringContaining('no questions, because `restart` (lab 2A) is not written yet.'),
    });
  });

  it.each([[[]], [['2E']]])('refuses the lab %j', async (words) => {
    expect(await raftLab('lab', ...words, '--questions')).toEqual({
      code: 2,
      text: expect.stringContaining('--questions needs one of the labs 2A to 2D'),
    });
  });
});
