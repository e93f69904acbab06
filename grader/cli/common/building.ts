/** Tells the user about a build that may take long. */

import { codeIn } from '../../grade/code.ts';
import { Session, type SessionOptions } from '../../grade/session.ts';
import type { Workers } from '../../practice/round/runner.ts';
import { mainFilesOf, RAFT_FILE } from '../../run/lab.ts';
import { MAIN_CODE } from '../../run/lab-kinds.ts';
import { plainly } from '../../run/report/visible.ts';
import { ProgressLine } from './progress-line.ts';
import { print } from './terminal.ts';

const BUILDING = 'Building your Go code. The first build takes about 20 s.';
/** The time between two tries to show the text, in milliseconds. A log shows it only in a long build. */
const REPEAT_MS = 1_000;

type StatusLine = Pick<ProgressLine, 'show' | 'clear'>;

/** Opens a session, with a line while it builds the code. */
export function openAnnounced(options: SessionOptions): Promise<Session> {
  const open = () => Session.open(options);
  const { folder, labs } = options;
  return whileBuilding(folder, open, labs.length === 0 ? [RAFT_FILE] : mainFilesOf(labs));
}

/** Shows a line while `build` compiles parts of a folder, if one of them is in Go. */
export async function whileBuilding<Built>(
  folder: string,
  build: () => Promise<Built>,
  parts: readonly string[] = [RAFT_FILE],
  line: StatusLine = new ProgressLine(),
): Promise<Built> {
  const codes = parts.map((part) => codeIn(folder, part));
  if (!codes.some(({ exists, compiler }) => exists && compiler)) return await build();
  line.show(BUILDING);
  const repeating = setInterval(() => line.show(BUILDING), REPEAT_MS);
  try {
    return await build();
  } finally {
    clearInterval(repeating);
    line.clear();
  }
}

/** The same workers, with a line while they build. A build that a save has outdated leaves the line alone. */
export function announced(workers: Workers, line: StatusLine): Workers {
  return {
    open(folder, signal, mains = [RAFT_FILE]) {
      const open = () => workers.open(folder, signal, mains);
      const current: StatusLine = {
        show: (text) => signal.aborted || line.show(text),
        clear: () => signal.aborted || line.clear(),
      };
      return whileBuilding(folder, open, mains, current);
    },
    close: () => workers.close(),
  };
}

/** The remarks about files that the compiler of a part does not use. */
export async function buildNotes(folder: string): Promise<readonly string[]> {
  const codes = MAIN_CODE.map((main) => codeIn(folder, main)).filter(({ exists }) => exists);
  const notes = await Promise.all(codes.map(({ compiler }) => compiler?.notes() ?? []));
  return [...new Set(notes.flat())];
}

export async function printBuildNotes(folder: string): Promise<void> {
  const notes = await buildNotes(folder);
  if (notes.length > 0) print(notes.map((note) => plainly(`Note: ${note}`)));
}
