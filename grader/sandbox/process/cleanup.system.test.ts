import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { expect, it, vi } from 'vitest';
import { buildFile } from '../../grade/build.ts';

/**
 * Starts a grader with a folder and a process that never ends, and returns the folder. The process keeps the standard
 * output of the grader open.
 */
async function startGrader(end: string): Promise<{ grader: ChildProcess; folder: string }> {
  const { path } = await buildFile('grader/sandbox/process/cleanup.ts');
  const script = `
    import { start, temporaryFolder } from ${JSON.stringify(path)};
    const folder = temporaryFolder();
    const hang = 'process.stdin.once("data", () => { console.log(process.argv[1]); for (;;); });';
    const launch = { command: process.execPath, args: ['-e', hang, folder], env: {} };
    start(launch, { stdio: ['pipe', 'inherit', 'ignore'] }).stdin.write('begin');
    process.stdin.once('data', () => { ${end} });`;
  const grader = spawn(process.execPath, ['--input-type=module', '-e', script], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const [output] = await once(grader.stdout, 'data');
  return { grader, folder: `${output}`.trim() };
}

it.each([
  ['is killed', 'SIGKILL', ''],
  ['is terminated', 'SIGTERM', ''],
  ['is interrupted', 'SIGINT', ''],
  ['exits', null, 'process.exit();'],
  ['throws an error', null, 'throw new Error();'],
] as const)('no process and no folder is left after the grader %s', async (_, signal, end) => {
  const { grader, folder } = await startGrader(end);
  expect(existsSync(folder)).toBe(true);
  if (signal === null) grader.stdin?.write('end');
  else grader.kill(signal);
  // The output ends when the last process has ended that can write to it.
  if (grader.stdout !== null) await text(grader.stdout);
  await vi.waitFor(() => expect(existsSync(folder)).toBe(false), 240_000);
});
