/**
 * The source of a submission in Go, as lines and blocks. A block is a stretch of statements without a branch. Each has
 * a probe, so a call tells which blocks ran and how often, but no values.
 *
 * There is no syntax tree. Regular expressions find what a line does, in code that is laid out as gofmt does it. In
 * other code, they find less.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { goTokens } from '../../grade/go/tokens.ts';
import { codeAt, QUOTED_MAX, type QuotedLine, quotedLine } from '../../run/report/quoted-lines.ts';
import type { GoBlock, GoSource } from '../../sandbox/compiled-code.ts';
import { isGivenFile } from '../given-files.ts';
import type { FileLine } from '../program.ts';
import { describePasses, type RanFunction } from '../tracer.ts';

export interface GoLine {
  readonly file: string;
  readonly line: number;
  /** Without comments and strings. */
  readonly code: string;
  /** The first line of the declaration that it is in, such as `func (s *Server) peers() []ServerID {`. */
  readonly within: string;
  /** True for code that the skeleton has complete. A report names no such line. */
  readonly isGiven: boolean;
}

/** The lines that ran in a call, and how often. */
export type GoPasses = ReadonlyMap<GoLine, number>;

/**
 * The functions that the skeleton of lab 2F has complete, in a file that students edit, each with its {@link codeHash}.
 * If the hash differs, the student has changed the function, and a report may name its lines.
 */
const GIVEN_FUNCTIONS = new Map([
  ['func (s *Steady) tell(to contract.ServerID, name string, body any) {', '3e6768cda2dc6467'],
  ['func bodyOf[Body any](m contract.Custom) (body Body) {', 'f227912ea598b162'],
  ['func (s *Steady) HandleCustom(m contract.Custom) {', '12170eca2832fc39'],
]);

export class GoCode {
  readonly lines: readonly GoLine[];
  /** The blocks, by the numbers of their probes. If a block covers only a part of a line, `code` has only that part. */
  readonly blocks: readonly (GoBlock & { readonly lines: readonly GoLine[] })[];
  readonly #byPlace: ReadonlyMap<string, GoLine>;
  readonly #texts: GoSource['texts'];

  constructor({ files, texts, blocks }: GoSource) {
    this.#texts = texts;
    this.lines = Object.entries(files).flatMap(([file, text]) =>
      parseLines(file, text, texts[file]),
    );
    this.#byPlace = new Map(this.lines.map((line) => [placeOf(line), line]));
    this.blocks = blocks.map((block) => ({
      ...block,
      lines: linesOf(block.code).flatMap((code, at) => {
        const line = this.at(`${block.file}:${block.line + at}`);
        if (line === undefined || !/\w/.test(code)) return [];
        // A block begins at its first token, so its first line lacks the indent.
        return { ...line, code: code === line.code.trimStart() ? line.code : code };
      }),
    }));
  }

  /** @param place - Such as `log.go:17`. */
  at(place: string): GoLine | undefined {
    return this.#byPlace.get(place);
  }

  /** Describes the student's functions that ran in a call, for the listing: which lines ran, and which were skipped. */
  functionsWith(passes: GoPasses): readonly RanFunction[] {
    const ran = [...passes.keys()];
    const isSame = (one: GoLine, other: GoLine): boolean =>
      one.file === other.file && one.within === other.within;
    const firsts = ran.filter((line) => line === ran.find((one) => isSame(one, line)));
    return firsts
      .filter(({ isGiven }) => !isGiven)
      .map((first) => {
        const isInFunction = (line: GoLine): boolean => isSame(line, first) && line.code !== '';
        const all = this.lines.filter(isInFunction);
        const ranNumbers = ran.filter(isInFunction).map(({ line }) => line);
        const inBlocks = this.blocks.flatMap(({ lines }) => lines.filter(isInFunction));
        const skipped = inBlocks.filter(({ line }) => !ranNumbers.includes(line));
        const wasCalledOnce = passes.get(first) === 1;
        const notes = ran.filter(isInFunction).map((one) => {
          const isRepeatable = !wasCalledOnce || isInLoop(this.at(placeOf(one)), all);
          return [one.line, describePasses(passes.get(one) ?? 0, isRepeatable)];
        });
        return {
          name: functionOf(first) ?? first.within,
          file: first.file,
          line: (all[0] ?? first).line,
          lastLine: (all.at(-1) ?? first).line,
          // If several blocks share a line, the first one counts.
          ran: Object.fromEntries(notes.reverse()),
          // A line is skipped as a whole, from column 0.
          skipped: Object.fromEntries(skipped.map(({ line }) => [line, 0])),
        };
      });
  }

