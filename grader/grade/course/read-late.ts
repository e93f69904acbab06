/** Reads the key `late` of a course file. */
import type { CourseLatePolicy, WrittenExtension } from './course.ts';
import type { WrittenCourse } from './shape.ts';
import type { CourseSource, KeyPath } from './source.ts';

/** The keys that have an effect only if the kit deducts. */
const OWN_KEYS = ['graceMinutes', 'freeDays', 'budgetDays', 'of'] as const;

/** A day, with or without a time of day. The time zone is that of the lab's due date. */
export const EXTENSION_DATE = /^(\d{4}-\d\d-\d\d)(?:[T ]([01]\d|2[0-3]):[0-5]\d)?$/;

/** The labs that count. */
interface KnownLabs {
  /** Returns the ids of the labs that the keys at a path name. */
  parseIds(keys: readonly string[], path: KeyPath): readonly string[];
  dueOf(lab: string): string | null;
}

export function parseLatePolicy(
  source: CourseSource,
  written: WrittenCourse['late'],
  labs: KnownLabs,
): CourseLatePolicy | null {
  if (written == null || written === '') return null;
  const late = written === 'platform' ? ({ by: 'platform' } as const) : written;
  if (late.by === undefined && late.percentPerDay === undefined)
    source.refuse(['late'], '"late" needs the key "percentPerDay".');
  const unused = OWN_KEYS.find((key) => late.by === 'platform' && key in late);
  if (unused !== undefined)
    source.refuse(
      ['late', unused],
      `"${unused}" has no effect if the platform deducts. Remove it.`,
    );

  const extensions = Object.entries(late.extensions ?? {}).map(([name, days]) => {
    // An extension is a number of days for all labs, or a number or a date for each lab.
    if (typeof days === 'number') return [name, days] as const;
    const path = ['late', 'extensions', name];
    const ids = labs.parseIds(Object.keys(days), path);
    const byLab = Object.entries(days).map(([key, text], at) => {
      const id = ids[at] ?? key;
      return [id, parseExtension(source, [`${text}`, [...path, key]], labs.dueOf(id))];
    });
    return [name, Object.fromEntries(byLab)] as const;
  });
  const places = new Map(
    extensions.map(([name]) => [name, source.placeOf(['late', 'extensions', name])]),
  );
  return { ...DEFAULTS, ...late, extensions: Object.fromEntries(extensions), places };
}

/** The value of `daysMax` in a policy without a last late day. */
export const NO_LAST_DAY = Number.MAX_SAFE_INTEGER;

const DEFAULTS = { percentPerDay: 0, graceMinutes: 0, freeDays: 0, daysMax: NO_LAST_DAY };

function parseExtension(
  source: CourseSource,
  [text, path]: readonly [string, KeyPath],
  due: string | null,
): WrittenExtension {
  if (text !== '' && Number(text) >= 0 && Number.isFinite(Number(text))) return Number(text);
  const [, day = ''] = EXTENSION_DATE.exec(text) ?? [];
  // `Date` moves February 30 into March.
  if (day === '' || !new Date(day).toJSON()?.startsWith(day)) {
    source.refuse(
      path,
      `the extension "${text}" must be a number of days, or a date such as 2026-12-04 or 2026-12-04 12:00. Leave out the time zone, because that of the due date counts.`,
    );
  }
  if (due !== null && day < due.slice(0, day.length))
    source.refuse(path, `the extension ${text} ends before the lab's due date ${due}.`);
  return text;
}
