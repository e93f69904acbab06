/** Plays a lab again after each change to the submission. */
import { watch } from 'node:fs';
import { print } from '../common/terminal.ts';

/** The debounce delay before a lab is played, in milliseconds. Editors save a file in several steps. */
const QUIET_MS = 100;
/** The names of files that belong to a submission. Others, such as traces and editor swap files, start no run. */
const SOURCE = /^[^.].*\.(m?[jt]s|json)$/;

/** Plays a lab once. `signal` aborts it when another file was saved. */
export type PlayOnce = (signal: AbortSignal, changed?: string) => Promise<unknown>;

/** Plays now and after each change, until the user stops the process. Returns a function that stops watching. */
export function playAfterChanges(folder: string, play: PlayOnce): () => void {
  let running = new AbortController();
  let waiting: NodeJS.Timeout | undefined;

  async function playNext(changed?: string): Promise<void> {
    running = new AbortController();
    const { signal } = running;
    console.clear(); // It does nothing unless the output is a terminal.
    try {
      await play(signal, changed);
      print(['', `Waiting for changes in ${folder}. To stop, press Ctrl-C.`]);
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  const watcher = watch(folder, { recursive: true }, (_event, file) => {
    if (file === null || !SOURCE.test(file)) return;
    running.abort();
    clearTimeout(waiting);
    waiting = setTimeout(() => void playNext(file), QUIET_MS);
  });
  void playNext();
  return () => watcher.close();
}
