/** Counts the late days of each student, with the time and the extension that they rest on. */
import { DAY_MS, offsetIn, splitZone } from '../../grade/course/zones.ts';
import { counted } from '../../run/report/words.ts';
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import { clockOf, hasClock, readDue, readTime, zoneOf } from '../intake/times.ts';
import { printable } from '../intake/unreadable.ts';
import { grouped, matchRows } from '../lists/match-rows.ts';
import { type Deadline, deadlineOf } from './deadline.ts';
import { daysLate, type LatePolicy, MINUTE_MS } from './late-policy.ts';
import { type ListedTime, listedTimes } from './listed-times.ts';
import { fileOf, type GradedClass, isMissing, type Student, type StudentWork } from './students.ts';

export interface LateRules {
  readonly policy: LatePolicy;
  /** The due date of all labs for which the policy has none, with a time zone. */
  readonly due: string | null;
}

/** The late days of one student in one lab. */
export interface Lateness {
  readonly student: Student;
  readonly work: StudentWork;
  readonly lab: string;
  readonly due: DueDate;
  /** `null` if the platform only says that the submission was on time. */
  readonly submitted: ListedTime | null;
  readonly extension: GrantedDays | null;
  /** The started days after the due date and the extension, free days included. */
  readonly days: number;
}

interface DueDate {
  readonly text: string;
  readonly deadline: Deadline;
}

interface GrantedDays {
  readonly days: number;
  readonly source: string;
}

/**
 * Returns the late days in each graded lab that a student handed in.
 *
 * @throws ClassError if a due date or the time of a submission is missing or unlikely.
 */
export function latenessOf(
  { gradings, students }: { gradings: readonly GradedClass[]; students: readonly Student[] },
  rules: LateRules,
  warn: (line: string) => void,
): readonly Lateness[] {
  const extensions = extensionsOf(students, rules.policy, warn);
  const missing = new Set<string>();
  const doubts: Doubt[] = [];
  const all = gradings.flatMap((grading) => {
    const dates = grading.labs.map((lab) => [lab, dueDateOf(lab, rules, warn)] as const);
    const listed = listedTimes(grading, students, warn);
    const works = students.flatMap((student) =>
      student.works.filter((work) => work.grading === grading).map((work) => ({ student, work })),
    );
    const counts = works.flatMap(({ student, work }) => {
      const { submission } = work;
      if (!('results' in submission) || isMissing(work)) return [];
      const own = listed.get(work);
      const stored = submission.submitted && {
        time: submission.submitted,
        source: fileOf(work, 'submission.json'),
      };
      const submitted = own ?? (stored || null);
      if (submitted === null && submission.isLate !== false) missing.add(student.id);
      return dates.map(([lab, due]): Lateness => {
        const extension = extensions.get(student)?.(lab) ?? null;
        const facts = { student, work, lab, due, submitted, extension };
        const daysAt = (time: number): number =>
          daysLate(rules.policy, time, (days) => due.deadline((extension?.days ?? 0) + days));
        if (submitted === null) return { ...facts, days: 0 };
        const late = { ...facts, days: daysAt(readTime(submitted.time, zoneOf(due.text))) };
        if (own !== undefined) refuseFarTime(own, late);
        const others = [
          ...otherReadings(submitted.time, due.text),
          ...(own === undefined ? [] : byPlatform(submission, due)),
        ];
        for (const [doubt, time] of others.filter(([, one]) => daysAt(one) !== late.days)) {
          const count = `${late.days} or ${daysAt(time)} days late`;
          doubts.push([doubt, `${printable(student.id)} (lab ${lab}: ${count})`]);
        }
        return late;
      });
    });
    if (new Set(dates.map(([, due]) => due.deadline(0))).size > 1) warn(oneUploadLine(grading));
    return counts;
  });
  if (missing.size > 0) {
    throw new ClassError(
      `no submission time found for ${quoted([...missing])}; list their times in a file, with the names from the first column of grades.csv, and name it with --submitted`,
    );
  }
  for (const kind of new Set(doubts.map(([doubt]) => doubt))) {
    warn(
      `${kind}: ${doubts.flatMap(([doubt, about]) => (doubt === kind ? about : [])).join(', ')}.`,
    );
  }
  for (const line of unequalPartners(all)) warn(line);
  return all;
}

type Doubt = readonly [doubt: string, about: string];

/** Also says which offset a named zone has, because an old Node.js can have outdated rules for it. */
function dueDateOf(lab: string, { policy, due }: LateRules, warn: (line: string) => void): DueDate {
  const text = policy.due?.[lab] ?? due;
  if (text === null) {
    throw new ClassError(
      `lab ${lab} has no due date; add it to the late policy or the course file, or add --due <time>`,
    );
  }
  const deadline = deadlineOf(text);
  const { name } = splitZone(text);
  if (name !== undefined) {
    warn(
      `Lab ${lab} is due ${text}, at the offset ${offsetIn(name, readDue(text))} (zone data ${process.versions['tz']} of Node.js).`,
    );
  }
  if (due !== null && due !== text) {
    warn(`Lab ${lab} is due ${text}, as ${policy.file} says. --due does not apply to it.`);
  }
  if (!hasClock(text)) {
    warn(`A due date without a time of day counts as 00:00; add the time for: lab ${lab}.`);
  }
  return { text, deadline };
}

