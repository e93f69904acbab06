/** Finds the parts of two submissions that share code, for the page that shows them side by side. */
import type { CodeFingerprint } from '../similar/syntax-file.ts';
import type { CodeText } from '../similar/texts.ts';

export interface ComparedCode {
  readonly name: string;
  readonly texts: readonly CodeText[];
  readonly fingerprints: readonly CodeFingerprint[];
}

/** Shared lines at most this far apart form one part, so that brackets and comments do not split it. */
const GAP = 5;
/** The maximum amount of code shown per submission, in characters. */
const SHOWN_MAX = 500_000;

/**
 * True if no fingerprint has line numbers, so that nothing can be marked. Older kits stored none, and code that was
 * found only in the bundle has none.
 */
export function isWithoutLines({ fingerprints }: ComparedCode): boolean {
  return fingerprints.every(({ lines }) => lines.length === 0);
}

export interface Side {
  readonly at: 'left' | 'right';
  readonly name: string;
  readonly texts: readonly MarkedText[];
}

export interface MarkedText extends CodeText {
  readonly parts: readonly SharedPart[];
}

/** Consecutive lines with shared code. Line numbers continue from one file to the next. */
interface SharedPart {
  readonly from: number;
  readonly to: number;
  /** The line in the other submission that matches line `from`. */
  readonly same: number;
}

/** Returns one half of the page: the files of `one`, with the parts that `other` also has. */
export function sideOf(one: ComparedCode, other: ComparedCode, at: Side['at']): Side {
  const shared = sharedLines(one, other);
  const texts = one.texts.map((text) => {
    const lines = text.text.split('\n').map((_, index) => text.linesBefore + index + 1);
    return { ...text, parts: partsOf(lines, shared) };
  });
  return { at, name: one.name, texts };
}

/** Returns the shared lines, each with a line of the other submission that has the same code. */
function sharedLines(one: ComparedCode, other: ComparedCode): ReadonlyMap<number, number> {
  const places = new Map(other.fingerprints.map(({ hash, lines }) => [hash, lines]));
  const shared = new Map<number, number>();
  // Code that occurs only once comes first, because its match is unambiguous.
  const rarest = [...one.fingerprints].sort((a, b) => a.lines.length - b.lines.length);
  for (const { hash, lines } of rarest) {
    const others = places.get(hash) ?? [];
    for (const [at, line] of lines.entries()) {
      // Pairs the lines in their order. Surplus lines get the last one of the other submission.
      const same = others[at] ?? others.at(-1);
      if (same !== undefined && !shared.has(line)) shared.set(line, same);
    }
  }
  return shared;
}

/** Joins shared lines into parts. A line continues a part if it is near the part's end in both submissions. */
function partsOf(
  lines: readonly number[],
  shared: ReadonlyMap<number, number>,
): readonly SharedPart[] {
  const parts: SharedPart[] = [];
  let previousSame = 0;
  for (const line of lines) {
    const same = shared.get(line);
    if (same === undefined) continue;
    const last = parts.at(-1);
    const isNear =
      last !== undefined && line - last.to <= GAP && Math.abs(same - previousSame) <= GAP;
    if (isNear) parts[parts.length - 1] = { ...last, to: line };
    else parts.push({ from: line, to: line, same });
    previousSame = same;
  }
  return parts;
}

/** Returns the files to show: those with shared code, or all if none has any, up to a maximum length. */
export function shownTexts({ texts }: Side): readonly MarkedText[] {
  const isMarked = texts.some(({ parts }) => parts.length > 0);
  const relevant = isMarked ? texts.filter(({ parts }) => parts.length > 0) : texts;
  const shown: MarkedText[] = [];
  let length = 0;
  for (const file of relevant) {
    length += file.text.length;
    if (length <= SHOWN_MAX) shown.push(file);
  }
  return shown;
}

/** A piece of a file. */
interface CodePassage {
  readonly code: string;
  /** `null` if the code is not shared. */
  readonly part: SharedPart | null;
}

/** Splits a file at the borders of its shared parts. */
export function passagesOf({ text, linesBefore, parts }: MarkedText): readonly CodePassage[] {
  const lines = text.split('\n');
  const passages: CodePassage[] = [];
  let next = 0;
  for (const part of parts) {
    const [first, end] = [part.from - linesBefore - 1, part.to - linesBefore];
    const before = lines.slice(next, first).map((line) => `${line}\n`);
    passages.push({ code: before.join(''), part: null });
    passages.push({ code: lines.slice(first, end).join('\n'), part });
    next = end;
  }
  return [...passages, { code: lines.slice(next).join('\n'), part: null }];
}

/** Returns the id of the part that contains a line, and the line's place, such as `log.ts:17`. */
export function locate(line: number, { at, texts }: Side): { id: string; place: string } {
  const text = texts.findLast(({ linesBefore }) => linesBefore < line);
  const part = text?.parts.find(({ from, to }) => from <= line && line <= to);
  return { id: `${at}-${part?.from}`, place: `${text?.path}:${line - (text?.linesBefore ?? 0)}` };
}
