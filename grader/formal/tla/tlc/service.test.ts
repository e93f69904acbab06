/** The specification of lab 3: the table and the page of its weakenings. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readServiceWeakenings } from './models.ts';

const read = (file: string): string => readFileSync(`spec/${file}`, 'utf8');
const weakenings = await readServiceWeakenings('spec');

describe('the service with one mistake', () => {
  it('has a row for each wrong operator, in the table and on the page', () => {
    const wrong = read('weakenings/ServiceWeakenings.tla').match(/^\w+(?=\(.*\) ==)/gm);
    expect(weakenings.flatMap(({ breaks }) => Object.values(breaks))).toEqual(wrong);
    const page = read('weakenings.md').replace(/ +/g, ' ');
    for (const { name, breaks, violates, steps } of weakenings) {
      const [rule] = Object.keys(breaks);
      expect(read('Service.tla')).toMatch(new RegExp(`^${rule}\\(.*\\) +==`, 'm'));
      expect(page).toContain(`| \`${name}\` | \`${rule}\` | \`${violates}\` | ${steps} |`);
    }
  });
});
