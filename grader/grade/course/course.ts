/** A course: the choices of an instructor, as the course file states them. See docs/teachers/course-file.md. */

/** The names under which commands find a course file. They write the first. */
export const COURSE_FILES = ['course.yaml', 'course.yml'] as const;

/** The languages that have a skeleton. The first is the default. */
export const SKELETON_LANGUAGES = ['typescript', 'go'] as const;
export type SkeletonLanguage = (typeof SKELETON_LANGUAGES)[number];

export interface Course {
  /** The path of the course file, as the user named it. */
  readonly file: string;
  /** The labs that count, in the kit's order. */
  readonly labs: readonly CourseLab[];
  /** The languages among which students choose for their Raft. Empty if the course names none. */
  readonly languages: readonly SkeletonLanguage[];
  /** The maximum for a lab in which a safety rule was broken, in percent of its points; `null` for the kit's. */
  readonly safetyCap: number | null;
  /** `null` if the course deducts nothing for late submissions. */
  readonly late: CourseLatePolicy | null;
  /** Empty if the course names no columns. */
  readonly columns: readonly CourseColumn[];
  /** The path of the list of corrections. */
  readonly corrections?: string;
  /** The treatment of a grade above the points of its column. Absent if the course does not say. */
  readonly aboveMaximum?: 'cap' | 'allow';
  /** The entries in the platform's gradebook that no import changes. */
  readonly keep?: readonly KeptEntries[];
  /** The labs whose assignments on Canvas do not copy a grade to the student's partners. */
  readonly gradedIndividually?: readonly string[];
  /** `manual` if a grade opens no further attempt in Moodle. Absent if the course does not say. */
  readonly moodleAttempts?: 'manual' | 'automatic';
}

export interface KeptEntries {
  readonly student: string;
  readonly labs: readonly string[];
  /** The line, such as `course.yaml:12`. */
  readonly place: string;
}

export interface CourseLab {
  readonly id: string;
  /** `null` for the kit's title. */
  readonly title: string | null;
  /** Multiplies the points of the lab. Grades already include it, so a sum of labs needs no weights. */
  readonly weight: number;
  /** An ISO 8601 time with its offset, the name of its zone, or both; `null` if the file has none. */
  readonly due: string | null;
  /** The weights of scenarios, by id. All others have the weight 1. */
  readonly weights: Readonly<Record<string, number>>;
  /** The ids of the scenarios that are not played. */
  readonly drop: readonly string[];
  readonly privateFiles: readonly PrivateFile[];
  /** The weighted points of private scenarios whose files the reader does not have, as in the students' folder. */
  readonly withheld: number;
  /** The line of the lab, such as `course.yaml:12`, for error messages. */
  readonly place: string;
  /** The line of each id in `weights` and `drop`. */
  readonly places: Readonly<Record<string, string>>;
}

/** A file of the instructor with private scenarios. */
export interface PrivateFile {
  /** An absolute path. */
  readonly path: string;
  /** The line that names the file, such as `course.yaml:12`, for error messages. */
  readonly place: string;
}

/** The fields are those of docs/teachers/late-days.md. */
export interface CourseLatePolicy {
  /** Set if the platform deducts. Only `daysMax` and `extensions` count then. */
  readonly by?: 'platform';
  readonly of?: 'earned' | 'possible';
  readonly graceMinutes: number;
  readonly freeDays: number;
  readonly percentPerDay: number;
  readonly daysMax: number;
  readonly budgetDays?: number;
  readonly extensions?: Readonly<
    Record<string, number | Readonly<Record<string, WrittenExtension>>>
  >;
  /** The file and line of each extension, by its name. */
  readonly places: ReadonlyMap<string, string>;
}

/** A number of days, or a date such as `2026-12-04` or `2026-12-04 12:00`. */
export type WrittenExtension = number | string;

/** A column in the gradebook of a course platform. */
export interface CourseColumn {
  /** The heading of the column, or the platform's id for it. */
  readonly column: string;
  /** The points for a full score; `null` for those that the platform's export states. */
  readonly points: number | null;
  /** The labs whose points the column adds up. */
  readonly labs: readonly string[];
  /** Further labs, which add to the grade, but not to the possible points. */
  readonly extraCredit?: readonly string[];
}

/** A mistake in the course file, or stored results that do not fit it. */
export class CourseError extends Error {}

/** Returns the labs that are extra credit in some column. */
export function extraCreditOf(course: Course | null | undefined): readonly string[] {
  return course?.columns.flatMap(({ extraCredit = [] }) => extraCredit) ?? [];
}
