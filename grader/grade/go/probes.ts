/**
 * Inserts a probe at the start of each block of a student's Go code. Probes end endless loops, and record which blocks
 * ran.
 *
 * `go tool cover` finds the blocks. It marks each with an assignment such as `Probe0_.Count[7] = 1`, and this file
 * replaces that mark by a probe. With shorter names, a probe is `if Fuel -= 1; Fuel < 0 { Hit(7) }`. `Fuel` is the
 * number of ticks that the handler has left. The contract sets it below 0 while it records blocks
 * (`wire_probe_wasip1.go`).
 *
 * No line moves, so errors name the student's own lines. The files of a service also register each global variable, so
 * that the grader can measure its size.
 */
import type { GoBlock } from '../../sandbox/compiled-code.ts';
import { globalsIn, goTokens, lineAt, withoutTexts } from './tokens.ts';

/** The texts of Go files, by their paths. */
export type GoFiles = ReadonlyMap<string, string>;

export class GoProbes {
  /**
   * The prefix of all inserted names, such as `Probe0_`. It does not occur in the submission, which can therefore
   * neither use nor shadow these names.
   */
  readonly name: string;
  /** The data that reports need: each file without comments and strings (`files`), its full text, and all blocks. */
  readonly source = {
    files: {} as Record<string, string>,
    texts: {} as Record<string, string>,
    blocks: [] as GoBlock[],
  };
  readonly #isService: boolean;

  constructor(sources: GoFiles) {
    this.#isService = [...sources.values()].some((text) =>
      /\bServeService\b/.test(withoutTexts(text)),
    );
    const taken = new Set([...sources.values()].flatMap((text) => text.match(/Probe\d+_/g) ?? []));
    let number = 0;
    while (taken.has(`Probe${number}_`)) number++;
    this.name = `Probe${number}_`;
  }

  /**
   * Returns a file of the contract in which `probeFuel`, `probeHit` and `probeGlobal` have the prefix. Its capital
   * letter exports them, so that the probes can use them.
   */
  exportedIn(text: string): string {
    return text.replace(/\bprobe(?=Fuel\b|Hit\b|Global\b)/g, this.name);
  }

  /**
   * Returns a file with probes, and adds its blocks to {@link source}.
   *
   * @param covered - The output of `go tool cover` for it: a line with its path, the marked code, and a table.
   */
  insertedIn(file: string, text: string, covered: string): string {
    const { name, source } = this;
    const withoutFirstLine = covered.replace(/[^\n]*\n/, '');
    const [marked = '', table = ''] = withoutFirstLine.split(`\nvar ${name} = `);
    const firstBlock = source.blocks.length;
    source.texts[file] = text;
    source.files[file] = withoutTexts(text);
    for (const block of blocksIn(table, text)) source.blocks.push({ file, ...block });

    // The file imports the contract under the prefix, so a full name is `Probe0_.Probe0_Fuel`.
    const contract = `${name}.${name}`;
    const registrations = this.#isService ? globalRegistrations(file, text, contract) : [];
    // A file with nothing to insert stays as it is, because Go refuses an import that is not used.
    const hasBlocks = source.blocks.length > firstBlock;
    if (!hasBlocks && registrations.length === 0) return text;

    // `ticks` has an entry for each mark, in the order of the file. Each call of `probe` takes the next one.
    const tokens = goTokens(marked).filter(({ kind }) => kind !== 'comment');
    const ticks = ticksIn(
      tokens.map((token) => token.text),
      name,
    );
    const probe = (_: string, numberInFile: string): string => {
      const block = firstBlock + Number(numberInFile);
      const isTick = ticks.shift() ?? false;
      const cost = Math.max(isTick ? 1 : 0, libraryCost(source.blocks[block]?.code));
      const spendFuel = cost > 0 ? `${contract}Fuel -= ${cost}; ` : '';
      return `if ${spendFuel}${contract}Fuel < 0 { ${contract}Hit(${block}) }`;
    };

    // The import goes into the line of `package main`, whose name is the second token.
    const afterPackage = (tokens[1]?.at ?? 0) + (tokens[1]?.text.length ?? 0);
    const mark = new RegExp(`${name}\\.Count\\[(\\d+)\\] = 1`, 'g');
    const body = marked.slice(afterPackage).replace(mark, probe);
    return `${marked.slice(0, afterPackage)}; import ${name} "raft/contract"${body}${registrations.join('')}`;
  }
}