function oneUploadLine({ path, labs }: GradedClass): string {
  const folders = labs.map((lab) => `results-${lab}`);
  return `Warning: ${path} has one upload of each student for labs ${labs.join(' and ')}, which have different due dates. An upload for the later date counts as late for the earlier one. Grade the uploads of each date by themselves, as with \`class grade <uploads> --lab ${labs[0]} --out ${folders[0]}\`, and then run \`class gradebook ${folders.join(' ')}\`.`;
}

const GROUPS_SHOWN_MAX = 10;

/** Returns a line for each group whose members have different late days for the same code. */
function unequalPartners(all: readonly Lateness[]): readonly string[] {
  const ofSubmission = grouped(all, ({ work }) => [work.submission]);
  const groups = all.flatMap((late) => {
    const members = ofSubmission(late.work.submission).filter(({ lab }) => lab === late.lab);
    return members[0] === late && members.some(({ days }) => days !== late.days)
      ? { late, members }
      : [];
  });
  if (groups.length > GROUPS_SHOWN_MAX) {
    const names = new Set(groups.map(({ late }) => late.work.submission.id));
    return [
      `Warning: partners have different late days for the same code in these submissions: ${quoted([...names])}.`,
    ];
  }
  return groups.map(({ late, members }) => {
    const texts = members.map(({ student, days, submitted, extension }) => {
      const time =
        submitted === null ? [] : [`${printable(submitted.time)} in ${submitted.source}`];
      const extra = extension === null ? [] : [`an extension in ${extension.source}`];
      const verdict = days === 0 ? 'on time' : `${counted(days, 'day')} late`;
      return `${verdict} for ${printable(student.id)} (${[...time, ...extra].join('; ')})`;
    });
    return `Warning: the same code for lab ${late.lab} is ${texts.join(', and ')}.`;
  });
}

/** Longer than a course, and short enough to notice a wrong year. */
const DISTANCE_DAYS_MAX = 300;

function refuseFarTime({ time, source }: ListedTime, { student, due, extension }: Lateness): void {
  const days = Math.round((readTime(time, zoneOf(due.text)) - due.deadline(0)) / DAY_MS);
  if (-DISTANCE_DAYS_MAX <= days && days <= DISTANCE_DAYS_MAX + (extension?.days ?? 0)) return;
  throw new ClassError(
    `${source}: the time "${printable(time)}" of ${printable(student.id)} is ${Math.abs(days)} days ${days < 0 ? 'before' : 'after'} the due date ${due.text}; correct the list of times or the due date`,
  );
}

/** Lists names. A name such as `Lovelace, Ada` gets quotes. */
function quoted(names: readonly string[]): string {
  return names.map((name) => printable(name.includes(',') ? `"${name}"` : name)).join(', ');
}

/** Returns, for each student who has an extension, its days by lab. */
function extensionsOf(
  students: readonly Student[],
  { extensions = {}, places, file }: LatePolicy,
  warn: (line: string) => void,
): ReadonlyMap<Student, (lab: string) => GrantedDays | null> {
  const found = new Map<Student, (lab: string) => GrantedDays | null>();
  const entries = Object.entries(extensions);
  const matches = matchRows(
    entries.map(([id]) => ({ id, person: {} })),
    students,
  );
  for (const [at, [name, granted]] of entries.entries()) {
    const source = places.get(name) ?? file;
    const [student, other] = matches[at]?.students ?? [];
    if (student === undefined || other !== undefined || found.has(student)) {
      throw new ClassError(
        `${source}: the late policy has an extension for ${printable(name)}, but this name matches no student, more than one, or one who has another extension; use the name from the first column of grades.csv, once`,
      );
    }
    if (matches[at]?.isByName) {
      warn(`${source}: by name only, ${printable(name)} is ${printable(student.id)}.`);
    }
    found.set(student, (lab) => {
      const days = typeof granted === 'number' ? granted : granted[lab];
      return days === undefined ? null : { days, source };
    });
  }
  return found;
}

const WITHOUT_CLOCK =
  'A date without a time of day counts as 00:00. The missing time decides for these students';
const CLOCKS_CHANGED =
  'A late day has 24 hours, unless the due date names a zone such as Europe/Berlin. A change of the clocks may decide for these students';
const BY_PLATFORM = 'The list of times counts, but the platform says otherwise for these students';

/** A doubt about the time of a submission, and the time that would count if the doubt is right. */
type OtherReading = readonly [doubt: string, time: number];

function otherReadings(submitted: string, due: string): readonly OtherReading[] {
  const zone = zoneOf(due);
  const time = readTime(submitted, zone);
  if (!hasClock(submitted)) return [[WITHOUT_CLOCK, time + DAY_MS - MINUTE_MS]];
  // Times in UTC say nothing about the local clocks.
  if (zone?.includes('/') || /^(Z|UTC|GMT)$/.test(zoneOf(submitted) ?? '')) return [];
  const byClock = readTime(due) + clockOf(submitted) - clockOf(due);
  return Math.abs(byClock - time) === 60 * MINUTE_MS ? [[CLOCKS_CHANGED, byClock]] : [];
}

function byPlatform(
  { submitted, isLate }: StoredSubmission,
  due: DueDate,
): readonly OtherReading[] {
  if (submitted !== null) return [[BY_PLATFORM, readTime(submitted, zoneOf(due.text))]];
  return isLate === false ? [[BY_PLATFORM, due.deadline(0)]] : [];
}
