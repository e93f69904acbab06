/**
 * Finds the submissions of a class in an export, which is the folder or archive that a course platform offers for
 * download. Each file or folder there is an upload. The uploads of one owner form a submission, with one or more
 * attempts.
 */
import { createHash } from 'node:crypto';
import { visible } from '../../base/text/visible.ts';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import type { Person } from '../formats/person.ts';
import type { Contest, DoubtfulMatch, SubmissionRecord } from '../record.ts';
import type { ListedFacts, UploadTime } from '../uploads/uploads.ts';
import { isArchive, withoutEnding } from './archives.ts';
import {
  attemptsOf,
  canvasFileOf,
  canvasNumbersOf,
  filesOf,
  isLateAttempt,
  type Part,
} from './attempts.ts';
import type { ClassEntry } from './class-entries.ts';
import { isWorkFile } from './code-files.ts';
import { type ExportName, readExportNames } from './export-names.ts';
import { holdsClass, isExport, openClass } from './find-class.ts';
import { GRADESCOPE_METADATA, type GradescopeSubmission, readGradescope } from './gradescope.ts';
import type { HandedInFile } from './handed-in.ts';
import type { FileOwner } from './owner-list.ts';
import { ownersOfRepositories, readScores, SCORES_FILE } from './repositories/classroom50.ts';
import {
  type Clone,
  clonePathOf,
  commonStart,
  loginsOf,
  repositoriesIn,
} from './repositories/clones.ts';

export interface ClassSubmission {
  /** The name of the submission in all results. */
  readonly id: string;
  /** The people who handed it in together; empty if the submission was named by hand. */
  readonly people: readonly Person[];
  /** The people as the export names them. A regrade matches them again. Absent without a class list. */
  readonly exported?: readonly Person[];
  /** Absent without a class list, and if the list clearly names the people. */
  readonly match?: DoubtfulMatch;
  readonly contest?: Contest;
  /** Set if the upload seems to be that of a group, and the class list lacks some of its members. */
  readonly hasUnknownMembers?: true;
  /** The rows of its people on the class list. Their time is that of the student's last upload. */
  readonly rows?: readonly ListedFacts[];
  /** In a regrade, the records of the same students in the earlier grading, oldest first. */
  readonly records?: readonly SubmissionRecord[];
  /** Set in a regrade, if the submission is from the earlier grading and not from the new export. */
  readonly isEarlier?: true;
  /** Set if the instructor says that the code is their repair of the graded upload. */
  readonly isRepair?: true;
  /** Set if the instructor says that the student has gone back to code that was replaced. */
  readonly isReverted?: true;
  /** Set if the earlier grading has neither a grade nor the code of the submission. It then has no attempts. */
  readonly isUngraded?: true;
  /** The name of one of its files in Canvas's download. Feedback returns under this name. */
  readonly canvasFile?: string | undefined;
  /** Oldest first; empty if nothing was handed in. */
  readonly attempts: readonly Attempt[];
  /** Set if its only attempt is the folder of a repository. Its commits are the uploads then. */
  readonly clone?: Clone;
  /** For a clone, the attempts of the earlier grading, with their stored code. Absent if that left it ungraded. */
  readonly storedAttempts?: readonly Attempt[];
}

export interface Attempt extends UploadTime {
  /** Set if the attempt is the stored code of an earlier grading. */
  readonly record?: SubmissionRecord;
  /** Canvas's numbers of its files. */
  readonly canvasNumbers?: readonly number[];
  /** Set for a repository that is empty, and was empty in each earlier download too. */
  readonly isEmptyRepository?: true;
  files(): Promise<readonly HandedInFile[]>;
  /** The attempts that are tried if this one has no Raft, newest first. */
  readonly before?: readonly Attempt[];
}

/** A class as it was handed in. */
export interface HandedInClass {
  /** Sorted by id. */
  readonly submissions: readonly ClassSubmission[];
  /** The due dates that the export states for its students. */
  readonly rows: readonly ListedFacts[];
  /** The names of files and folders that belong to no submission. */
  readonly ignored: readonly string[];
  /** The path of the class in the export, if no platform has named the submissions there; otherwise empty. */
  readonly guessedPlace: string;
  /** The names of the folders that count as one submission, but look like several. */
  readonly nested: readonly string[];
  /** The ids of the submissions whose names may be garbled, because a zip has them in an unknown encoding. */
  readonly garbled: readonly string[];
  /** The names of the repositories whose history is not read, although no platform gives them a time. */
  readonly withoutHistory: readonly string[];
  /** The name of the list in the export that says who handed in each file; empty if there is none. */
  readonly ownerList: string;
  /** The owners on that list who have several versions of a loose file. */
  readonly repeaters: readonly Person[];
  /** Closes the archive with the submissions. */
  close(): void;
}

/**
 * Finds the submissions in a folder or archive. Several files from one person form one submission.
 *
 * @param earlier - The submissions of an earlier grading of this class.
 * @param skeleton - The checksums of the skeleton's files.
 * @param readsOwners - Whether a list in the export may name the owners of the files.
 */