/** Returns a function `init` for each global variable of a file. It gives the contract a label and the address. */
function globalRegistrations(file: string, text: string, contract: string): readonly string[] {
  return globalsIn(text).map((global) => {
    const label = JSON.stringify(`\`${global.text}\` (${file}:${lineAt(text, global.at)})`);
    return `\nfunc init() { ${contract}Global(${label}, &${global.text}) }\n`;
  });
}

/**
 * Returns the ticks that a block pays for its calls of the standard library, which has no probes. Without them, an
 * endless loop that prints or appends would run out of time or memory before it runs out of ticks.
 */
function libraryCost(code = ''): number {
  if (/\b(fmt\.|log\.Print|json\.)/.test(code)) return 50;
  return /\bappend\(/.test(code) ? 5 : 0;
}

/**
 * Says for each mark in a file whether its block costs a tick. It does if it begins the body of a loop or a function,
 * or if it has a `goto`. Every endless loop passes through such a block.
 */
function ticksIn(tokens: readonly string[], mark: string): boolean[] {
  // The open braces. Each has its keywords `for` and `func` whose body has not begun, and the number of its last mark.
  // The `func` of a function type has no body. It makes a later block a tick, which does no harm.
  const braces = [{ waiting: [] as string[], lastMark: 0 }];
  const ticks: boolean[] = [];
  for (const [at, token] of tokens.entries()) {
    const inner = braces.at(-1);
    if (inner === undefined) break;
    if (token === 'for' || token === 'func') inner.waiting.push(token);
    else if (token === '{') braces.push({ waiting: [], lastMark: 0 });
    else if (token === '}') braces.pop();
    else if (token === 'goto' && inner.lastMark < ticks.length) ticks[inner.lastMark] = true;
    else if (token === mark) {
      inner.lastMark = ticks.length;
      // A mark right after `{` begins a body, if a `for` or a `func` waits outside that brace.
      const followsBrace = tokens[at - 1] === '{';
      const keyword = followsBrace ? braces.at(-2)?.waiting.pop() : undefined;
      ticks.push(keyword !== undefined);
    }
  }
  return ticks;
}

/** Matches the position of a block, such as `12, 14, 0x20019`. */
const POSITION_ROW = /(\d+), (\d+), (0x\w+)/g;
/** Matches the number of statements of a block, such as the 3 in the indented line `3, // 0`. */
const STATEMENT_COUNT = /(?<=\t)\d+(?=, \/\/)/g;

/**
 * Parses the table that `go tool cover` appends to a file. For each block it has a row with the first line, the last
 * line, and both columns in one hexadecimal number. A second list has the number of statements in each block. Columns
 * count bytes.
 */
function blocksIn(table: string, text: string): readonly Omit<GoBlock, 'file'>[] {
  const bytes = Buffer.from(text);
  // In `latin1`, each byte is one character. The added `\n` moves each line break to the offset of the line after it.
  const lineBreaks = `\n${bytes.toString('latin1')}`.matchAll(/\n/g);
  const lineStarts = Array.from(lineBreaks, ({ index }) => index);
  const offsetOf = (line: number, column: number): number =>
    (lineStarts[line - 1] ?? 0) + column - 1;
  const counts = table.match(STATEMENT_COUNT) ?? [];
  return Array.from(table.matchAll(POSITION_ROW), (row, at) => {
    const [, line = 0, lastLine = 0, columns = 0] = row.map(Number);
    const firstColumn = columns & 0xffff;
    const lastColumn = columns >>> 16;
    const code = bytes.subarray(offsetOf(line, firstColumn), offsetOf(lastLine, lastColumn));
    return { line, code: withoutTexts(code.toString()), statements: Number(counts[at]) };
  });
}
