/**
 * Puts a probe into each block of Go. It counts ticks, and records that the block ran: see `wire_probe_wasip1.go`.
 *
 * `go tool cover` finds the blocks, and marks each with an assignment. A probe takes its place. No line moves.
 * The files of a service also get a line for each global variable, so that the grader can measure it.
 */
import type { GoBlock } from '../../sandbox/compiled-code.ts';
import { globalsIn, goTokens, lineAt, withoutTexts } from './tokens.ts';

export type GoFiles = ReadonlyMap<string, string>;

export class GoProbes {
  /** All inserted names begin with it. The submission does not have it, so it can neither use nor shadow them. */
  readonly name: string;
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

  /** Exports the counter from a file of the contract. */
  exportedIn(text: string): string {
    return text.replace(/\bprobe(?=Fuel\b|Hit\b|Global\b)/g, this.name);
  }

  /**
   * Returns a file with probes.
   *
   * @param covered - The output of `go tool cover` for it: a line with its path, the marked code, and a table.
   */
  insertedIn(file: string, text: string, covered: string): string {
    const { name, source } = this;
    const [marked = '', table = ''] = covered.replace(/[^\n]*\n/, '').split(`\nvar ${name} = `);
    const first = source.blocks.length;
    source.texts[file] = text;
    source.files[file] = withoutTexts(text);
    for (const block of blocksIn(table, text)) source.blocks.push({ file, ...block });
    const contract = `${name}.${name}`;
    const globals = (this.#isService ? globalsIn(text) : []).map((global) => {
      const label = JSON.stringify(`\`${global.text}\` (${file}:${lineAt(text, global.at)})`);
      return `\nfunc init() { ${contract}Global(${label}, &${global.text}) }\n`;
    });
    if (source.blocks.length === first && globals.length === 0) return text;
    const tokens = goTokens(marked).filter(({ kind }) => kind !== 'comment');
    const ticks = ticksIn(
      tokens.map((token) => token.text),
      name,
    );
    const probe = (_: string, inFile: string): string => {
      const block = first + Number(inFile);
      const cost = Math.max(
        Number(ticks.shift() ?? false),
        libraryCost(source.blocks[block]?.code),
      );
      return `if ${cost > 0 ? `${contract}Fuel -= ${cost}; ` : ''}${contract}Fuel < 0 { ${contract}Hit(${block}) }`;
    };
    const afterPackage = (tokens[1]?.at ?? 0) + (tokens[1]?.text.length ?? 0);
    const mark = new RegExp(`${name}\\.Count\\[(\\d+)\\] = 1`, 'g');
    const body = marked.slice(afterPackage).replace(mark, probe);
    return `${marked.slice(0, afterPackage)}; import ${name} "raft/contract"${body}${globals.join('')}`;
  }
}

/** The library has no probes. Without these ticks, a loop that calls it would meet the clock or fill the memory first. */
function libraryCost(code = ''): number {
  if (/\b(fmt\.|log\.Print|json\.)/.test(code)) return 50;
  return /\bappend\(/.test(code) ? 5 : 0;
}

/** Says for each mark if its block is a tick: it begins the body of a loop or a function, or it has a `goto`. */
function ticksIn(tokens: readonly string[], mark: string): boolean[] {
  /** For each open brace, the keywords that wait for a body. The type of a function only adds a harmless tick. */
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
      ticks.push(tokens[at - 1] === '{' && braces.at(-2)?.waiting.pop() !== undefined);
    }
  }
  return ticks;
}

/** The table has two lines and two columns for each block, and then its number of statements. Columns count bytes. */
function blocksIn(table: string, text: string): readonly Omit<GoBlock, 'file'>[] {
  const bytes = Buffer.from(text);
  const starts = Array.from(`\n${bytes.toString('latin1')}`.matchAll(/\n/g), ({ index }) => index);
  const offsetOf = (line: number, column: number): number => (starts[line - 1] ?? 0) + column - 1;
  const counts = table.match(/(?<=\t)\d+(?=, \/\/)/g) ?? [];
  return Array.from(table.matchAll(/(\d+), (\d+), (0x\w+)/g), (row, at) => {
    const [, line = 0, last = 0, columns = 0] = row.map(Number);
    const code = bytes.subarray(offsetOf(line, columns & 0xffff), offsetOf(last, columns >>> 16));
    return { line, code: withoutTexts(code.toString()), statements: Number(counts[at]) };
  });
}
