/** Finds everything that the selected labs grade: a Raft, TLA+ modules, or both. One part is graded without the other. */
import { posix } from 'node:path';
import { type FoundModule, findModule } from './find-module.ts';
import { type FoundRaft, findRaft, folderOf, UNTOUCHED, unpackedFiles } from './find-raft.ts';
import type { HandedInFile } from './handed-in.ts';
import { printable, UnreadableError } from './unreadable.ts';

/** The parts of a submission that the selected labs grade. */
export interface WantedWork {
  readonly hasRaft: boolean;
  /** The file names of the modules. */
  readonly modules: readonly string[];
}

/** The modules are among the `code`, beside `raft.ts`. */
export interface FoundWork extends FoundRaft {
  /** The reason why the Raft cannot be graded or, if none is wanted, a module; otherwise `null`. */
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
 * @param skeleton - See `findRaft`.
 * @throws UnreadableError if it finds none of the wanted parts.
 */
export async function findWork(
  handedIn: readonly HandedInFile[],
  skeleton: ReadonlySet<string>,
  { hasRaft, modules }: WantedWork,
): Promise<FoundWork> {
  const raft = hasRaft ? await findRaft(handedIn, skeleton).catch(asValue) : null;
  let work: FoundWork =
    raft instanceof UnreadableError
      ? { ...NO_WORK, problem: raft }
      : { ...NO_WORK, ...(raft ?? { notes: [UNTOUCHED] }) };
  const folder = work.code.size === 0 ? null : work.folder;
  for (const name of modules) {
    const found = await unpackedFiles(handedIn)
      .then((files) => findModule(files, name, { folder, skeleton }))
      .catch(asValue);
    if (!(found instanceof UnreadableError)) work = withModule(work, name, found);
    else if (work.code.size === 0) work = { ...work, problem: work.problem ?? found };
    else work = { ...work, notes: [...work.notes, lostNote(name, found)] };
  }
  if (work.problem !== null && work.code.size === 0) throw work.problem;
  return work;
}

function withModule(work: FoundWork, name: string, found: FoundModule): FoundWork {
  const { path, content, isUntouched, unused } = found;
  // The skeleton's module beside a missing Raft is no work.
  if (isUntouched && work.problem !== null) return work;
  const notes = [
    ...work.notes.filter((note) => isUntouched || note !== UNTOUCHED),
    ...(posix.basename(path) === name ? [] : [`${printable(path)} was graded as ${name}.`]),
    ...(unused.length === 0
      ? []
      : [`${printable(path)} was graded. Another version was ignored: ${unused.join(', ')}.`]),
  ];
  return {
    ...work,
    folder: work.code.size === 0 ? folderOf(path) : work.folder,
    code: new Map(work.code).set(name, content),
    notes,
    hasUnusedFiles: work.hasUnusedFiles || unused.length > 0,
  };
}

function lostNote(name: string, { reason, message }: UnreadableError): string {
  return reason === `no ${name}` ? `${name} was not handed in.` : `${name} was ignored: ${message}`;
}

function asValue(error: unknown): UnreadableError {
  if (error instanceof UnreadableError) return error;
  throw error;
}
