/** The command that replays a run, ready to be copied into a shell. */
import type { RunVerdict } from '../verdict.ts';

/**
 * @param folder - The folder with the submission.
 * @param beside - The folder with the Raft that ran on every second server, if there was one.
 */
export function replayHint(
  folder: string,
  { scenario, seed }: Pick<RunVerdict, 'scenario' | 'seed'>,
  beside?: string,
): string {
  const other = beside === undefined ? '' : ` --beside ${shellWord(beside)}`;
  const run = `--scenario ${scenario} --seed ${seed} --seeds 1`;
  return `npx raft-lab grade ${shellWord(folder)} ${run}${other} --trace trace.jsonl`;
}

/** Quotes a string as a single shell argument, if necessary. */
export function shellWord(text: string): string {
  return /^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
