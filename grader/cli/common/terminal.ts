/** Prints lines to the terminal, in colour if the terminal supports it. */
import { styleText } from 'node:util';

export { counted } from '../../base/text/words.ts';

type Style = Parameters<typeof styleText>[0];

export function print(lines: readonly string[]): void {
  for (const line of lines) console.log(line);
}

/** Colours a text unless the output is a file or `NO_COLOR` is set. `FORCE_COLOR` colours it everywhere. */
export function paint(style: Style, text: string): string {
  const { NO_COLOR, FORCE_COLOR } = process.env;
  const wanted = FORCE_COLOR !== undefined ? FORCE_COLOR !== '0' : process.stdout.isTTY === true;
  const forbidden = NO_COLOR !== undefined && NO_COLOR !== '';
  if (!wanted || forbidden) return text;
  return styleText(style, text, { validateStream: false });
}
