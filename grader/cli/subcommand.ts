/** Runs parts of a command in their own processes, so that each part has its own core and memory. */
import { fileURLToPath } from 'node:url';
import { start } from '../process/cleanup.ts';
import { UsageError } from './command-line.ts';

/** In a handout, all commands are built into this file. */
const PROGRAM = fileURLToPath(new URL('raft-lab.mjs', import.meta.url));

type Answer<Out> = { readonly out: Out } | { readonly wrong: string };

/**
 * Runs `raft-lab` in a process, and returns the result that it sends with {@link sendResult}.
 *
 * @throws UsageError if the process sends one.
 */
export async function resultOf<Out>(args: readonly string[]): Promise<Out> {
  const launch = { command: process.execPath, args: [PROGRAM, ...args], env: process.env };
  // A Raft may print anything, so the result comes as a message.
  const running = start(launch, { stdio: ['inherit', 'inherit', 'inherit', 'ipc'] });
  const answer = await new Promise<Answer<Out>>((resolve, reject) => {
    running.once('message', (message) => resolve(message as Answer<Out>));
    running.once('error', reject);
    running.once('close', () => reject(new Error(`"raft-lab ${args.join(' ')}" sent no result`)));
  });
  if ('wrong' in answer) throw new UsageError(answer.wrong);
  return answer.out;
}

/** Does the work in the child process, and sends the result to its parent. */
export async function sendResult<Out>(work: () => Promise<Out>): Promise<void> {
  const answer = await work().then(
    (out): Answer<Out> => ({ out }),
    (error: unknown): Answer<Out> => {
      if (error instanceof UsageError) return { wrong: error.message };
      throw error;
    },
  );
  await new Promise((sent) => process.send?.(answer, sent));
}
