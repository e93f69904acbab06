/**
 * The table of the three kinds of lab: those that judge a Raft, a TLA+ module, or a service. A row says which file the
 * student hands in, how the kit reads it, and which commands work for it.
 *
 * The grader's trusted code imports this table, so the table cannot contain code that runs a submission. That code is
 * in `worker/loaders.ts`, which must have a loader for each row of the form `code`. Otherwise it does not compile.
 */

/** A command or an option that not every kind of lab has. `schedules` and `private` are saved and private scenarios. */
export type LabCommand =
  | '--beside'
  | '--coverage'
  | '--past'
  | '--raft'
  | '--trace'
  | 'cluster'
  | 'debug'
  | 'explain'
  | 'mutants'
  | 'private'
  | 'schedules'
  | 'search';

export interface LabKind {
  /** The file that a student hands in, and that `Lab.file` names. */
  readonly file: string;
  /** The name of the work in messages. */
  readonly noun: string;
  /**
   * `code` is found and bundled with everything that it imports, and workers play it with seeds. A `module` of TLA+ is
   * found alone, and a judge checks each of its exercises once.
   */
  readonly form: 'code' | 'module';
  /** True if a missing file is an error. Otherwise the work is "not written yet". */
  readonly isRequired?: true;
  /** The folder of the skeleton that belongs to the file. */
  readonly folder?: string;
  /** The exports that the file must have, in words. */
  readonly exports?: string;
  /** A sentence for a student whose folder lacks the file. */
  readonly advice?: string;
  readonly commands: readonly LabCommand[];
}

/** The commands and options that work for every lab whose code is run. */
const ON_RUNS = ['--coverage', '--trace', 'debug', 'mutants', 'search'] as const;

const ROWS = [
  {
    file: 'raft.ts',
    noun: 'Raft',
    form: 'code',
    isRequired: true,
    exports: '`export const raft: Raft = { ... }`',
    advice:
      'A submission is a folder with a file raft.ts that has `export const raft: Raft = { ... }`.',
    commands: [...ON_RUNS, '--beside', '--past', 'explain', 'private', 'schedules'],
  },
  { file: 'Specify.tla', noun: 'module', form: 'module', isRequired: true, commands: [] },
  {
    file: 'kv.ts',
    noun: 'service',
    form: 'code',
    folder: 'service/',
    exports: 'the exports `service` and `client`',
    advice: 'Lab 3 needs a file kv.ts beside your Raft that exports `service` and `client`.',
    commands: [...ON_RUNS, '--raft', 'cluster'],
  },
] as const satisfies readonly LabKind[];

export const LAB_KINDS: readonly LabKind[] = ROWS;

/** A file that is bundled with everything that it imports. A mistake in one bundle does not affect another. */
export type MainFile = Extract<(typeof ROWS)[number], { form: 'code' }>['file'];

export const MAIN_CODE: readonly MainFile[] = ROWS.flatMap((row) =>
  row.form === 'code' ? [row.file] : [],
);

/** Returns the kind of lab that judges a file. All `.tla` files share one kind. */
export function kindOfFile(file: string): LabKind {
  const kind = LAB_KINDS.find((row) =>
    file.endsWith('.tla') ? row.form === 'module' : row.file === file,
  );
  if (kind === undefined) throw new Error(`no kind of lab judges ${file}`);
  return kind;
}