  /**
   * Finds the line at which a function without a result ended: a bare `return` that ran, or else its closing brace.
   *
   * @param ran - The lines of that function that ran.
   */
  endOf(ran: readonly GoLine[]): GoLine | undefined {
    return (
      ran.find(({ code }) => /^\s+return$/.test(code)) ??
      this.lines.find(({ within, code }) => within === ran[0]?.within && code === '}')
    );
  }

  quote(lines: readonly FileLine[]): readonly QuotedLine[] {
    const deciding = new Set(lines.flatMap((line) => this.#deciding(line) ?? []));
    return [...deciding]
      .slice(0, QUOTED_MAX)
      .map(({ file, line }) => quotedLine(line, codeAt(this.#texts[file] ?? '', line)));
  }

  /**
   * Chooses the line to quote for a place. A bare `return` or a closing brace says nothing, so the `if` or `case`
   * around it is quoted instead, or nothing if there is none.
   */
  #deciding(place: FileLine): GoLine | undefined {
    const line = this.at(placeOf(place));
    if (!line || !/^\s*(}|return( \w+)?)$/.test(line.code)) return line;
    const outer = outerLine(line, this.lines);
    return outer && /\b(if|case)\b/.test(outer.code) ? outer : undefined;
  }
}

/**
 * Splits a file into lines, and notes for each the declaration that it is in.
 *
 * @param text - The file without comments and strings.
 * @param original - The file as the student wrote it.
 */
function parseLines(file: string, text: string, original = ''): readonly GoLine[] {
  const originalLines = original.split('\n');
  // These two describe the current declaration.
  let within = '';
  let isGiven = isGivenFile(file);
  return linesOf(text).map((code, at, all) => {
    const beginsDeclaration = /^(func|type|var|const|import)\b/.test(code);
    if (beginsDeclaration) {
      within = code;
      const givenHash = GIVEN_FUNCTIONS.get(code);
      const isUnchanged =
        givenHash !== undefined &&
        givenHash === codeHash(originalLines.slice(at, all.indexOf('}', at) + 1));
      isGiven = isGivenFile(file) || isUnchanged;
    }
    return { file, line: at + 1, code, within, isGiven };
  });
}

/** The line that opens the block around a line. */
function outerLine(line: GoLine, all: readonly GoLine[]): GoLine | undefined {
  const indent = ({ code }: GoLine): number => code.search(/\S/);
  return all
    .slice(0, all.indexOf(line))
    .findLast((one) => one.code !== '' && indent(one) < indent(line));
}

function isInLoop(line: GoLine | undefined, all: readonly GoLine[]): boolean {
  const outer = line && outerLine(line, all);
  return outer !== undefined && (/^\s*for\b/.test(outer.code) || isInLoop(outer, all));
}

/** The first digits of the SHA-256 of code, without its comments and the white space between its tokens. */
function codeHash(lines: readonly string[]): string {
  const tokens = goTokens(lines.join('\n')).filter(({ kind }) => kind !== 'comment');
  return bytesToHex(sha256(utf8ToBytes(tokens.map(({ text }) => text).join('')))).slice(0, 16);
}

/** Lines are cut at this length, because a regular expression could take too long on a longer one. */
const LINE_MAX = 300;

function linesOf(text: string): readonly string[] {
  return text.split('\n').map((line) => line.slice(0, LINE_MAX).trimEnd());
}

export function placeOf({ file, line }: FileLine): string {
  return `${file}:${line}`;
}

/** The name of the function that a line is in; `null` in any other declaration. */
export function functionOf({ within }: GoLine): string | null {
  // `func`, an optional receiver such as `(s *Server)`, and then the name.
  return /^func\s*(?:\([^)]*\))?\s*([\p{L}\d_]+)/u.exec(within)?.[1] ?? null;
}

/**
 * An assignment at the start of a line, or after `{` or `;`. It captures the targets, such as `a, b` in `a, b = f()`.
 * The operator can also be one such as `+=` or `++`, but not `==` or `:=`.
 */
const ASSIGNMENT = /(?:^|[{;])\s*([\w.[\]]+(?:, ?[\w.[\]]+)*) ?(?:[-+*/|]?=(?!=)|\+\+|--)/;

/** The targets of a line's assignment, such as `s.Role` and `s.NextIndex[]`. */
export function assignedIn({ code }: GoLine): readonly string[] {
  // `s.NextIndex[peers[i]]` becomes `s.NextIndex[]`.
  const withoutIndexes = code.replace(/\[[^=]*?\]+/g, '[]');
  const [, left] = ASSIGNMENT.exec(withoutIndexes) ?? [];
  return left?.split(/, ?/) ?? [];
}
