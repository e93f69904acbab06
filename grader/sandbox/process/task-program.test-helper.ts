/** A program for the tests of `TaskProcess`. */
import { readFileSync } from 'node:fs';
import { serveTasks } from './task-process.ts';

const TASKS = {
  pid: () => process.pid,
  read: () => readFileSync('no-such-file'),
  exit: () => process.exit(7),
  allocate: () => Array.from({ length: 1_000_000 }, () => new Array(1_000).fill(0)),
  wait: () => new Promise(() => {}),
};

export interface SampleTask {
  readonly does: keyof typeof TASKS;
}

serveTasks(({ does }: SampleTask) => TASKS[does]());
