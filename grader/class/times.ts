/**
 * Reads the times of submissions. Platforms write them in the notation and language of the instructor, such as `Nov 30,
 * 2026 10:15 PM EST` or `30.11.2026 22:15 Uhr`.
 *
 * `partsOf` splits a text into a date, a time of day (the "clock") and a time zone. A date such as `01.12.2026` has
 * several readings, one for each order of day, month and year. An ambiguous time is refused and never guessed, because
 * it decides who is late.
 */
import { dueProblem, offsetIn, splitZone, timesOf, unknownZone } from '../grade/course/zones.ts';
import { ClassError } from './class-error.ts';
import { shownName } from './intake/unreadable.ts';

/** The order of day, month and year in a date that has only numbers. */
export type DateOrder = 'dmy' | 'mdy' | 'ymd';

/** The abbreviations of time zones, by offset. Those with several common meanings, such as IST and AST, are left out. */
const ZONE_NAMES: Readonly<Record<string, string>> = {
  '-10:00': 'HST',
  '-09:00': 'AKST',
  '-08:00': 'PST AKDT',
  '-07:00': 'MST PDT',
  '-06:00': 'CST MDT',
  '-05:00': 'EST CDT',
  '-04:00': 'EDT',
  '-03:00': 'BRT',
  '+00:00': 'WET',
  '+01:00': 'CET MEZ WEST BST WAT',
  '+02:00': 'CEST MESZ EET SAST',
  '+03:00': 'EEST MSK EAT',
  '+08:00': 'HKT SGT AWST',
  '+09:00': 'JST KST',
  '+09:30': 'ACST',
  '+10:00': 'AEST',
  '+10:30': 'ACDT',
  '+11:00': 'AEDT',
  '+12:00': 'NZST',
  '+13:00': 'NZDT',
};

const OFFSETS: ReadonlyMap<string, string> = new Map(
  Object.entries(ZONE_NAMES).flatMap(([offset, names]) =>
    names.split(' ').map((name) => [name, offset] as const),
  ),
);

/** A zone such as `CET`, `MESZ` or `MSK`. Months and weekdays such as `OCT` and `SAT` only look like one. */
const ABBREVIATION = /\b(?!OCT|OKT|OTT|OUT|SET|SEPT|SAT)(?:[A-Z]{1,4}T|MES?Z|MSK)/;

/** An offset such as `+01:00`, `-0500` or `GMT+1`. */
const OFFSET = /(?<![A-Za-z])(?:UTC|GMT)? ?[+-]\d\d?(?::?\d\d)?/;

/**
 * Matches the time zone at the end of a text: `Z`, `UTC`, `GMT`, an abbreviation such as `CET`, or an offset such as
 * `+01:00`, `GMT+1` or `+0100 (CET)`. The first group is the zone.
 */
const ZONE = new RegExp(
  [
    // The zone must follow a time of day or a whole date, so that the end of `30-11-2026` is not taken for an offset.
    /(?<=:\d\d[^-]*|\d{4}-\d\d-\d\d ?)/.source,
    `((?<![A-Z])Z|UTC|GMT|${ABBREVIATION.source}|${OFFSET.source})`,
    // A second name for the same zone, such as ` CET` or ` (CET)`.
    /(?: [A-Z]{3,4}| \(.*\))?$/.source,
  ].join(''),
);

/** A time of day such as `22:15`, `T22:15:00`, `10:15 p.m.` or `22:15 Uhr`. */
const CLOCK = /T?(\d\d?:\d\d(?::[\d.]+)?)\s*(?:([ap])\.?\s?m\b|Uhr\b)?/i;

/** A time of day such as `22.15` or `22h15`, after a date. */
const OTHER_CLOCK = /(?<=^[^:]*\d{4}\b[^:]*\s)(\d\d?)[.h](\d\d)(?:\.(\d\d))?(?![\d.:])/;

/** A spreadsheet keeps a time as the days since 1900, and saves that number if the cell has no format for dates. */
const DAY_NUMBER = /^[45]\d{4}([.,]\d+)?$/;

const TIME_LENGTH_MAX = 200;
const UNKNOWN = 'is in an unknown notation or language';

/**
 * Returns the milliseconds since 1970.
 *
 * @param zone - The time zone to assume if the text has none, such as `+01:00` or `Europe/Berlin`. It keeps the
 * result the same on every machine.
 * @throws ClassError if the text is not a time, or is ambiguous.
 */
export function readTime(text: string, zone?: string): number {
  if (knownTimes.size > KNOWN_TIMES_MAX) knownTimes.clear();
  const key = `${zone}\n${text}`;
  const time = knownTimes.get(key) ?? parseTime(text, zone);
  knownTimes.set(key, time);
  return time;
}

/** The times that were read last. A gradebook compares each of them with several others. */
const knownTimes = new Map<string, number>();
const KNOWN_TIMES_MAX = 1_000;

