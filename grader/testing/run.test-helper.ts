/** Runs command lines in the process of a test. */
import { vi } from 'vitest';
import { run } from '../cli/command-line.ts';
import { raftLab as program } from '../cli/raft-lab.ts';

/** The exit code of a command, and the text that it prints. */
export interface Printed {
  readonly code: number;
  readonly text: string;
}

/** Runs `raft-lab`. Commands that confine a submission would freeze the built-in objects of all tests. */
export function raftLab(...args: readonly string[]): Promise<Printed> {
  return printed(async () => {
    await run(program(), args);
    return Number(process.exitCode ?? 0);
  });
}

/** Runs a part of a command, which returns its exit code. */
export async function printed(command: () => Promise<number>): Promise<Printed> {
  let text = '';
  const write = (more: unknown): true => {
    text += more;
    return true;
  };
  const writeLine = (line: unknown = ''): void => void write(`${line}\n`);
  const spies = [
    vi.spyOn(console, 'log').mockImplementation(writeLine),
    vi.spyOn(console, 'error').mockImplementation(writeLine),
    vi.spyOn(process.stdout, 'write').mockImplementation(write),
    vi.spyOn(process.stderr, 'write').mockImplementation(write),
  ];
  vi.stubEnv('NO_COLOR', '1');
  try {
    const code = await command();
    return { code, text };
  } finally {
    process.exitCode = undefined;
    vi.unstubAllEnvs();
    for (const spy of spies) spy.mockRestore();
  }
}
