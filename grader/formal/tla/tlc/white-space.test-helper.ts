/**
 * Generates formulas whose meaning depends on columns: nested lists of `/\` and `\/`, some of them out of line. Tabs,
 * spaces and comments fill the gaps, and the lines end in every way.
 */
import { Stream } from '../../../sim/random.ts';

/** The columns of bullets, from 0: at a tab stop, beside one, and between two. */
const COLUMNS = [1, 4, 8, 15, 24, 33];
const BULLETS = ['/\\', '\\/'];
const NAMES = ['a', 'b', 'c', 'd', 'e'];

/** Wide, combining and invisible characters, and those that other languages take for the end of a line. */
const IN_COMMENTS = [...'é漢😀\u0301\u00A0\u3000\uFEFF\u2028\u0085\f\v\t'];
const GAPS = [' ', ' ', '\t', '\t', ' \t'];
const LINE_ENDS = ['\n', '\n', '\r\n', '\r', '\r\r\n', '\n\r'];

/** The column after a text, as in `SimpleCharStream.java` of SANY. */
function columnAfter(line: string): number {
  let column = 0;
  for (const unit of line.split('')) column += unit === '\t' ? 8 - (column % 8) : 1;
  return column;
}

/** Returns the definition `name(a, b, c, d, e)`, with a line end. Many such definitions are invalid. */
export function generatedFormula(name: string, seed: number): string {
  const random = new Stream(String(seed), 'white space');

  function filledTo(column: number, line: string): string {
    if (columnAfter(line) >= column) return line;
    const gap = random.pick([...GAPS, `(*${random.pick(IN_COMMENTS)}*)`]);
    const fits = columnAfter(line + gap) <= column;
    return filledTo(column, line + (fits ? gap : ' '));
  }

  function lineFrom(level: number, last: number): string {
    let line = '';
    for (let at = level; at <= last; at += 1) {
      const shift = random.chance(0.1) ? random.pick([-1, 1, 3]) : 0;
      const column = Math.max((COLUMNS[at] ?? 0) + shift, columnAfter(line) + 1);
      line = filledTo(column, line) + BULLETS[at % 2];
    }
    const comment = random.pick(['', '', ` \\* ${random.pick(IN_COMMENTS)} /\\ FALSE`]);
    return line + random.pick(GAPS) + random.pick(NAMES) + comment + random.pick(LINE_ENDS);
  }

  const lines = [`${name}(${NAMES.join(', ')}) ==${random.pick(LINE_ENDS)}`];
  let open = 0;
  while (lines.length < 7) {
    const level = random.int(0, open);
    open = random.int(level, COLUMNS.length - 1);
    lines.push(lineFrom(level, open));
  }
  return lines.join('');
}

/** Returns an assumption that prints the numbers of the rows of a formula's truth table in which it is TRUE. */
export function truthTable(name: string): string {
  const bits = NAMES.map((_, bit) => `(row \\div ${2 ** bit}) % 2 = 1`).join(', ');
  return `ASSUME PrintT("${name} " \\o ToString({row \\in 0..31 : ${name}(${bits})}))\n`;
}
