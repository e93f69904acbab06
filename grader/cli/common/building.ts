/** Tells the user about a build that may take long. */

import { languageIn } from '../../grade/code.ts';
import { goNotes } from '../../grade/go/sources.ts';
import { Session, type SessionOptions } from '../../grade/session.ts';
import { isRaftLab, RAFT_FILE } from '../../run/lab.ts';
import { plainly } from '../../run/report/terminal.ts';
import type { Workers } from '../../student/round/runner.ts';
import { ProgressLine } from './progress-line.ts';
import { print } from './terminal.ts';

const BUILDING = 'Building your Go code. The first build takes about 20 s.';
/** The time between two tries to show the text, in milliseconds. A log shows it only in a long build. */
const REPEAT_MS = 1_000;

type StatusLine = Pick<ProgressLine, 'show' | 'clear'>;

/** Opens a session, with a line while it builds the Raft. */
export function openAnnounced(options: SessionOptions): Promise<Session> {
  const open = () => Session.open(options);
  const { folder, labs } = options;
  return labs.length === 0 || labs.some(isRaftLab) ? whileBuilding(folder, open) : open();
}

/** Shows a line while `build` compiles the Raft in a folder, if that is in Go. */
export async function whileBuilding<Built>(
  folder: string,
  build: () => Promise<Built>,
  line: StatusLine = new ProgressLine(),
): Promise<Built> {
  if (languageIn(folder)?.id !== 'go') return await build();
  line.show(BUILDING);
  const repeating = setInterval(() => line.show(BUILDING), REPEAT_MS);
  try {
    return await build();
  } finally {
    clearInterval(repeating);
    line.clear();
  }
}

/** The same workers, with a line while they build a Raft. A build that a save has outdated leaves the line alone. */
export function announced(workers: Workers, line: StatusLine): Workers {
  return {
    open(folder, signal, mains = [RAFT_FILE]) {
      const open = () => workers.open(folder, signal, mains);
      const current: StatusLine = {
        show: (text) => signal.aborted || line.show(text),
        clear: () => signal.aborted || line.clear(),
      };
      return mains.includes(RAFT_FILE) ? whileBuilding(folder, open, current) : open();
    },
    close: () => workers.close(),
  };
}

/** Prints the remarks about files of Go that the grader does not use. */
export async function printGoNotes(folder: string): Promise<void> {
  if (languageIn(folder)?.id === 'go')
    print((await goNotes(folder)).map((note) => plainly(`Note: ${note}`)));
}
