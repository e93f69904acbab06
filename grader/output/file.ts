/**
 * Writes a file for the user.
 *
 * A command creates an {@link OutputFile} before it begins its work, so that a wrong name costs no time. The old file
 * stays until the new one is complete, also after a kill or on a full disk.
 */
import fs from 'node:fs';
import { dirname } from 'node:path';
import { writeWhole } from '../base/whole-file.ts';
import { beginDraft, type OutputDraft, removeAbandonedDrafts } from './draft.ts';
import { OutputError } from './output-error.ts';
import { foldersAround, isSamePlace, realPlace } from './places.ts';
import { reasonToKeep } from './precious.ts';

export interface OutputFileOptions {
  /** The files and folders that the command reads, and its other outputs. `undefined` stands for an unused option. */
  readonly inputs: readonly (string | undefined)[];
  /**
   * Recognizes an earlier output by its content. With this function, no other file is replaced. A file needs it if the
   * user has not named it, such as one that goes beside the named output.
   */
  readonly isOwn?: (content: Buffer) => boolean;
  /** Creates the file's folder if it is missing. */
  readonly makesFolder?: boolean;
}

export class OutputFile {
  /** The path as the user has spelled it. */
  readonly path: string;
  /** True if there was a file with content before the command. */
  readonly isReplacing: boolean;
  /** The path without symbolic links. `null` for a pipe or a device, such as `/dev/stdout`, which has nothing to lose. */
  readonly #place: string | null;
  /** The permissions of the old file. */
  readonly #mode: number | undefined;

  /**
   * Checks the path, and changes nothing.
   *
   * @throws {@link OutputError} if the file cannot be written, or if that would destroy an input, a source file or
   *   stored data.
   */
  constructor(path: string, options: OutputFileOptions) {
    if (path === '') throw new OutputError('The name of the output is empty. Name a file.');
    this.path = path;
    const old = fs.existsSync(path) ? fs.statSync(path) : undefined;
    if (old?.isDirectory() || /[\\/]$/.test(path))
      this.#refuse('it is a folder', 'Name a file in it.');
    this.isReplacing = old !== undefined && old.size > 0;
    this.#mode = old && old.mode & 0o777;
    this.#place = old === undefined || old.isFile() ? this.#follow() : null;
    if (this.#place === null) return;
    this.#checkLoss(this.#place, options);
    this.#checkAccess(this.#place, options);
  }

  /** True for a pipe or a device, which keeps all that is written to it. */
  get isStream(): boolean {
    return this.#place === null;
  }

  /** Replaces the file. A command can do that more than once. */
  write(content: string | Uint8Array): void {
    if (this.#place === null) {
      fs.writeFileSync(this.path, content);
      return;
    }
    const draft = draftBeside(this.#place);
    try {
      const options = { draft: draft.path, flush: this.isReplacing, mode: this.#mode };
      writeWhole(this.#place, content, options);
    } catch (error) {
      this.#explain(error);
    } finally {
      draft.discard();
    }
  }

  /**
   * Replaces the file with a text that is too long for the memory.
   *
   * @param produce - Appends the pieces. If it returns false or throws, the old file stays.
   */
  async writePieces(produce: (append: (piece: string) => void) => Promise<boolean>): Promise<void> {
    const place = this.#place;
    const draft = place === null ? null : draftBeside(place);
    try {
      const file = fs.openSync(draft?.path ?? this.path, 'w', this.#mode);
      const isComplete = await produce((piece) => fs.writeFileSync(file, piece)).finally(() =>
        fs.closeSync(file),
      );
      if (isComplete && draft !== null && place !== null) fs.renameSync(draft.path, place);
    } catch (error) {
      this.#explain(error);
    } finally {
      draft?.discard();
    }
  }

  /** Removes the file, if it exists. */
  remove(): void {
    if (this.#place !== null) fs.rmSync(this.#place, { force: true });
  }

  #follow(): string {
    try {
      return realPlace(this.path);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOTDIR') this.#refuse(`there is no folder ${dirname(this.path)}`);
      return this.#refuse(
        code === 'EACCES' ? 'permission denied' : `the system refuses this path (${code})`,
      );
    }
  }

  #checkLoss(place: string, { inputs, isOwn }: OutputFileOptions): void {
    const used = inputs.filter((input) => input !== undefined);
    const same = used.find((input) => isSamePlace(input, place));
    if (same === this.path) this.#refuse('this command uses that file');
    if (same !== undefined) this.#refuse(`it is ${same}, which this command uses`);
    if (!this.isReplacing) return;
    if (isOwn === undefined) {
      const reason = reasonToKeep(place, used);
      if (reason !== null) this.#refuse(reason);
    } else if (!isOwn(fs.readFileSync(place))) {
      this.#refuse(
        'this command has not written the file that is there',
        'Move or rename that file.',
      );
    }
  }

  #checkAccess(place: string, { makesFolder = false }: OutputFileOptions): void {
    const folder = dirname(place);
    const nearest = foldersAround(place).find((one) => fs.existsSync(one));
    // Windows reports a path through a file as missing, so `#follow` lets it pass.
    if (nearest !== undefined && !fs.statSync(nearest).isDirectory())
      this.#refuse(`there is no folder ${dirname(this.path)}`);
    if (nearest !== folder) {
      if (makesFolder) return;
      this.#refuse(`there is no folder ${dirname(this.path)}`, 'Create it first.');
    }
    try {
      // The draft needs the folder. A file that the user has made read-only is meant to stay.
      fs.accessSync(folder, fs.constants.W_OK);
      if (fs.existsSync(place)) fs.accessSync(place, fs.constants.W_OK);
    } catch {
      this.#refuse('permission denied');
    }
  }

  /** Windows does not replace a file that another program has open. Other errors pass through. */
  #explain(error: unknown): never {
    const { code = '', syscall } = error as NodeJS.ErrnoException;
    if (syscall !== 'rename' || !['EBUSY', 'EPERM', 'EACCES'].includes(code)) throw error;
    return this.#refuse(
      `the system does not let go of it (${code})`,
      'If a spreadsheet or another program has it open, close it. Otherwise name another file.',
    );
  }

  #refuse(reason: string, advice = 'Name another file.'): never {
    throw new OutputError(`Cannot write ${this.path}: ${reason}. ${advice}`);
  }
}

/** The file of an option that the user can leave out. */
export function optionalOutput(
  path: string | undefined,
  options: OutputFileOptions,
): OutputFile | undefined {
  return path === undefined ? undefined : new OutputFile(path, options);
}

/**
 * Writes a file whose name the kit has chosen, in a folder that belongs to the kit, such as a picture in `out/`. A link of
 * that name is replaced, and not followed.
 */
export function writeKitFile(path: string, content: string | Uint8Array): void {
  const draft = draftBeside(path);
  try {
    writeWhole(path, content, { draft: draft.path });
  } finally {
    draft.discard();
  }
}

function draftBeside(place: string): OutputDraft {
  const folder = dirname(place);
  if (!fs.existsSync(folder)) fs.mkdirSync(folder, { recursive: true });
  removeAbandonedDrafts(folder);
  return beginDraft(folder);
}
