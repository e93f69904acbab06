/** Reads and changes `term.json`. One command at a time changes it, and others see it whole or not at all. */
import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { FolderBusy, type FolderLock, lockFolder } from '../../base/folder-lock.ts';
import { DRAFT_PREFIX } from '../../output/draft.ts';
import { OutputFile, writeKitFile } from '../../output/file.ts';
import { ClassError } from '../class-error.ts';
import { shownName } from '../intake/unreadable.ts';
import { formatTermFacts, NO_FACTS, parseTermFacts, type TermFacts } from './format.ts';

export const TERM_FILE = 'term.json';

/** @param term - The folder of the course file. */
export function readTermFacts(term: string): TermFacts {
  const file = join(term, TERM_FILE);
  return existsSync(file) ? parseTermFacts(readFileSync(file), file) : NO_FACTS;
}

/** False for a folder that the user can only read, and that has no facts yet. Commands work there without any. */
export function canKeepFacts(term: string): boolean {
  try {
    accessSync(term, constants.W_OK);
    return true;
  } catch {
    return existsSync(join(term, TERM_FILE));
  }
}

/**
 * Owns a term while the work runs. The work gets the facts, and a function that replaces them.
 *
 * @throws ClassError if the file is damaged, or if another command keeps the term for too long.
 */
export async function changingTerm<Result>(
  term: string,
  work: (facts: TermFacts, save: (facts: TermFacts) => void) => Result | Promise<Result>,
): Promise<Result> {
  using lock = await waitForLock(term);
  return await work(readTermFacts(term), (facts) => {
    if (!lock.isHeld())
      throw new ClassError(`another command has taken over ${term}; run this one again`);
    ignoreInGit(term);
    const options = { inputs: [], isOwn: () => true };
    new OutputFile(join(term, TERM_FILE), options).write(formatTermFacts(facts));
  });
}

/** The shards of a class end at the same time, so a command waits for about two minutes. */
const LOCK_TRIES = 600;
const LOCK_PAUSE_MS = 200;

async function waitForLock(term: string): Promise<FolderLock> {
  const file = join(term, TERM_FILE);
  for (let tries = 1; ; tries++) {
    try {
      return await lockFolder(term);
    } catch (error) {
      if (!(error instanceof FolderBusy)) {
        const { code } = error as NodeJS.ErrnoException;
        throw new ClassError(`cannot change ${file} (${code}); make its folder writable`);
      }
      if (tries === LOCK_TRIES) {
        throw new ClassError(
          `${file} is in use by another command (${shownName(error.owner)}); wait until it ends`,
        );
      }
      await wait(LOCK_PAUSE_MS);
    }
  }
}

/** The files with names and grades: this one, and the draft of an import that a killed command has left. */
const GIT_RULES = [`/${TERM_FILE}`, `${DRAFT_PREFIX}*`];

/** Adds the missing rules to the term's `.gitignore`. */
function ignoreInGit(term: string): void {
  const file = join(term, '.gitignore');
  const old = existsSync(file) ? readFileSync(file) : Buffer.alloc(0);
  const lines = old.toString().split(/\r?\n/);
  const missing = GIT_RULES.filter((rule) => !lines.includes(rule));
  if (missing.length === 0) return;
  const lineEnd = lines.at(-1) === '' ? '' : '\n';
  writeKitFile(file, Buffer.concat([old, Buffer.from(`${lineEnd}${missing.join('\n')}\n`)]));
}

/** A hash that tells apart the files of one term. */
export function shortHash(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

/** Returns the time at which a file was saved. A pipe gives the present. */
export function savedAt(path: string): string {
  const stats = statSync(path);
  return new Date(Math.min(stats.isFile() ? stats.mtimeMs : Infinity, Date.now())).toISOString();
}
