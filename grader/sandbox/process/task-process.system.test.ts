import { afterEach, expect, it } from 'vitest';
import { buildFile } from '../../grade/build.ts';
import { TaskProcess, type TaskProgram } from './task-process.ts';
import type { SampleTask } from './task-program.test-helper.ts';

const { path } = await buildFile('grader/sandbox/process/task-program.test-helper.ts');
const opened: TaskProcess<SampleTask, number>[] = [];

function open(options: Partial<TaskProgram> = {}): TaskProcess<SampleTask, number> {
  const one = new TaskProcess<SampleTask, number>({ args: [path], stderr: 'pipe', ...options });
  opened.push(one);
  return one;
}

afterEach(() => {
  for (const one of opened.splice(0)) one.close();
});

it('one process answers all tasks', async () => {
  const one = open();
  expect(await one.ask({ does: 'pid' })).toBe(await one.ask({ does: 'pid' }));
});

it('a process with too large a heap is replaced', async () => {
  const one = open({ heapBytesKept: 1 });
  expect(await one.ask({ does: 'pid' })).not.toBe(await one.ask({ does: 'pid' }));
});

it.each([
  ['read', { code: 'ENOENT', path: 'no-such-file', message: expect.stringContaining('ENOENT') }],
  ['exit', { limit: null, message: 'the process ended with 7.' }],
  ['allocate', { limit: 'memory' }],
] as const)('the task "%s" fails, and a new process takes over', async (does, error) => {
  const one = open({ args: ['--max-old-space-size=32', path] });
  const first = await one.ask({ does: 'pid' });
  await expect(one.ask({ does })).rejects.toMatchObject(error);
  expect(await one.ask({ does: 'pid' })).not.toBe(first);
});

it('a task that never ends exceeds the time limit', async () => {
  await expect(open({ ms: 1 }).ask({ does: 'wait' })).rejects.toMatchObject({ limit: 'time' });
});
