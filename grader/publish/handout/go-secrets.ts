/** Recognizes the solutions in Go: as renamed or reformatted code, and as a built program. */
import { goLabels } from '../../class/similar/go-runs.ts';
import { RunIndex } from './run-index.ts';

/** The number of tokens in a run: about six lines. Two Rafts can share a shorter function by chance. */
const TOKENS = 48;
/** Go's linker keeps the name of each function, such as `main.(*Server).lastIndex`, for stack traces. */
const BUILT_FUNCTION = /\0main\.(?:\(\*\w+\)\.)?(\w+)/g;
const BUILT_CONTRACT = '\0raft/contract.';
/** The kit passes modules around in this form. */
const BASE_64_MODULE = /AGFzbQ[A-Za-z\d+/]+/g;

export class GoSecrets {
  readonly #runs = new RunIndex(TOKENS);
  /** The exported names of the skeleton, most of which nobody can change. Without them, runs match by chance. */
  readonly #fixed: ReadonlySet<string>;
  readonly #given: ReadonlySet<string>;

  /**
   * @param secrets - The path and the text of each secret file.
   * @param skeleton - The texts of the Go skeleton and its contract.
   */
  constructor(secrets: readonly { path: string; text: string }[], skeleton: readonly string[]) {
    const code = skeleton.join('\n').replace(/\/\/.*/g, '');
    this.#given = new Set(code.match(/\w+/g));
    this.#fixed = new Set(code.match(/\b[A-Z]\w+/g));
    for (const { path, text } of secrets) this.#runs.add(path, goLabels(text, this.#fixed));
    for (const text of skeleton) this.#runs.remove(goLabels(text, this.#fixed));
  }

  /** Names each secret file that shares code with a text. */
  filesSharing(text: string): readonly string[] {
    if (text.includes('\0') || !/\bfunc\b| := /.test(text)) return [];
    // Go would read the fence around code in Markdown as the start of a string.
    return this.#runs.filesSharing(goLabels(text.replaceAll('`', ' '), this.#fixed));
  }

  /** True for a module or a program with Go's contract, and with a function that the skeleton lacks. */
  isBuiltRaft(content: string): boolean {
    const decoded = (content.match(BASE_64_MODULE) ?? []).map((text) =>
      Buffer.from(text, 'base64').toString('latin1'),
    );
    return [content, ...decoded]
      .filter((bytes) => bytes.includes(BUILT_CONTRACT))
      .some((bytes) =>
        [...bytes.matchAll(BUILT_FUNCTION)].some(([, name = '']) => !this.#given.has(name)),
      );
  }
}
