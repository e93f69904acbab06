/** Finds everything that the selected labs grade: a Raft, a service, TLA+ modules. Each part is graded without the others. */
import { RAFT_FILE } from '../../run/lab.ts';
import { kindOfFile } from '../../run/lab-kinds.ts';
import { formAmong, formsOf } from '../../run/languages.ts';
import { type FoundPart, findCode } from './find-code.ts';
import { findModule } from './find-module.ts';
import { type FoundRaft, findRaft, folderOf, UNTOUCHED, unpackedFiles } from './find-raft.ts';
import type { HandedInFile } from './handed-in.ts';
import { movedInto } from './part-files.ts';
import { asValue, shownName, UnreadableError } from './unreadable.ts';

const FINDERS = { code: findCode, module: findModule } as const;

/** The parts of a submission that the selected labs grade. */
export interface WantedWork {
  readonly hasRaft: boolean;
  /** See `findRaft`. */
  readonly chosen?: string | undefined;
  /** The main files of the other parts, such as `kv.ts` and `Specify.tla`. */
  readonly others: readonly string[];
}

/** The other parts are among the `code`, beside the Raft's main file. */
export interface FoundWork extends FoundRaft {
  /** The reason why the Raft cannot be graded; otherwise `null`. */
  readonly problem: UnreadableError | null;
}

export const NO_WORK: FoundWork = {
  folder: '',
  code: new Map(),
  notes: [],
  hasUnusedFiles: false,
  hasSkippedUpload: false,
  problem: null,
};

/**
 * Finds the Raft, and then adds each other part. A part that is missing or unreadable gets a note.
 *
 * @param skeleton - The checksums of the skeleton's files.
 * @throws UnreadableError if it finds none of the wanted parts.
 */
export async function findWork(
  handedIn: readonly HandedInFile[],
  skeleton: ReadonlySet<string>,
  { hasRaft, chosen, others }: WantedWork,
): Promise<FoundWork> {
  const raft = hasRaft ? await findRaft(handedIn, skeleton, chosen).catch(asValue) : null;
  // If no Raft is wanted, the work counts as untouched until `withPart` adds a part that the student has changed.
  let work: FoundWork =
    raft instanceof UnreadableError
      ? { ...NO_WORK, problem: raft }
      : { ...NO_WORK, ...(raft ?? { notes: [UNTOUCHED] }) };
  const folder = work.code.size === 0 ? null : work.folder;
  const lost = new Map<string, UnreadableError>();
  for (const name of others) {
    const find = FINDERS[kindOfFile(name).form];
    const found = await unpackedFiles(handedIn)
      .then((files) => find(files, name, { folder, skeleton }))
      .catch(asValue);
    if (found instanceof UnreadableError) lost.set(name, found);
    else work = withPart(work, name, found);
  }
  const [firstLost = null] = lost.values();
  const problem = work.problem ?? firstLost;
  if (problem !== null && work.code.size === 0) throw problem;
  const notes = [...lost].map(([name, error]) => lostNote(name, error));
  return { ...work, notes: [...work.notes, ...notes] };
}

/** Adds the files of a part, such as `kv.ts`, to the work, with notes on a renamed file and on ignored versions. */
function withPart(work: FoundWork, part: string, found: FoundPart): FoundWork {
  const { file: name } = formAmong(part, (file) => found.code.has(file));
  // False if the file was handed in under another name, such as `kv (1).ts`.
  const isInPlace = `/${found.path}`.endsWith(`/${name}`);
  const { path, isUntouched, unused } = found;
  // Without a Raft, an untouched part must not make the submission look as if it had something to grade.
  if (isUntouched && work.problem !== null) return work;
  const notes = [
    ...work.notes.filter((note) => isUntouched || note !== UNTOUCHED),
    ...(isInPlace ? [] : [`${shownName(path)} was graded as ${name}.`]),
    ...(unused.length === 0
      ? []
      : [`${shownName(path)} was graded. Another version was ignored: ${unused.join(', ')}.`]),
  ];
  // Without a Raft, the first part decides the folder. For `ada/kv/kv.go` it is `ada`, where `kv.ts` would be.
  const plainPath = isInPlace ? `${path.slice(0, -name.length)}${part}` : path;
  return {
    ...work,
    folder: work.code.size === 0 ? folderOf(plainPath) : work.folder,
    code: joined(work.code, found.code, name),
    notes,
    hasUnusedFiles: work.hasUnusedFiles || unused.length > 0,
  };
}

/** The folder for a service from another folder than the Raft's, if the two have different files of the same name. */
const APART = 'lab-3';

/**
 * Puts the files of a part beside those found so far. If they would get in each other's way, the part moves into
 * `APART`.
 */
function joined(code: FoundWork['code'], more: FoundPart['code'], main: string): FoundWork['code'] {
  const clashes = [...more].some(([name, content]) => code.get(name)?.equals(content) === false);
  // A raft.ts that the service imports would be graded instead of a Raft in Go.
  const raftAmong = (...all: FoundWork['code'][]): string =>
    formAmong(RAFT_FILE, (file) => all.some((one) => one.has(file))).file;
  const hidesRaft = raftAmong(code, more) !== raftAmong(code);
  if (!clashes && !hidesRaft) return new Map([...code, ...more]);
  return new Map([...code, ...movedInto(APART, more, main)]);
}

function lostNote(name: string, { reason, message }: UnreadableError): string {
  const absent = formsOf(name).find(({ file }) => reason === `no ${file}`);
  return absent ? `${absent.file} was not handed in.` : `${name} was ignored: ${message}`;
}
