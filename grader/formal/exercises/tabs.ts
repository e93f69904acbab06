/** Warns of tabs in a wrong answer. In an editor with narrower tabs, the formula can look correct. */
import { TAB_SIZE } from '../tla/syntax/source.ts';
import type { Answers } from './answers.ts';

/** Matches a line in which a `/\`, `\/`, `∧` or `∨` comes somewhere after a tab. */
const BULLET_AFTER_TAB = /\t.*(?:\/\\|\\\/|[∧∨])/;

/** Returns a sentence about the first line of these definitions in which a tab moves a `/\` or `\/`, if there is one. */
export function tabWarnings({ text, units }: Answers, names: readonly string[]): string[] {
  const lines = text.split('\n');
  for (const unit of units) {
    if (unit.type !== 'definition' || !names.includes(unit.name)) continue;
    const { line, column, length = 0 } = unit.at;
    const fromItsLine = lines.slice(line - 1).join('\n');
    const ownLines = fromItsLine.slice(0, column - 1 + length).split('\n');
    const row = ownLines.findIndex((one) => BULLET_AFTER_TAB.test(one));
    if (row < 0) continue;
    return [
      `Line ${line + row} has a tab, which reaches to the next multiple of ${TAB_SIZE} columns. If your editor shows narrower tabs, your lists may not be aligned as they look. Indent with spaces.`,
    ];
  }
  return [];
}
