/** The names of files and folders in the exports of course platforms. They say who handed something in, and when. */
import type { Person } from '../report/formats/person.ts';
import { defined } from './people.ts';

export interface ExportName {
  /** The same for everything that the person handed in. */
  readonly id: string;
  readonly person: Person;
  /** `null` if the platform does not mark late submissions in the name. */
  readonly isLate: boolean | null;
  /** The time of the submission as in the name, without a time zone; `null` if the name has none. */
  readonly submitted: string | null;
  /** The name that the student gave the file; empty for a folder. */
  readonly file: string;
}

const PATTERNS: readonly RegExp[] = [
  // Moodle: `Ada Lovelace_1234501_assignsubmission_file_`, a folder or the start of a file's name
  /^(?<name>.+?)_(?<moodle>\d+)_assignsubmission_[a-z]+_?(?<file>.*)$/u,
  // Blackboard: `gradebook_Raft_ada_attempt_2026-11-30-22-15-00_raft.zip`. Must come before the Canvas patterns,
  // because a course name can contain numbers.
  /^.+_(?<login>[^_]+)_attempt_(?<time>\d{4}(?:-\d\d){5})(?:_(?<file>.+)|\.txt)$/,
  // Canvas: `lovelaceada_LATE_12345_67890_raft.zip`, or `lovelaceada_12345_text.html`
  /^(?<name>[\p{L}\p{M}\p{N}_]+?)_(?:(?<late>LATE)_)?(?<canvas>\d+)_(?:\d+_)(?<file>.+)$/u,
  /^(?<name>[\p{L}\p{M}\p{N}_]+?)_(?:(?<late>LATE)_)?(?<canvas>\d+)_(?<file>(?:text|link)\.html)$/u,
  // Canvas, anonymous: `anon_Ab3dE_67890_raft.zip`
  /^(?:(?<late>LATE)_)?(?<name>anon_\w{5})_(?:\d+_)?(?<file>.+)$/,
  // Brightspace: `39451-12345 - Ada Lovelace - Nov 30, 2026 1015 PM`, a folder or the start of a file's name. In some
  // countries, the time is `30 November, 2026 2215`.
  /^\d+-(?<number>\d+) - (?<name>.+?) - (?<time>\w+ \w+, \d{4} \d{3,4}(?: [AP]M)?)(?: - (?<file>.+))?$/,
  /^\d+-(?<number>\d+) - (?<name>.+?) - (?<file>.+\.\w+)$/,
  // Sakai: `Lovelace, Ada(ada)`, a folder
  /^(?<name>[^(]+, [^(]+)\((?<login>[^()]+)\)(?<file>)$/,
];

/** Returns `null` for a name that no platform writes. */
export function readExportName(text: string): ExportName | null {
  for (const pattern of PATTERNS) {
    const found = pattern.exec(text)?.groups;
    if (found === undefined) continue;
    const { name, login, canvas, moodle, number, late, time, file = '' } = found;
    // `ada_2026_11_30.zip` has a date where Canvas would put its ids.
    if (/^20\d\d$/.test(canvas ?? '') && /_20\d\d_\d\d?_\d/.test(text)) continue;
    const parts = [login ?? name, moodle ?? canvas ?? number].filter((part) => part !== undefined);
    return {
      id: parts.join('_'),
      person: defined({ name, login, canvas, moodle }),
      isLate: 'late' in found ? late !== undefined : null,
      submitted: time === undefined ? null : timeOf(time),
      file,
    };
  }
  return null;
}

const MONTHS = 'janfebmaraprmayjunjulaugsepoctnovdec';

/** Returns `2026-11-30T22:15:00` for `2026-11-30-22-15-00`, `Nov 30, 2026 1015 PM` and `30 November, 2026 2215`. */
function timeOf(text: string): string {
  const [, date, ...clock] = /^(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)$/.exec(text) ?? [];
  if (date !== undefined) return `${date}T${clock.join(':')}`;
  const [, year = '', hour = '', minute = '', half] =
    /, (\d{4}) (\d{1,2})(\d\d)(?: ([AP])M)?$/.exec(text) ?? [];
  const [day = ''] = /\d+/.exec(text) ?? [];
  const [month = ''] = /[a-z]{3}/i.exec(text) ?? [];
  const two = (number: number | string): string => `${number}`.padStart(2, '0');
  const hours = half === undefined ? hour : (Number(hour) % 12) + (half === 'P' ? 12 : 0);
  const place = Math.floor(MONTHS.indexOf(month.toLowerCase()) / 3) + 1;
  return `${year}-${two(place)}-${two(day)}T${two(hours)}:${minute}:00`;
}
