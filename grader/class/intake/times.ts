/** Reads the times of submissions. Platforms write them in the notation and language of the instructor. */
import { ClassError } from '../class-error.ts';

/** A zone follows a clock time or a whole date, so `30-11-2026` has none. An offset can have a name before or after it. */
const ZONE =
  /(?<=:\d\d[^-]*|\d{4}-\d\d-\d\d ?)((?<![A-Z])Z|UTC|GMT|\b[ECMP][SD]T|(?<![A-Za-z])(?:UTC|GMT)? ?[+-]\d\d?(?::?\d\d)?)(?: UTC| \(.*\))?$/;
const CLOCK = /T?(\d\d?:\d\d(?::[\d.]+)?)\s*(?:([ap])\.?\s?m\b)?/i;

/**
 * Returns the milliseconds since 1970.
 *
 * @param zone - The time zone to assume if the text has none, such as `+01:00`. It keeps the result the same on every
 * machine.
 * @throws ClassError if the text is not a time, or is ambiguous.
 */
export function readTime(text: string, zone?: string): number {
  const refuse = (problem: string): never => {
    throw new ClassError(`the time "${text}" ${problem}; write it like 2026-11-30T23:59:00+01:00`);
  };
  const date = readDate(text.replace(ZONE, '').replace(CLOCK, ' '), refuse);
  const [, clock = '00:00', half] = CLOCK.exec(text.replace(ZONE, '')) ?? [];
  const offset = zoneOf(text) ?? zone ?? refuse('has no time zone');
  const time = Date.parse(`${date} ${clock} ${half === undefined ? '' : `${half}m`} ${offset}`);
  return Number.isNaN(time) ? refuse('does not exist') : time;
}

export function zoneOf(time: string): string | undefined {
  return ZONE.exec(time)?.[1];
}

/** Returns a date such as `2026/11/30`. `Date.parse` would guess: it reads 01.12.2026 as January 12. */
function readDate(text: string, refuse: (problem: string) => never): string {
  const unknown = 'is in an unknown notation or language';
  const words = wordsOf(text);
  const fitting = languages().filter((one) => words.every((word) => one.has(word)));
  // Languages can disagree: `listopada` is October in Croatian, and November in Polish.
  const months = [
    ...new Set(fitting.flatMap((one) => words.flatMap((word) => one.get(word) ?? []))),
  ];
  if (fitting.length === 0 || months.length > 1) refuse(unknown);
  const numbers = (text.match(/\d+/g) ?? []).map(Number);
  if (months.length + numbers.length === 2) refuse('has no year');
  if (months.length + numbers.length !== 3) refuse(unknown);
  const startsWithYear = (numbers[0] ?? 0) > 31;
  const written = (startsWithYear ? numbers.shift() : numbers.pop()) ?? 0;
  const year = written < 100 ? 2000 + written : written;
  if (months.length === 0 && !startsWithYear) {
    if (Math.max(...numbers) <= 12) refuse('can begin with the day or with the month');
    if (written < 100 && (numbers[0] ?? 0) > 12) refuse('can begin with the day or with the year');
    numbers.sort((one, other) => one - other);
  }
  const [month = 0, day = 0] = [...months, ...numbers];
  const exists = new Date(Date.UTC(year, month - 1, day)).getUTCMonth() === month - 1;
  return exists ? `${year}/${month}/${day}` : refuse('does not exist');
}

const LOCALES =
  'en en-GB ca cs da de el es fi fr hr hu id it ja ko nb nl pl pt ro ru sv tr uk zh'.split(' ');

/** The words of dates in one language: the number of each month, from 1, and `null` for weekdays and other words. */
type Language = ReadonlyMap<string, number | null>;

let known: readonly Language[] | undefined;

function languages(): readonly Language[] {
  known ??= LOCALES.map(languageOf);
  return known;
}

function languageOf(locale: string): Language {
  const words = new Map<string, number | null>();
  const styles: Intl.DateTimeFormatOptions[] = [
    { dateStyle: 'full', timeStyle: 'short', hourCycle: 'h23' },
    { month: 'long' },
    { weekday: 'short', month: 'short', day: 'numeric' },
  ];
  for (const style of styles) {
    const format = new Intl.DateTimeFormat(locale, { ...style, timeZone: 'UTC' });
    // The first days of the twelve months include all weekdays.
    for (let month = 1; month <= 12; month++) {
      for (const { type, value } of format.formatToParts(Date.UTC(2026, month - 1))) {
        for (const word of wordsOf(value)) {
          // `de` is a part of several months, and `mar` can also be a Tuesday.
          const isName = type === 'month' && (!words.has(word) || words.get(word) === month);
          words.set(word, isName ? month : null);
        }
      }
    }
  }
  return words;
}

/** Chinese and Japanese have no spaces, so each of their characters counts as a word. */
function wordsOf(text: string): readonly string[] {
  const folded = text.normalize('NFC').toLowerCase();
  return folded.match(/\p{Script=Han}|\p{L}+/gu) ?? [];
}