function parseTime(text: string, zone?: string): number {
  const { zone: stated, name } = partsOf(text);
  const clock = clockOf(text);
  const assumedOffset = zone?.includes('/') ? offsetIn(zone, clock) : zone;
  // CST usually means -06:00. If the assumed zone is at +08:00, it means China Standard Time.
  const isChinese = stated === 'CST' && /\+0?8/.test(assumedOffset ?? '');
  const written = isChinese ? zone : (OFFSETS.get(stated ?? '') ?? stated);
  const used = written ?? name ?? zone ?? refuse(text, 'has no time zone');
  // A zone with a slash is a name such as `Europe/Berlin`. When its clocks go back, one hour occurs twice. The earlier
  // time counts then.
  if (used.includes('/')) return Math.min(...timesOf(used, clock));
  // The start of 1970 in a zone is the difference from UTC: -1 hour for `+01:00`.
  const time = clock + Date.parse(`1970/1/1 00:00 ${used}`);
  return Number.isNaN(time) ? refuse(text, 'does not exist') : time;
}

/**
 * Reads a due date, more strictly than `readTime`. If the text names a zone such as `Europe/Berlin`, it refuses a time
 * that a change of the clocks skips or repeats, and an offset that the zone does not have at that time.
 */
export function readDue(text: string): number {
  const { zone, name } = partsOf(text);
  const time = readTime(text, name);
  const stated = zone === undefined ? undefined : time;
  const problem = name === undefined ? null : dueProblem(name, clockOf(text), stated);
  return problem === null ? time : refuse(text, problem);
}

/** Returns the date and the time of day of a text, as if they were in UTC. */
export function clockOf(text: string): number {
  const { date, clock = '00:00' } = partsOf(text);
  const [day, other] = new Set(readingsOf(date, text).values());
  if (other !== undefined) refuse(text, ambiguityOf(date));
  const time = Date.parse(`${day} ${clock} Z`);
  return Number.isNaN(time) ? refuse(text, 'does not exist') : time;
}

/** False for a date without a time of day, which counts as 00:00. */
export function hasClock(text: string): boolean {
  return partsOf(text).clock !== undefined;
}

/**
 * Rewrites a time with the year first, so that `readTime` needs no order.
 *
 * @throws ClassError if the text is not a time, is ambiguous, or contradicts the order.
 */
export function plainTime(text: string, order?: DateOrder): string {
  const { date, clock, zone, name } = partsOf(text);
  const readings = readingsOf(date, text);
  const [day, other] = order === undefined ? new Set(readings.values()) : [readings.get(order)];
  if (other !== undefined) {
    const options = [...readings.keys()].map((one) => `--date-order ${one}`);
    refuse(text, ambiguityOf(date), `add ${options.join(' or ')}`);
  }
  if (day === undefined) refuse(text, `does not have the order ${order} of the other dates`);
  if (Number.isNaN(Date.parse(`${day} ${clock ?? '00:00'} Z`))) refuse(text, 'does not exist');
  // Writes `2026-11-30`, because `ZONE` finds a zone directly after a date only in this notation.
  const padded = day.replace(/\/(\d+)/g, (_, digits: string) => `-${digits.padStart(2, '0')}`);
  return [padded, clock, zone, name].filter(Boolean).join(' ');
}

/** Returns the orders in which a text is a date: all three if the order does not matter, and none if it is no date. */
export function dateOrdersOf(text: string): readonly DateOrder[] {
  return [...possibleReadings(text).keys()];
}

/** True if a text can be two different dates. */
export function isOrderNeeded(text: string): boolean {
  return new Set(possibleReadings(text).values()).size > 1;
}

function possibleReadings(text: string): DateReadings {
  try {
    return readingsOf(partsOf(text).date, text);
  } catch (error) {
    if (error instanceof ClassError) return new Map();
    throw error;
  }
}

/** Returns the time zone of a time: its name, or else its offset, also in place of an abbreviation. */
export function zoneOf(time: string): string | undefined {
  const { zone, name } = partsOf(time);
  return name ?? OFFSETS.get(zone ?? '') ?? zone;
}

function refuse(
  text: string,
  problem: string,
  advice = 'write it like 2026-11-30T23:59:00+01:00 or "2026-11-30 23:59 Europe/Berlin"',
): never {
  throw new ClassError(`the time "${shownName(text)}" ${problem}; ${advice}`);
}