export async function findSubmissions(
  path: string,
  earlier: readonly ClassSubmission[] = [],
  skeleton: ReadonlySet<string> = new Set(),
  readsOwners = true,
): Promise<HandedInClass> {
  const { entries, pathParts, beside, owned, close } = await openClass(path, readsOwners);
  const metadata = await metadataIn(entries);
  // Blackboard's submissions are named by the login alone. An earlier id such as `Ada_12345` shows another platform.
  const mayBeBlackboard = !earlier.some(
    ({ id, people: [person] }) => person !== undefined && /_\d+$/.test(id) && id !== person.login,
  );
  const names = readExportNames(
    entries.map(({ name }) => name),
    mayBeBlackboard,
  );
  const scores = await readScores(entries);
  const blackboard = await blackboardLogins(entries, names);
  // The uploads, grouped by their owners.
  const found = new Map<string, Upload & { readonly parts: Part[] }>();
  const ignored = [...beside];
  const nested: string[] = [];
  // Without a platform's names, the level of the class is a guess. A folder in it may then hold several students.
  const isGuessed = !isExport(entries);
  for (const entry of entries) {
    if (entry.name === GRADESCOPE_METADATA || (scores && entry.name === SCORES_FILE)) continue;
    const owner = owned?.owners.get(entry);
    const upload =
      owner !== undefined
        ? uploadOf(entry, owner)
        : identifyUpload(entry, { metadata, names, blackboard });
    if (upload === null) {
      ignored.push(entry.name);
      continue;
    }
    if (isGuessed && (await holdsClass(entry, skeleton))) nested.push(entry.name);
    const same = found.get(upload.owner);
    if (same === undefined) found.set(upload.owner, { ...upload, parts: [upload.part] });
    else same.parts.push(upload.part);
  }

  // Makes a submission from the uploads of each owner.
  const repositories = await repositoriesIn(entries);
  const logins = loginsOf(repositories, earlier);
  const scored = await ownersOfRepositories(scores === null ? [] : repositories, scores ?? []);
  const withoutHistory: string[] = [];
  const ids = distinctIds([...found.values()].map(({ name }) => idOf(name)));
  const submissions = [...found.values()].map(({ name, people, parts }, at): ClassSubmission => {
    const login = logins.get(name);
    const { tags = [], ...owners } = scored.get(name) ?? {};
    // A platform's time counts for its upload, even if the student has uploaded a whole repository.
    const isUploaded = people.length > 0 || metadata.size > 0;
    const path = isUploaded ? null : clonePathOf(parts);
    if (!isUploaded && path === null && repositories.some((one) => one.name === name))
      withoutHistory.push(name);
    return {
      id: ids[at] ?? name,
      people: login === undefined ? people : [{ login }],
      ...owners,
      ...(path !== null && { clone: { path, tags } }),
      canvasFile: canvasFileOf(parts),
      attempts: attemptsOf(parts).map(attemptOf),
    };
  });
  const garbled = [...found.values()].flatMap(({ parts }, at) =>
    parts.some(({ entry }) => entry.isNameGuessed) ? (ids[at] ?? []) : [],
  );
  submissions.sort((one, other) => (one.id < other.id ? -1 : 1));
  const guessedPlace = isGuessed ? pathParts.join('/') : '';
  const { list: ownerList = '', repeaters = [] } = owned ?? {};
  const rows = [...metadata.values()].flatMap(({ dues }) => dues);
  const layout = { ignored, guessedPlace, nested, garbled, withoutHistory };
  return { submissions, rows, ...layout, ownerList, repeaters, close };
}

/** True for a clone, and for a repository of an earlier grading that the new download lacks. */
export function isRepository({ clone, isEarlier, attempts }: ClassSubmission): boolean {
  return clone !== undefined || (isEarlier === true && attempts[0]?.record?.commit !== undefined);
}

function attemptOf(parts: readonly Part[]): Attempt {
  const canvasNumbers = canvasNumbersOf(parts);
  return {
    submitted: parts[0]?.submitted ?? null,
    isLate: isLateAttempt(parts),
    ...(canvasNumbers.length > 0 && { canvasNumbers }),
    files: () => filesOf(parts),
  };
}

/** Numbers the ids that repeat. Different names can give the same id, such as `a:b` and `a-b`. */
function distinctIds(ids: readonly string[]): readonly string[] {
  const all = new Set(ids);
  const used = new Set<string>();
  return ids.map((id) => {
    // A numbered id must also differ from the original ids that come later.
    const isTaken = (name: string): boolean => used.has(name) || (name !== id && all.has(name));
    let distinct = id;
    for (let count = 2; isTaken(distinct); count += 1) distinct = `${id} (${count})`;
    used.add(distinct);
    return distinct;
  });
}

/** The maximum size of the text file of a Blackboard attempt, in bytes. It contains the student's comments. */
const RECEIPT_MAX = 1_000_000;

/**
 * Returns the login for each Blackboard attempt. Reads it from the attempt's text file, which begins with `Name: Ada
 * Lovelace (ada)`. In a file name, a login such as `a_l` cannot be separated from the assignment name.
 * Without that text file, the login is the part of the name that follows the start of all attempts.
 */
