/**
 * The salt of a term: the secret word that selects the seeds of its classes.
 *
 * The kit creates it once, in a folder of the term that only its owner can read and that git ignores. Results hold only
 * a slow hash of it.
 */
import { createHmac, randomBytes } from 'node:crypto';
import {
  constants,
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { isSamePlace } from '../output/places.ts';
import type { SeedChoice } from '../run/seeds.ts';
import { ClassError, throwIfDiskIsFull } from './class-error.ts';
import type { ResultsDirectory } from './directory.ts';
import { saltHash } from './manifest.ts';
import { courseFileOf, openOrNull, placesIn } from './term.ts';

const FOLDER = '.raft-lab';

/** @param term - The folder of the course file. */
export function saltFile(term: string): string {
  return join(term, FOLDER, 'salt');
}

/**
 * Returns the salt of a term, and creates it for a new term.
 *
 * @throws ClassError if the term has lost its salt. A copy of the visible files lacks its folder.
 */
export async function termSalt(term: string): Promise<string> {
  const file = saltFile(term);
  for (const { path, isDirect } of existsSync(file) ? [] : placesIn(term)) {
    const results = await openOrNull(path);
    if (!results?.manifest.saltHash) continue;
    // Results that were moved into a subfolder no longer point to the course.
    const course = courseFileOf(results);
    const isOfTerm = course === undefined ? isDirect : isSamePlace(dirname(course), term);
    // Another shard may have created the salt in the meantime.
    if (!isOfTerm || existsSync(file)) continue;
    throw new ClassError(
      `${path} was graded with a salt, but ${file} is missing. If you have copied the term, also copy its hidden folder ${FOLDER}. If you chose the salt, add --salt <word>. If it is lost, move ${path} out of this folder for one grading, which then creates a new salt`,
    );
  }
  return saltOfTerm(term);
}

/** Returns the salt in a folder, and creates it if there is none. */
export function saltOfTerm(term: string): string {
  const file = saltFile(term);
  const stored = readSalt(file);
  if (stored !== undefined) return stored;
  const salt = randomBytes(16).toString('hex');
  const draft = `${file}-${randomBytes(8).toString('hex')}`;
  try {
    mkdirSync(join(term, FOLDER), { recursive: true, mode: 0o700 });
    writeFileSync(join(term, FOLDER, '.gitignore'), '*\n');
    writeFileSync(draft, `${salt}\n`, { mode: 0o600, flush: true });
    publish(draft, file);
  } catch (error) {
    throwIfDiskIsFull(error);
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'EEXIST')
      throw new ClassError(`cannot create the salt ${file} (${code}); add --salt <word>`);
  } finally {
    if (existsSync(draft)) rmSync(draft);
  }
  return readSalt(file) ?? salt;
}

/** Gives a file its name, unless that exists. The shards of a class start at the same time, and need the same salt. */
function publish(draft: string, file: string): void {
  try {
    linkSync(draft, file);
  } catch {
    // Some disks, such as USB sticks, have no links. Unlike a link, a copy can be seen half written.
    copyFileSync(draft, file, constants.COPYFILE_EXCL);
  }
}

function readSalt(file: string): string | undefined {
  if (!existsSync(file)) return undefined;
  const salt = readFileSync(file, 'utf8').trim();
  if (salt !== '') return salt;
  throw new ClassError(
    `the salt ${file} is empty; restore the file, or delete it to get a new salt`,
  );
}

/** Returns the salt for an autograder. It selects other seeds than the term's salt, and does not reveal that one. */
export function autograderSalt(salt: string): string {
  return createHmac('sha256', salt).update('autograder').digest('hex').slice(0, 32);
}

/**
 * Returns the seeds of an earlier grading.
 *
 * @param salts - `given` is the word of `--salt`. Without it, `usual` and the salts of the folders `terms` are tried.
 * @throws ClassError if the salt is not that of the grading.
 */
export function seedChoiceOf(
  { path, manifest }: Pick<ResultsDirectory, 'path' | 'manifest'>,
  {
    given,
    usual,
    terms,
  }: {
    readonly usual?: string | undefined;
    readonly given: string | undefined;
    readonly terms: readonly string[];
  },
): SeedChoice {
  const seeds = manifest.seeds === null ? {} : { seeds: manifest.seeds };
  if (manifest.saltHash === null) {
    if (given === undefined) return { firstSeed: manifest.firstSeed ?? 1, ...seeds };
    throw new ClassError(`${path} was graded without a salt; remove --salt`);
  }
  const salts =
    given === undefined
      ? new Set([usual, ...terms.map((term) => readSalt(saltFile(term)))])
      : [given];
  const salt = [...salts].find((one) => one !== undefined && saltHash(one) === manifest.saltHash);
  if (salt !== undefined) return { firstSeed: 1, ...seeds, salt };
  if (given !== undefined) {
    throw new ClassError(
      `${path} was graded with a different salt; use the same one, or none if the kit chose it`,
    );
  }
  throw new ClassError(
    `${path} was graded with a salt that is not in ${saltFile(terms[0] ?? '.')}; add --salt <word> as in that grading or, if the kit chose the salt, restore that file`,
  );
}