function partsOf(text: string): {
  readonly date: string;
  readonly clock: string | undefined;
  /** An offset or an abbreviation. */
  readonly zone: string | undefined;
  /** A zone such as `Europe/Berlin`. */
  readonly name: string | undefined;
} {
  if (text.length > TIME_LENGTH_MAX) refuse(text, UNKNOWN);
  if (DAY_NUMBER.test(text)) {
    const advice = 'format the column as dates with times, and save the list again';
    refuse(text, "is a spreadsheet's number for a date", advice);
  }
  const { time, name } = splitZone(text);
  if (name !== undefined && offsetIn(name, 0) === null) refuse(text, unknownZone(name));
  const usual = time.replace(
    OTHER_CLOCK,
    (_, hour, minute, second = '00') => `${hour}:${minute}:${second}`,
  );
  const zone = ZONE.exec(usual)?.[1];
  const isAbbreviation = zone !== undefined && !/^(Z|UTC|GMT)$|\d/.test(zone);
  if (isAbbreviation && !OFFSETS.has(zone)) {
    refuse(text, `has the time zone ${zone}, which is unknown or has several meanings`);
  }
  const local = usual.replace(ZONE, '');
  const [, clock, amOrPm] = CLOCK.exec(local) ?? [];
  return {
    date: local.replace(CLOCK, ' '),
    clock: amOrPm === undefined ? clock : `${clock} ${amOrPm.toLowerCase()}m`,
    zone,
    name,
  };
}

function ambiguityOf(date: string): string {
  const firstNumber = Number(/\d+/.exec(date));
  return `can begin with the day or with the ${firstNumber > 12 ? 'year' : 'month'}`;
}

/** The date, such as `2026/11/30`, for each order in which it exists. */
type DateReadings = ReadonlyMap<DateOrder, string>;

/**
 * Returns the day that a date means in each order. `Date.parse` would guess: it reads 01.12.2026 as January 12.
 *
 * @param time - The whole text, for error messages.
 */
function readingsOf(date: string, time: string): DateReadings {
  const month = namedMonthIn(date, time);
  const numbers = (date.match(/\d+/g) ?? []).map(Number);
  const count = numbers.length + (month === undefined ? 0 : 1);
  if (count !== 3) {
    // `Nov 30` and `30.11.` lack the year. `2026-11` has no word and no short first number, and lacks something else.
    const lacksYear = count === 2 && /\p{L}|^\s*\d\d?\D/u.test(date);
    refuse(time, lacksYear ? 'has no year' : UNKNOWN);
  }
  const [a = 0, b = 0, c = 0] = numbers;
  // A number above 31 is a year. The order is certain if the month is a word, or if such a year comes first.
  const beginsWithYear = a > 31;
  let certain: string | undefined;
  if (month !== undefined) certain = beginsWithYear ? dayOf(a, month, b) : dayOf(b, month, a);
  else if (beginsWithYear) certain = dayOf(a, b, c);
  const days: readonly (readonly [DateOrder, string])[] = [
    ['dmy', certain ?? dayOf(c, b, a)],
    ['mdy', certain ?? dayOf(c, a, b)],
    // A first number up to 12 is no year, because no submission is from the years 2001 to 2012.
    ['ymd', certain ?? (a > 12 && c <= 31 ? dayOf(a, b, c) : '')],
  ];
  const readings = new Map(days.flatMap(([order, day]) => (day ? [[order, day] as const] : [])));
  return readings.size > 0 ? readings : refuse(time, 'does not exist');
}

/**
 * Returns the number of the month that a date names by a word; `undefined` if it names none.
 *
 * @param time - The whole text, for error messages.
 */
function namedMonthIn(date: string, time: string): number | undefined {
  const words = wordsOf(date);
  if (words.length === 0) return undefined;
  // The languages that know all words of the date, such as `lundi` and `novembre`.
  const fitting = languages().filter((language) => words.every((word) => language.has(word)));
  // Languages can disagree: `listopada` is October in Croatian, and November in Polish.
  const [month, ...others] = new Set(
    fitting.flatMap((language) => words.flatMap((word) => language.get(word) ?? [])),
  );
  if (fitting.length === 0 || others.length > 0) refuse(time, UNKNOWN);
  return month;
}

/** Returns a date such as `2026/11/30`; empty if the day does not exist. */
function dayOf(written: number, month: number, day: number): string {
  const year = written < 100 ? 2000 + written : written;
  const date = new Date(Date.UTC(year, month - 1, day));
  return date.getUTCMonth() === month - 1 && date.getUTCDate() === day
    ? `${year}/${month}/${day}`
    : '';
}

export const LOCALES: readonly string[] =
  'en en-GB ca cs da de el es fi fr hr hu id it ja ko nb nl pl pt ro ru sv tr uk zh'.split(' ');

/** The words of dates in one language: the number of each month, from 1, and `null` for weekdays and other words. */
type Language = ReadonlyMap<string, number | null>;

let known: readonly Language[] | undefined;

function languages(): readonly Language[] {
  known ??= LOCALES.map(languageOf);
  return known;
}

/** Learns the words of a language from the dates that `Intl` writes in it. */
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
          // A word names a month only if it occurs nowhere else. `de` is a part of several months in Catalan, and `mar`
          // is also a Tuesday in Spanish.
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
