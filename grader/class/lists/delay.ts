/**
 * Reads a delay in the status of Moodle's worksheet, such as `1 day 9 hours late` or `overdue by: 6 days`.
 *
 * Moodle writes one unit, or two that follow each other, and drops the rest (`format_time` in its moodlelib.php). So a
 * delay is a span of time.
 */
import { DAY_MS } from '../../grade/course/zones.ts';
import { LOCALES } from '../times.ts';

export const DELAY_UNITS = ['year', 'day', 'hour', 'minute', 'second'] as const;
export type DelayUnit = (typeof DELAY_UNITS)[number];

/** The milliseconds of each unit, and of the next smaller one. */
const LENGTHS: Readonly<Record<DelayUnit, readonly [number, number]>> = {
  year: [365 * DAY_MS, DAY_MS],
  day: [DAY_MS, 3_600_000],
  hour: [3_600_000, 60_000],
  minute: [60_000, 1000],
  second: [1000, 1],
};

/** The shortest and the longest delay that a status can mean, in milliseconds. */
export interface DelaySpan {
  readonly from: number;
  readonly to: number;
}

/** Returns the meanings of the numbers in a delay: one if the unit of the first is known, and otherwise several. */
export function delaySpans(
  [first = 0, second = 0]: readonly number[],
  unit: DelayUnit | undefined,
): readonly DelaySpan[] {
  const units = unit === undefined ? DELAY_UNITS.filter((one) => one !== 'year') : [unit];
  return units.flatMap((one) => {
    const [length, smaller] = LENGTHS[one];
    const from = first * length + second * smaller;
    return second * smaller < length ? { from, to: from + smaller } : [];
  });
}

const unitsByWord = new Map<string, DelayUnit | undefined>();

/** Returns the unit of the first number in a delay; `undefined` if its language is unknown. */
export function unitIn(delay: string): DelayUnit | undefined {
  const word = wordAfterNumber(delay);
  if (!unitsByWord.has(word)) unitsByWord.set(word, findUnit(word));
  return unitsByWord.get(word);
}

function wordAfterNumber(text: string): string {
  return /\d\s*(\p{L}+)/u.exec(text)?.[1]?.toLowerCase() ?? '';
}

/** These counts have all plural forms of the known languages. */
const COUNTS = [1, 2, 5];

function findUnit(word: string): DelayUnit | undefined {
  // Moodle's English has `mins` and `secs`.
  const styles = [['en-GB', 'short'] as const, ...LOCALES.map((one) => [one, 'long'] as const)];
  for (const [locale, unitDisplay] of word === '' ? [] : styles) {
    for (const unit of DELAY_UNITS) {
      const { format } = new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay });
      if (COUNTS.some((count) => wordAfterNumber(format(count)) === word)) return unit;
    }
  }
  return undefined;
}
