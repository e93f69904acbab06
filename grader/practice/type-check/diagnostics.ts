/** Reads the output of `tsc`, and tells the errors that can change behaviour from the harmless ones. */
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { transform } from 'esbuild';
import { decodeText } from '../../base/decode.ts';

/** An error of `tsc`. */
export interface TypeDiagnostic {
  /** An absolute path. */
  readonly path: string;
  readonly line: number;
  readonly column: number;
  /** 2339 for TS2339. */
  readonly code: number;
  /** The message, and then its reasons. Each line explains the one before. */
  readonly chain: readonly string[];
}

/** Matches `raft.ts(12,5): error TS2339: message`, and the indented lines that continue the message. */
const DIAGNOSTIC = /^(\S.*?)\((\d+),(\d+)\): error TS(\d+): (.*(?:\n .*)*)/gm;

/** Reads the output of `tsc --pretty false`, whose paths are relative to the current folder. */
export function diagnosticsIn(output: string): readonly TypeDiagnostic[] {
  const found = [...output.replaceAll('\r\n', '\n').matchAll(DIAGNOSTIC)];
  return found.map(([, file = '', line, column, code, text = '']) => ({
    path: resolve(file),
    line: Number(line),
    column: Number(column),
    code: Number(code),
    chain: text.split('\n').map((part) => part.trim()),
  }));
}

/** The codes of the errors that are never shown. */
const IGNORED: ReadonlySet<number> = new Set([
  // An import is missing. That is harmless for a type, and the bundler reports it for a value.
  ...[1192, 2305, 2306, 2307, 2459, 2460, 2613, 2614, 2724],
  // A read-only type is ignored. That is harmless for a copy, and the run reports it for an argument.
  ...[2540, 2542, 2704, 4104],
  // A type is written wrongly, or a cast or a comment for the checker is.
  ...[2314, 2315, 2344, 2352, 2430, 2503, 2578, 2694, 2749],
]);
/** "Cannot find name", without and with a suggestion. */
const UNKNOWN_NAME: readonly number[] = [2304, 2552];
const HARMLESS_REASONS: readonly RegExp[] = [
  // TypeScript has widened a literal, as in `const next = { ...state, role: 'leader' }`.
  /^(Argument of t|T)ype 'string' is not assignable to (parameter of )?type '(Role|TimerName|".*")'/,
  // The same for an effect or a message. The checker then compares it with the wrong member of the union.
  /[{;] (type|kind): string;/,
  /is 'readonly' and cannot be assigned to the mutable type/,
  // An annotation is missing.
  /implicitly has (an |type |return type )?'any(\[\])?'/,
  // The code may add methods to its console.
  /does not exist on type 'Console'/,
];

/** False for an error that only concerns the types, and for one that the grader reports better. */
export async function canChangeBehaviour(error: TypeDiagnostic): Promise<boolean> {
  const { code, chain } = error;
  const isHarmless = chain.some((line) => HARMLESS_REASONS.some((reason) => reason.test(line)));
  if (isHarmless || IGNORED.has(code)) return false;
  return !UNKNOWN_NAME.includes(code) || (await isInRunningCode(error));
}

/** False if the name at the error's position is erased with the types. */
async function isInRunningCode({ path, line, column }: TypeDiagnostic): Promise<boolean> {
  // Put a mark before the name, strip the types, and see whether the mark remains.
  const mark = '$unknown$';
  try {
    const lines = decodeText(await readFile(path)).split(/\r\n?|\n/);
    const text = lines[line - 1] ?? '';
    const marked = lines.with(line - 1, text.slice(0, column - 1) + mark + text.slice(column - 1));
    return (await transform(marked.join('\n'), { loader: 'ts' })).code.includes(mark);
  } catch {
    // The file has changed since the check.
    return false;
  }
}

/** Returns the innermost reason and the property that it is about. The outer messages list whole types. */
export function shortMessage({ chain }: TypeDiagnostic): string {
  const property = chain.findLast((line) =>
    /^(Types of property|The types (of|returned))/.test(line),
  );
  const reason = chain.at(-1) ?? '';
  const text = property === undefined || property === reason ? reason : `${property} ${reason}`;
  // Shorten each long object type in quotes to `'{ … }'`, and an array of one to `'{ … }[]'`.
  return text.replaceAll(/'\{ .{40,}? \}(\[\])?'/g, "'{ … }$1'");
}
