/** Replaces the archives of a submission with their contents, one level at a time. */
import { filesInArchive, isArchive } from './archives.ts';
import { checkedFiles, type HandedInFile } from './handed-in.ts';
import { asValue, UnreadableError } from './unreadable.ts';

/** The maximum number of archives to open. A submission with more is refused. */
const ARCHIVES_MAX = 20;

/** The files of a submission, with the archives opened down to one level. */
export class Unpacked {
  readonly files: readonly HandedInFile[];
  /** The errors of the archives that could not be opened. */
  readonly problems: readonly UnreadableError[];
  /** The number of archives that were opened on all levels so far. */
  readonly #opened: number;
  #deeper: Promise<Unpacked> | undefined;

  constructor(
    files: readonly HandedInFile[],
    problems: readonly UnreadableError[] = [],
    opened = 0,
  ) {
    this.files = files;
    this.problems = problems;
    this.#opened = opened;
  }

  get hasArchives(): boolean {
    return this.files.some(({ path }) => isArchive(path));
  }

  /** Returns the next level. The searches for all languages share it. */
  deeper(): Promise<Unpacked> {
    this.#deeper ??= this.open(() => true);
    return this.#deeper;
  }

  /** Returns a level in which the wanted archives are replaced with their contents. */
  async open(isWanted: (path: string) => boolean): Promise<Unpacked> {
    const all: HandedInFile[] = [];
    const problems = [...this.problems];
    let opened = this.#opened;
    for (const file of this.files) {
      if (!isArchive(file.path) || !isWanted(file.path)) {
        all.push(file);
        continue;
      }
      opened += 1;
      if (opened > ARCHIVES_MAX) {
        const text = `there are more than ${ARCHIVES_MAX} archives. Hand in only your Raft.`;
        throw new UnreadableError('too many archives', text);
      }
      const content = await filesInArchive(file).catch(asValue);
      if (content instanceof UnreadableError) problems.push(content);
      else all.push(...content.map((one) => ({ ...one, path: `${file.path}/${one.path}` })));
    }
    return new Unpacked(checkedFiles(all), problems, opened);
  }
}
