/** The rules by which the grader recognizes a Raft in each language that a class can hand in. */
import { RAFT_FILE } from '../../run/lab.ts';
import { GO_FILE } from './code-files.ts';
import { goFiles } from './go-files.ts';
import type { HandedInFile } from './handed-in.ts';
import { importedFiles } from './imported-files.ts';

export interface RaftFinder {
  /** The name of the main file. */
  readonly main: string;
  /** The reason of the error for a submission with different Rafts. */
  readonly several: string;
  /** Matches the names that a renamed main file can have. */
  readonly renamed: RegExp;
  /** Matches the text of a main file. */
  readonly mark: RegExp;
  /** Matches any text that could be a main file. */
  readonly faintMark: RegExp;
  /** Returns the files of the Raft by their paths in its folder. */
  codeOf(main: HandedInFile, files: readonly HandedInFile[]): Promise<ReadonlyMap<string, Buffer>>;
  /** True if the files offer a Raft to the grader. */
  offersRaft(code: ReadonlyMap<string, Buffer>): boolean;
}

const EXPORTS_RAFT = /^[^\S\r\n]*export(\s+(const|let|var)\s+raft\b|\s*\{[^}]*\braft\b[^}]*\})/m;
/** An `export *` might re-export `raft`. */
const EXPORTS_ALL = /^[^\S\r\n]*export\s*\*/m;
const SERVES = /^[^/\r\n]*\bcontract\.Serve\(/m;

/** In the order of `LANGUAGES`. */
export const RAFT_FINDERS: readonly RaftFinder[] = [
  {
    main: RAFT_FILE,
    several: 'more than one Raft',
    renamed: /\.(ts|txt)$/i,
    mark: EXPORTS_RAFT,
    faintMark: /\bexport\b/,
    codeOf: (main, files) => importedFiles(main, RAFT_FILE, files),
    offersRaft: (code) =>
      [EXPORTS_RAFT, EXPORTS_ALL].some((one) => one.test(`${code.get(RAFT_FILE)}`)),
  },
  {
    main: GO_FILE,
    several: 'more than one Raft in Go',
    // Each read of a file enters the hash of an unreadable submission, which a regrade compares with earlier releases.
    renamed: /(\.go|raft[^/]*\.txt)$/i,
    mark: SERVES,
    faintMark: /\bpackage main\b/,
    codeOf: goFiles,
    offersRaft: (code) => [...code.values()].some((content) => SERVES.test(`${content}`)),
  },
];
