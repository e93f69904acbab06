/** Compares the pages of the manual with the output that they quote. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { ROOT } from '../sandbox/root.ts';

/** The lines of a block of text, without its fences. */
const TEXT_BLOCK = /(?<=^```text\n).*?(?=\n```)/ms;

export const INDENTED_BLOCK = /^ {4}.*?(?=\n\n\S)/ms;

export interface QuotePlace {
  readonly page: string;
  /** The quote is the first match of `pattern` after these words. */
  readonly after: string;
  readonly pattern?: RegExp;
}

/**
 * Expects that a page quotes a text. In `npm run renew`, writes the text into the page instead.
 * A file snapshot would keep only the last of several quotes in one page.
 */
export function expectQuote({ page, after, pattern = TEXT_BLOCK }: QuotePlace, text: string): void {
  const path = join(ROOT, page);
  const whole = readFileSync(path, 'utf8');
  const start = whole.indexOf(after);
  if (start < 0) expect.fail(`${page} lacks the words "${after}"`);
  const rest = whole.slice(start);
  const [quoted] = pattern.exec(rest) ?? expect.fail(`${page} has no quote after "${after}"`);
  const real = text.trimEnd();
  expect(real, `the output for ${page}`).not.toBe('');
  if (process.env['MODE'] !== 'renew') expect(real, page).toBe(quoted);
  else if (real !== quoted)
    writeFileSync(path, whole.slice(0, start) + rest.replace(pattern, () => real));
}

/** Cuts the places in the code, and the lines quoted below them, out of a report, because they would describe a solution to students. */
export function withoutPlaces(report: string): string {
  return report.replace(/(?<=^ *Look at ).*(?:\n(?! *[A-Z]).+)*/gm, '…');
}
