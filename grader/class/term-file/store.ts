/** Reads and changes `term.json`. One command at a time changes it, and others see it whole or not at all. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { FolderBusy, type FolderLock, lockFolder } from '../../base/folder-lock.ts';
import { isRecord } from '../../base/objects.ts';
import { JsonError, readJson } from '../../base/saved-json.ts';
import { requireShape } from '../../base/shape-issue.ts';
import { visible } from '../../base/text/visible.ts';
import { OutputFile } from '../../output/file.ts';
import { ignoreInTerm, TERM_FILE } from '../../output/term-files.ts';
import { ClassError, throwIfDiskIsFull } from '../class-error.ts';
import { shownName } from '../intake/unreadable.ts';
import { upgradeTermFacts } from '../upgrade/term-facts.ts';
import { FACTS, formatTermFacts, NO_FACTS, TERM_VERSION, type TermFacts } from './format.ts';

/**
 * @param term - The folder of the file.
 * @throws ClassError if the file is damaged, or is from a newer kit.
 */
export async function readTermFacts(term: string): Promise<TermFacts> {
  const file = join(term, TERM_FILE);
  if (!existsSync(file)) return NO_FACTS;
  const refuse = (problem: string): ClassError =>
    new ClassError(
      `${file} is damaged (${visible(problem)}); correct or restore it. If you cannot, delete it, and run class gradebook with --forget ${TERM_FILE}`,
    );
  let document: unknown;
  try {
    document = readJson(readFileSync(file));
  } catch (error) {
    throw error instanceof JsonError ? refuse(error.message) : error;
  }
  const version = isRecord(document) ? Number(document['version']) : NaN;
  if (version > TERM_VERSION)
    throw new ClassError(`${file} is from a newer version of the kit; update the kit`);
  if (version < TERM_VERSION) return upgradeTermFacts(document, term, refuse);
  return requireShape(FACTS, document, refuse);
}

/** A term that one command owns, until it disposes of it. */
export interface OwnedTerm extends Disposable {
  readonly facts: TermFacts;
  save(facts: TermFacts): void;
}

/** @throws ClassError if the file is damaged, or if another command keeps the term for too long. */
export async function ownTerm(term: string): Promise<OwnedTerm> {
  using stack = new DisposableStack();
  const lock = stack.use(await waitForLock(term));
  const facts = await readTermFacts(term);
  const owned = stack.move();
  return {
    facts,
    save(changed) {
      if (!lock.isHeld())
        throw new ClassError(`another command has taken over ${term}; run this one again`);
      const file = join(term, TERM_FILE);
      ignoreInTerm(file, term);
      new OutputFile(file, { inputs: [], isOwn: () => true }).write(formatTermFacts(changed));
    },
    [Symbol.dispose]: () => owned.dispose(),
  };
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
        throwIfDiskIsFull(error);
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
