/** The page that shows two submissions side by side, with their shared code marked. */

import type { CodeFingerprint } from '../similar/syntax-file.ts';
import type { CodeText } from '../similar/texts.ts';
import { htmlText, page } from './html.ts';

export interface ComparedCode {
  readonly name: string;
  readonly texts: readonly CodeText[];
  readonly fingerprints: readonly CodeFingerprint[];
}

/** Shared lines at most this far apart form one part, so that brackets and comments do not split it. */
const GAP = 5;
/** The maximum amount of code shown per submission, in characters. */
const SHOWN_MAX = 500_000;

export function sideBySide(one: ComparedCode, other: ComparedCode, percent: number): string {
  const unmarked = [one, other].filter(({ fingerprints }) => fingerprints.every(isWithoutLines));
  const [left, right] = [sideOf(one, other, 'left'), sideOf(other, one, 'right')];
  return page(`${one.name} and ${other.name}`, [
    '<nav><a href="../report.html#similar">class report</a></nav>',
    `<p>${percent} % of the code is shared. ${unmarked.length === 0 ? MARKED : unmarkedHtml(unmarked)}</p>`,
    '<div class="sides">',
    ...sideHtml(left, right),
    ...sideHtml(right, left),
    '</div>',
  ]);
}

const MARKED =
  'It is marked. Each marked part begins with a link to the matching code in the other submission.';

/** Results of older kits have no line numbers, and neither has code that was found only in the bundle. */
function isWithoutLines({ lines }: CodeFingerprint): boolean {
  return lines.length === 0;
}

function unmarkedHtml(codes: readonly ComparedCode[]): string {
  const names = new Intl.ListFormat('en').format(codes.map(({ name }) => name));
  return `It is not marked, because there are no line numbers for ${htmlText(names)}. If an older kit graded that class, grade it again. Otherwise the files are written in a way that hides their code from the comparison.`;
}

interface Side {
  readonly at: 'left' | 'right';
  readonly name: string;
  readonly texts: readonly MarkedText[];
}

interface MarkedText extends CodeText {
  readonly parts: readonly SharedPart[];
}

/** Consecutive lines with shared code. Line numbers continue from one file to the next. */
interface SharedPart {
  readonly from: number;
  readonly to: number;
  /** The line in the other submission that matches line `from`. */
  readonly same: number;
}

function sideOf(one: ComparedCode, other: ComparedCode, at: Side['at']): Side {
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
      const same = others[at] ?? others.at(-1);
      if (same !== undefined && !shared.has(line)) shared.set(line, same);
    }
  }
  return shared;
}

function partsOf(
  lines: readonly number[],
  shared: ReadonlyMap<number, number>,
): readonly SharedPart[] {
  const parts: SharedPart[] = [];
  let before = 0;
  for (const line of lines) {
    const same = shared.get(line);
    if (same === undefined) continue;
    const last = parts.at(-1);
    const isNear = last !== undefined && line - last.to <= GAP && Math.abs(same - before) <= GAP;
    if (isNear) parts[parts.length - 1] = { ...last, to: line };
    else parts.push({ from: line, to: line, same });
    before = same;
  }
  return parts;
}

function sideHtml(side: Side, other: Side): string[] {
  let length = 0;
  const hidden: string[] = [];
  const isMarked = side.texts.some(({ parts }) => parts.length > 0);
  const files = side.texts.flatMap((text) => {
    length += text.text.length;
    if ((text.parts.length > 0 || !isMarked) && length <= SHOWN_MAX)
      return fileHtml(text, side, other);
    hidden.push(text.path);
    return [];
  });
  const name = htmlText(side.name);
  return [
    `<section tabindex="0" aria-label="${name}"><h2>${name}</h2>`,
    ...files,
    hidden.length === 0
      ? ''
      : `<p>Not shown (no shared code, or too long): ${htmlText(hidden.join(', '))}</p>`,
    '</section>',
  ];
}

function fileHtml(
  { path, text, linesBefore, parts }: MarkedText,
  { at }: Side,
  other: Side,
): string[] {
  const lines = text.split('\n');
  const html: string[] = [];
  let next = 0;
  for (const { from, to, same } of parts) {
    const [first, end] = [from - linesBefore - 1, to - linesBefore];
    const before = lines.slice(next, first).map((line) => `${line}\n`);
    const link = linkTo(same, other);
    const code = htmlText(lines.slice(first, end).join('\n'));
    html.push(htmlText(before.join('')), `<mark id="${at}-${from}">${link}\n${code}</mark>`);
    next = end;
  }
  html.push(htmlText(lines.slice(next).join('\n')));
  return [`<h3>${htmlText(path)}</h3>`, `<pre>${html.join('')}</pre>`];
}

/** Returns a link to the part that contains a line, such as `log.ts:17`. */
function linkTo(line: number, { at, texts }: Side): string {
  const text = texts.findLast(({ linesBefore }) => linesBefore < line);
  const part = text?.parts.find(({ from, to }) => from <= line && line <= to);
  const place = `${text?.path}:${line - (text?.linesBefore ?? 0)}`;
  return `<a href="#${at}-${part?.from}">${htmlText(place)}</a>`;
}
