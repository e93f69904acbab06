/**
 * Named time zones such as `Europe/Berlin`, with the rules that `Intl` has for them. `Temporal` would be shorter, but
 * a Node.js 26 that is built with a shared ICU lacks it, such as that of Homebrew or conda-forge.
 *
 * A "clock" is a local date and time of day, as the milliseconds that it would have in UTC. A "time" is a real
 * instant. At the time 11:00 UTC on a winter day, the clock of Berlin is 12:00.
 */

export const DAY_MS = 24 * 60 * 60_000;

/** Matches the name of a zone at the end of a text, as in `23:59 Europe/Berlin` or `23:59+01:00[Europe/Berlin]`. */
const NAME_AT_END = /[\s[(]([a-z]+(?:\/[a-z][\w+-]*){1,2})[\])]?$/i;

/** Splits the name of a zone from the end of a time. The name can stand in brackets, as in RFC 9557. */
export function splitZone(text: string): { readonly time: string; readonly name?: string } {
  const [end = '', name] = NAME_AT_END.exec(text) ?? [];
  return name === undefined ? { time: text } : { time: text.slice(0, -end.length).trim(), name };
}

const formats = new Map<string, Intl.DateTimeFormat>();

/** Returns the offset of a zone at a time, such as `+01:00`; `null` if the zone is unknown. */
export function offsetIn(name: string, time: number): string | null {
  try {
    const options = { timeZone: name, timeZoneName: 'longOffset' } as const;
    const format = formats.get(name) ?? new Intl.DateTimeFormat('en', options);
    formats.set(name, format);
    // The text is like `11/30/2026, GMT+01:00`. For UTC, it can end with a bare `GMT`.
    return /[+-]\d\d:\d\d/.exec(format.format(time))?.[0] ?? '+00:00';
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** Returns the clock of a zone at a time. */
export function clockIn(name: string, time: number): number {
  // Midnight at the offset +01:00 is one hour before the time 0, so parsing it gives the negative offset.
  const offsetMs = -Date.parse(`1970-01-01T00:00${offsetIn(name, time)}`);
  return time + offsetMs;
}

/**
 * Returns the times that a clock can stand for, the earlier one first. There are two in the hour that a change of the
 * clocks repeats or skips.
 */
export function timesOf(name: string, clock: number): readonly number[] {
  // If the clocks change near this time, the offsets of the day before and the day after differ.
  const offsets = [clock - DAY_MS, clock + DAY_MS].map((time) => clockIn(name, time) - time);
  const near = offsets.map((offset) => clock - offset);
  const all = [...new Set(near)].sort((one, other) => one - other);
  const exact = all.filter((time) => clockIn(name, time) === clock);
  return exact.length > 0 ? exact : all;
}

/**
 * Checks that a due date in a named zone means exactly one instant. Returns `null` if it does, or else the rest of a
 * sentence that begins with "the due date".
 *
 * @param time - The time that the date states with an offset of its own, if it has one.
 */
export function dueProblem(name: string, clock: number, time?: number): string | null {
  if (offsetIn(name, clock) === null) return unknownZone(name);
  const times = timesOf(name, clock).filter((one) => clockIn(name, one) === clock);
  const offsets = times.map((one) => offsetIn(name, one)).join(' or ');
  if (times.length === 0) return `does not exist in ${name}, where the clocks skip that hour`;
  if (time !== undefined) {
    return times.includes(time) ? null : `has another offset than ${name} has then, ${offsets}`;
  }
  return times.length === 1 ? null : `occurs twice in ${name}, so it needs the offset ${offsets}`;
}

export function unknownZone(name: string): string {
  return `has the unknown time zone ${name}`;
}