async function blackboardLogins(
  entries: readonly ClassEntry[],
  names: ReadonlyMap<string, ExportName>,
): Promise<ReadonlyMap<string, string>> {
  // For `gradebook_Raft_ada_attempt_2026…`, the owner is `gradebook_Raft_ada`. Its end is probably the login.
  const starts = [...names.values()].flatMap(({ attempt }) => attempt ?? []);
  const owners = starts.map((attempt) => attempt.slice(0, attempt.lastIndexOf('_attempt_')));
  const common = commonStart(owners, '_');
  const logins = new Map(starts.map((attempt, at) => [attempt, owners[at]?.slice(common) ?? '']));
  for (const { name, files } of entries) {
    const attempt = names.get(name)?.attempt ?? null;
    if (attempt === null || name !== `${attempt}.txt`) continue;
    const [receipt] = await files().catch(() => []);
    if (receipt === undefined || receipt.size > RECEIPT_MAX) continue;
    const [first = ''] = `${await receipt.read().catch(() => '')}`.split('\n', 1);
    const login = first.slice(first.lastIndexOf('(') + 1, first.lastIndexOf(')'));
    if (attempt.includes(`_${login}_attempt_`)) logins.set(attempt, login);
  }
  return logins;
}

async function metadataIn(
  entries: readonly ClassEntry[],
): Promise<ReadonlyMap<string, GradescopeSubmission>> {
  const [file] = (await entries.find(({ name }) => name === GRADESCOPE_METADATA)?.files()) ?? [];
  return file === undefined ? new Map() : readGradescope((await file.read()).toString('utf8'));
}

/** The facts that an export has about its files and folders. */
interface ExportFacts {
  readonly metadata: ReadonlyMap<string, GradescopeSubmission>;
  readonly names: ReadonlyMap<string, ExportName>;
  /** See `blackboardLogins`. */
  readonly blackboard: ReadonlyMap<string, string>;
}

/** A file or folder, and who handed it in. */
interface Upload {
  /** The same for all uploads of one submission, and for no others. */
  readonly owner: string;
  /** The name of the submission, before `idOf`. */
  readonly name: string;
  readonly people: readonly Person[];
  readonly part: Part;
}

/** Tells who handed in a file or folder, from its name or Gradescope's metadata; `null` if it is no submission. */
function identifyUpload(
  entry: ClassEntry,
  { metadata, names, blackboard }: ExportFacts,
): Upload | null {
  const { name, isFolder } = entry;
  if (isIgnored(name)) return null;
  const exported = names.get(name);
  if (exported !== undefined) {
    const { id, person, file, attempt, ...about } = exported;
    const fileName = file === '' ? name : file;
    const part = { entry, ...about, file: isFolder ? '' : fileName };
    const login = blackboard.get(attempt ?? '');
    if (login !== undefined) return { owner: login, name: login, people: [{ login }], part };
    return { owner: id.normalize('NFC'), name: id, people: [person], part };
  }
  if (!isFolder && !isArchive(name) && !isWorkFile(name)) return null;
  // Only Gradescope has metadata. Without it, the submission was named by hand, and has no people.
  const { people = [], submitted = null } = metadata.get(name) ?? {};
  const [first] = people;
  const number = first?.student ?? first?.email ?? name;
  const id = first === undefined ? nameOf(entry) : `${namesOf(people)}_${number}`;
  const part = { entry, file: isFolder ? '' : name, submitted, isLate: null };
  // The owner includes the emails, because two students can have the same name, and a placeholder as their number.
  return { owner: [id, ...people.map(({ email }) => email)].join('/'), name: id, people, part };
}

/** Returns the upload for a file whose owner is on a list in the export. */
function uploadOf(entry: ClassEntry, { person, submitted, file }: FileOwner): Upload {
  const { name = '', login = person.email ?? person.student ?? name } = person;
  const part = { entry, file, submitted, isLate: null };
  return { owner: JSON.stringify(person), name: login, people: [person], part };
}

/** Returns `ada` for `ada`, `ada.zip` and `ada.ts`. */
function nameOf({ name, isFolder }: ClassEntry): string {
  return isFolder ? name : withoutEnding(name).replace(/\.(m?[jt]s|go|wasm|tla)$/, '');
}

function namesOf(people: readonly Person[]): string {
  return people.map(({ name = '' }) => name).join(' + ');
}

/** The maximum length of a name, in characters and in bytes. A file system accepts 255 bytes. */
const ID_MAX = { characters: 100, bytes: 200 } as const;

/** Makes a name that every file system accepts. */
export function idOf(text: string): string {
  const name = visible(text.normalize('NFC'))
    .replace(/[/\\:*?"<>|\n]/g, '-')
    .replace(/^\./, '-');
  if (name.length <= ID_MAX.characters && Buffer.byteLength(name) <= ID_MAX.bytes) return name;
  const hash = createHash('sha256').update(name).digest('hex');
  const short = Buffer.from(name.slice(0, ID_MAX.characters)).subarray(0, ID_MAX.bytes);
  // Truncation may have split the last character.
  return `${short.toString('utf8').replace(/\uFFFD+$/, '')}-${hash.slice(0, 8)}`;
}
