/**
 * A model of Moodle, after the files of a running Moodle 4.5 and 5.3.
 *
 * - A worksheet has the grades before the penalty of Moodle 5, and its import skips a row that is older than the grade.
 * - That import also skips a 0, as in Moodle 5.3.
 * - An import into the gradebook overrides the assignment, so later worksheets have no grade for that student.
 */
import {
  csvOf,
  HOUR_MS,
  MODEL_LABS,
  type ModelCell,
  type ModelLab,
  ModelPlatform,
  type ModelStudent,
  POINTS,
  rowsOf,
  TITLES,
} from './platform.test-helper.ts';

const MINUTE_MS = 60_000;

const participantOf = ({ number }: ModelStudent, lab: ModelLab): number =>
  number - 4000 + 100 * MODEL_LABS.indexOf(lab);

const headingOf = (lab: ModelLab): string => `Assignment: ${TITLES[lab]} (Real)`;
const addressOf = ({ login }: ModelStudent): string => `${login}@example.edu`;

/** Such as `Monday, 5 October 2026, 11:59 PM`. */
function formatTime(time: number | undefined): string {
  if (time === undefined) return '-';
  const format = (locale: string, options: Intl.DateTimeFormatOptions): string =>
    new Date(time).toLocaleString(locale, { ...options, timeZone: 'UTC' }).replace(/\s/g, ' ');
  const [weekday, day] = [
    format('en-GB', { weekday: 'long' }),
    format('en-GB', { dateStyle: 'long' }),
  ];
  return `${weekday}, ${day}, ${format('en-US', { timeStyle: 'short' })}`;
}

/** Such as `1 day 9 hours` or `3 hours 31 mins`. */
function formatDelay(delay: number): string {
  const hours = Math.floor(delay / HOUR_MS);
  const parts: [number, string][] =
    hours < 24
      ? [
          [hours, 'hours'],
          [Math.floor(delay / MINUTE_MS) % 60, 'mins'],
        ]
      : [
          [Math.floor(hours / 24), 'days'],
          [hours % 24, 'hours'],
        ];
  return parts.flatMap(([count, unit]) => (count > 0 ? `${count} ${unit}` : [])).join(' ');
}

export class ModelMoodle extends ModelPlatform {
  /** False if the grades go into the gradebook, and not through the worksheet. */
  usesWorksheet = true;
  readonly #overridden = new Set<ModelCell>();

  roster(lab: ModelLab): string {
    const group = this.groups[lab];
    const rows = this.students.map((student) => {
      const cell = this.cell(student, lab);
      const delay = this.delayOf(student, lab);
      const overdue = this.now - this.dueFor(student, lab);
      const isOverdue = !cell.upload && cell.entered === undefined && overdue > 0;
      const status = [
        cell.upload ? 'Submitted for grading' : 'No submission',
        ...(delay > 0 ? [`${formatDelay(delay)} late`] : []),
        ...(isOverdue ? [`Assignment is overdue by: ${formatDelay(overdue)}`] : []),
        ...(cell.due ? [`Extension granted until: ${formatTime(cell.due)}`] : []),
      ];
      const isOverridden = this.#overridden.has(cell);
      return [
        ...[`Participant ${participantOf(student, lab)}`, student.name, addressOf(student)],
        `${status.join(' - ')} -  - `,
        ...(group ? [group.includes(student) ? 'Team Red' : `Team ${student.last}`] : []),
        ...[
          isOverridden ? '' : cell.entered?.toFixed(2),
          POINTS.toFixed(2),
          isOverridden ? 'No' : 'Yes',
        ],
        ...[
          formatTime(cell.upload?.time),
          formatTime(isOverridden ? undefined : cell.gradedAt),
          '',
        ],
      ];
    });
    const head = [
      ...['Identifier', 'Full name', 'Email address', 'Status', ...(group ? ['Group'] : [])],
      ...['Grade', 'Maximum grade', 'Grade can be changed', 'Last modified (submission)'],
      ...['Last modified (grade)', 'Feedback comments'],
    ];
    return csvOf([head, ...rows]);
  }

  sheet(lab: ModelLab) {
    if (this.usesWorksheet) return { option: '--worksheet', text: this.roster(lab) };
    const text = csvOf([
      [
        'First name',
        'Last name',
        'Email address',
        ...MODEL_LABS.map(headingOf),
        'Last downloaded from this course',
      ],
      ...this.students.map((one) => [
        ...[one.first, one.last, addressOf(one)],
        ...MODEL_LABS.map((each) => this.score(one, each)?.toFixed(2) ?? '-'),
        Math.floor(this.now / 1000),
      ]),
    ]);
    return { option: '--export', text };
  }

  import(lab: ModelLab, file: string): void {
    for (const row of rowsOf(file)) {
      const student = this.students.find((one) => addressOf(one) === row['Email address']);
      const text = row[this.usesWorksheet ? 'Grade' : headingOf(lab)];
      if (student === undefined || text === undefined) continue;
      if (this.usesWorksheet && Number(text) === 0) continue;
      const cell = this.cell(student, lab);
      const grade = text === '' ? undefined : Number(Number(text).toFixed(2));
      const seenAt = Date.parse(`${row['Last modified (grade)']?.replaceAll(',', '')} UTC`);
      const isOutdated = this.usesWorksheet && (cell.gradedAt ?? 0) > (seenAt || 0) + MINUTE_MS;
      if (!this.usesWorksheet) this.#overridden.add(cell);
      if (grade !== cell.entered && !isOutdated) this.enter(student, lab, grade, false);
    }
  }

  protected pathOf(student: ModelStudent, lab: ModelLab): string {
    const group = this.groups[lab];
    const team = group?.includes(student) ? 'Team Red' : `Team ${student.last}`;
    const name = group
      ? `${team}_${student.number - 4100}`
      : `${student.name}_${participantOf(student, lab)}`;
    return `${name}_assignsubmission_file/raft.ts`;
  }
}
