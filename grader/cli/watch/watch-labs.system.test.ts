import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { studentRaft } from '../../mutants/student.test-helper.ts';
import { shellWord } from '../../run/report/replay-hint.ts';
import { ROOT } from '../../sandbox/root.ts';
import { WAYS_TO_SAVE } from './saves.test-helper.ts';

const COMMAND = join(ROOT, 'grader/cli/raft-lab.mjs');
const PATIENTLY = { timeout: 240_000, interval: 20 };
/** The `script` of util-linux runs a command in a pseudo-terminal. */
const hasScript = spawnSync('script', ['--version']).stdout?.includes('util-linux') === true;

function outputOf(child: ChildProcess): () => string {
  let text = '';
  child.stdout?.setEncoding('utf8').on('data', (more: string) => {
    text += more;
  });
  onTestFinished(() => void child.kill());
  return () => text;
}

it('ten saves in place and ten by rename start twenty runs, in plain text', async () => {
  const folder = await studentRaft();
  const args = [COMMAND, 'lab', '2A', '--test', '2A.6', '--watch', '--folder', folder];
  const output = outputOf(
    spawn(process.execPath, args, { env: { ...process.env, NO_COLOR: '1' } }),
  );
  const ended = (runs: number) =>
    vi.waitFor(() => expect(output().match(/Waiting for changes/g)).toHaveLength(runs), PATIENTLY);
  await ended(1);
  const { inPlace, renameOver, renameAway } = WAYS_TO_SAVE;
  const file = join(folder, 'election.ts');
  for (let save = 0; save < 20; save++) {
    const way = [inPlace, renameOver, inPlace, renameAway][save % 4];
    way?.(file, `${readFileSync(file, 'utf8')}// save ${save}\n`);
    await ended(save + 2);
  }
  expect(output().match(/after a change to election\.ts/g)).toHaveLength(20);
  expect(output()).not.toContain('\x1b');
});

it.runIf(hasScript)('a terminal of 80x24 shows the verdict, and is restored', async () => {
  const folder = await studentRaft('log');
  const words = [process.execPath, COMMAND, 'lab', '2A', '--watch', '--folder', folder];
  const command = `stty cols 80 rows 24; ${words.map(shellWord).join(' ')}; echo "code $?"; stty -a`;
  const env = { ...process.env, TERM: 'xterm', SHELL: '/bin/sh' };
  const child = spawn('script', ['--quiet', '--command', command, '/dev/null'], { env });
  const output = outputOf(child);
  // Each drawing begins in the first row, and erases each row before it writes it.
  const screen = () =>
    (output().split('\x1b[1H').at(-1) ?? '')
      .split('\x1b[2K')
      .slice(1)
      .map(stripVTControlCharacters);
  await vi.waitFor(() => {
    const rows = screen();
    expect(rows).toHaveLength(24);
    expect(rows.join('\n')).toMatch(/^s\d voted for s\d.*^> #\d+: .* points ─$/ms);
    expect(rows.filter((row) => row.length > 80)).toEqual([]);
  }, PATIENTLY);
  child.stdin.write('q');
  await once(child, 'close');
  const [, rest = ''] = output().split('\x1b[?7h\x1b[?25h\x1b[?1049l');
  expect(rest).toMatch(/^code 0.* icanon .* echo /s);
});
