/** Shows a status line while a student's code is built. Only Go needs it, because its first build is slow. */

import { plainly } from '../../base/text/visible.ts';
import { codeIn } from '../../grade/code.ts';
import { Session, type SessionOptions } from '../../grade/session.ts';
import type { Workers } from '../../practice/round/runner.ts';
import { mainFilesOf, RAFT_FILE } from '../../run/lab.ts';
import { MAIN_CODE } from '../../run/lab-kinds.ts';
import { ProgressLine } from './progress-line.ts';
import { print } from './terminal.ts';

const BUILDING = 'Building your Go code. The first build takes about 20 s.';
/**
 * The time between two calls of `show`, in milliseconds. They are repeated because output to a file, unlike a terminal,
 * gets the line only after some seconds have passed.
 */
const REPEAT_MS = 1_000;

type StatusLine = Pick<ProgressLine, 'show' | 'clear'>;

/** Opens a grading session, and shows the status line while the session builds the code. */
export function openAnnounced(options: SessionOptions): Promise<Session> {
  const open = () => Session.open(options);
  const { folder, labs } = options;
  return whileBuilding(folder, open, labs.length === 0 ? [RAFT_FILE] : mainFilesOf(labs));
}

/**
 * Calls `build`, and shows the status line meanwhile if any of the code is in Go.
 *
 * @param parts - The code that is built, each part by its main file in TypeScript: `raft.ts` or `kv.ts`.
 */
export async function whileBuilding<Built>(
  folder: string,
  build: () => Promise<Built>,
  parts: readonly string[] = [RAFT_FILE],
  line: StatusLine = new ProgressLine(),
): Promise<Built> {
  const codes = parts.map((part) => codeIn(folder, part));
  // Only code in Go needs a compiler of the machine.
  const hasGoCode = codes.some(({ exists, compiler }) => exists && compiler !== undefined);
  if (!hasGoCode) return await build();
  line.show(BUILDING);
  const repeating = setInterval(() => line.show(BUILDING), REPEAT_MS);
  try {
    return await build();
  } finally {
    clearInterval(repeating);
    line.clear();
  }
}

/**
 * Wraps workers so that they show the status line while they build.
 *
 * In watch mode, a save aborts the current build and starts another. The aborted build no longer touches the line.
 */
export function announced(workers: Workers, line: StatusLine): Workers {
  return {
    open(folder, signal, mains = [RAFT_FILE], setting = {}) {
      const open = () => workers.open(folder, signal, mains, setting);
      const current: StatusLine = {
        show(text) {
          if (!signal.aborted) line.show(text);
        },
        clear() {
          if (!signal.aborted) line.clear();
        },
      };
      return whileBuilding(folder, open, mains, current);
    },
    close: () => workers.close(),
  };
}

/** The compiler's notes on files in a folder that it leaves out of the Raft or the service. */
export async function buildNotes(folder: string): Promise<readonly string[]> {
  const codes = MAIN_CODE.map((main) => codeIn(folder, main)).filter(({ exists }) => exists);
  const notes = await Promise.all(codes.map(({ compiler }) => compiler?.notes() ?? []));
  return [...new Set(notes.flat())];
}

export async function printBuildNotes(folder: string): Promise<void> {
  const notes = await buildNotes(folder);
  if (notes.length > 0) print(notes.map((note) => plainly(`Note: ${note}`)));
}
