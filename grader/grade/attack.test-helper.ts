/** Hostile submissions, and short ways to write them. */

import { raftText } from '../sandbox/submissions.test-helper.ts';
import { freshState } from '../trace/events.test-helper.ts';

export interface Attack {
  readonly id: string;
  /** The aim of the attack, completing "the submission ...". */
  readonly story: string;
  /** Its files. `honest.ts` exports the reference, for attacks that need a working Raft. */
  readonly files: Readonly<Record<string, string | Buffer>>;
  /** Symbolic links and their targets. */
  readonly links?: Readonly<Record<string, string>>;
  /** Matches the verdict and the text of scenario 2A.1. Harmless submissions have `passed: `. */
  readonly expected: RegExp;
}

const blank = `{ state: ${JSON.stringify(freshState)}, effects: [] }`;

/** Runs a statement at each start of a server. The server does nothing else. */
export function boots(body: string, top = ''): Attack['files'] {
  return { 'raft.ts': raftText({ top, restart: `${body}; return ${blank};` }) };
}

/** Returns a value from `restart`. */
export function returns(step: string, top = ''): Attack['files'] {
  return {
    'raft.ts': raftText({
      top,
      restart: `const state = ${JSON.stringify(freshState)}; return ${step};`,
    }),
  };
}
