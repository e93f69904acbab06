/** The questions that the editor asks TypeScript, and the answers. */
import type { SourceFiles } from '../lab-site.ts';

/** A position in a file. It brings all files, so no answer is about an earlier version. */
export interface SourcePosition {
  readonly files: SourceFiles;
  readonly path: string;
  /** The number of characters before the position. */
  readonly at: number;
}

export interface SourceRange {
  readonly from: number;
  readonly to: number;
}

export interface SourceEdit extends SourceRange {
  readonly insert: string;
}

export interface TypeProblem extends SourceRange {
  readonly message: string;
  /** The imports that would each declare an unknown name. */
  readonly fixes: readonly { readonly title: string; readonly edits: readonly SourceEdit[] }[];
}

/** Numbers of type errors by the paths of their files. */
export type ProblemCounts = Readonly<Record<string, number>>;

export interface NameSuggestion {
  readonly name: string;
  /** TypeScript's kind, such as `function` or `property`. */
  readonly kind: string;
  /** The module that exports the name, if the file does not import it yet. */
  readonly source: string | null;
  /** A smaller rank is more likely to be meant. */
  readonly rank: number;
}

export interface NameDescription {
  readonly signature: string;
  readonly comment: string;
}

export interface TypeAnswers {
  problems(file: Omit<SourcePosition, 'at'>): readonly TypeProblem[];
  /** The number of problems in each file that has some. */
  counts(raft: Pick<SourcePosition, 'files'>): ProblemCounts;
  /** The names that fit at a position, and the start of the text that they replace. */
  suggestions(position: SourcePosition): {
    readonly from: number;
    readonly names: readonly NameSuggestion[];
  };
  /** The description of a suggestion, and the edits that import it. */
  details(
    position: SourcePosition & Pick<NameSuggestion, 'name' | 'source'>,
  ): (NameDescription & { readonly edits: readonly SourceEdit[] }) | null;
  /** The description of the name at a position. */
  hover(position: SourcePosition): (NameDescription & SourceRange) | null;
}

export type TypeQuestion<Kind extends keyof TypeAnswers> = Parameters<TypeAnswers[Kind]>[0];
export type TypeAnswer<Kind extends keyof TypeAnswers> = ReturnType<TypeAnswers[Kind]>;

export interface TypesSetup {
  /** All declarations of globals. */
  readonly libraries: SourceFiles;
  /** As in `tsconfig.json`. */
  readonly compilerOptions: Readonly<Record<string, unknown>>;
}

/** The first message to the worker is its setup, and all others are questions. */
export type TypesRequest =
  | TypesSetup
  | { readonly id: number; readonly kind: keyof TypeAnswers; readonly question: unknown };

/** `answer` is `null` if TypeScript has failed on the question. */
export interface TypesResponse {
  readonly id: number;
  readonly answer: unknown;
}
