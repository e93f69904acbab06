/**
 * Recognizes the solutions in Go in a handout: as renamed or reformatted code, and as a built program.
 *
 * A text shares code with a solution if both have the same "run": a sequence of consecutive tokens. Most names do not
 * count in this comparison, so renaming does not hide a copy.
 */
import { goLabels } from '../../class/similar/go-runs.ts';
import { RunIndex } from './run-index.ts';

/** The number of tokens in a run: about six lines. Two Rafts can share a shorter function by chance. */
const TOKENS = 48;
/** Go's linker keeps the name of each function, such as `main.(*Server).lastIndex`, for stack traces. */
const BUILT_FUNCTION = /\0main\.(?:\(\*\w+\)\.)?(\w+)/g;
/** The beginning of the name of each function of the contract, in a built program. */
const BUILT_CONTRACT = '\0raft/contract.';
/**
 * A WebAssembly module in base 64, the form in which the kit passes modules around. `AGFzbQ` encodes the four bytes
 * with which every module begins.
 */
const BASE_64_MODULE = /AGFzbQ[A-Za-z\d+/]+/g;
/** The word `func`, or the operator `:=`. A text with neither is not searched. */
const SIGN_OF_GO = /\bfunc\b| := /;

export class GoSecrets {
  readonly #runs = new RunIndex(TOKENS);
  /**
   * The names that do count: the skeleton's exported ones, which a copy must keep. Without them, runs match by chance.
   */
  readonly #keptNames: ReadonlySet<string>;
  readonly #skeletonWords: ReadonlySet<string>;

  /**
   * @param secrets - The path and the text of each secret file.
   * @param skeleton - The texts of the Go skeleton and its contract.
   */
  constructor(secrets: readonly { path: string; text: string }[], skeleton: readonly string[]) {
    const code = skeleton.join('\n').replace(/\/\/.*/g, '');
    this.#skeletonWords = new Set(code.match(/\w+/g));
    // In Go, an exported name begins with a capital letter.
    this.#keptNames = new Set(code.match(/\b[A-Z]\w+/g));
    for (const { path, text } of secrets) this.#runs.add(path, goLabels(text, this.#keptNames));
    for (const text of skeleton) this.#runs.remove(goLabels(text, this.#keptNames));
  }

  /** Names each secret file that shares code with a text. */
  filesSharing(text: string): readonly string[] {
    const isBinary = text.includes('\0');
    if (isBinary || !SIGN_OF_GO.test(text)) return [];
    // Go would read the fence around code in Markdown as the start of a string.
    return this.#runs.filesSharing(goLabels(text.replaceAll('`', ' '), this.#keptNames));
  }

  /** True for a module or a program with Go's contract, and with a function that the skeleton lacks. */
  isBuiltRaft(content: string): boolean {
    const decoded = (content.match(BASE_64_MODULE) ?? []).map((text) =>
      Buffer.from(text, 'base64').toString('latin1'),
    );
    return [content, ...decoded]
      .filter((bytes) => bytes.includes(BUILT_CONTRACT))
      .some((bytes) =>
        [...bytes.matchAll(BUILT_FUNCTION)].some(([, name = '']) => !this.#skeletonWords.has(name)),
      );
  }
}
