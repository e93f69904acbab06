/** Writes the files of a drawn term, and makes the command lines for its gradebook. */
import { cpSync } from 'node:fs';
import { allLabs } from '../../../labs/optional.ts';
import { formatStoredReports } from '../../class/feedback/stored-reports.ts';
import { NOTHING } from '../../class/intake/open-submission.ts';
import { type MadeUpSubmission, PEOPLE, Term } from './term.test-helper.ts';
import {
  type DrawnColumn,
  type DrawnTerm,
  type DrawnUpload,
  LABS,
  type PlatformName,
  SCENARIOS,
  signed,
} from './term-generator.test-helper.ts';

/** The work of one student or group for one assignment. */
export interface DrawnSubmission {
  readonly id: string;
  /** The numbers of the assignment, of the upload in it, and of its students. */
  readonly assignment: number;
  readonly number: number;
  readonly members: readonly number[];
  readonly upload: DrawnUpload;
  readonly canvasFile: string;
  /** The name and the number in Moodle's folder. */
  readonly inMoodle: { readonly name: string; readonly moodle: string };
}

/** Moodle gives a student another number in each assignment. */
const participant = (assignment: number, student: number): string =>
  `${700 + 10 * assignment + student}`;

const intoOf = ({ labs, extraCredit, title }: DrawnColumn): string =>
  `${[...labs, ...extraCredit].join('+')}=${title}`;

export function submissionsOf(drawn: DrawnTerm, assignment: number): readonly DrawnSubmission[] {
  const { groups, uploads = [] } = drawn.handIns[assignment] ?? {};
  return uploads.flatMap((upload, number) => {
    const members = [...PEOPLE.keys()].filter((at) => (groups?.[at] ?? at) === number);
    const [first] = members;
    if (first === undefined) return [];
    const id = groups ? `team${number}_${11 + first}` : `${PEOPLE[first]?.login}_${11 + first}`;
    const inMoodle = groups
      ? { name: `Team ${number}`, moodle: `${1 + 5 * assignment + number}` }
      : { name: PEOPLE[first]?.name ?? '', moodle: participant(assignment, first) };
    const canvasFile = `${id}_9${assignment}${number}_raft.ts`;
    return { id, assignment, number, members, upload, canvasFile, inMoodle };
  });
}

export class StoredTerm {
  readonly drawn: DrawnTerm;
  readonly files = new Term();
  /** The options that every command of this term has. */
  readonly options: readonly string[];
  readonly #folders: string[] = [];

  /** Writes the course file and the lists. `store` also writes the results. */
  constructor(drawn: DrawnTerm) {
    this.drawn = drawn;
    this.writeCorrections();
    this.options = [
      ...this.#writeCourse(),
      ...this.#writeLateOptions(),
      ...(drawn.hasReasonsFile ? ['--reasons', this.files.at('reasons.txt')] : []),
    ];
  }

  static async store(drawn: DrawnTerm): Promise<StoredTerm> {
    const term = new StoredTerm(drawn);
    for (const at of drawn.assignments.keys()) term.#folders.push(await term.#storeResults(at));
    return term;
  }

  /** Runs `class gradebook` with further options. */
  gradebook(...more: readonly string[]) {
    const isZip = more.some((word) => word.endsWith('-feedback'));
    const audience = isZip ? ['--audience', this.drawn.audience] : [];
    return this.files.gradebook(...this.#folders, ...this.options, ...audience, ...more);
  }

  /** Writes the drawn corrections, and further rows. */
  writeCorrections(...more: readonly string[]): void {
    // Two rows that are equal even in their reasons are refused.
    const rows = this.drawn.corrections.map(
      ({ student, lab, points }, at) =>
        `${PEOPLE[student]?.login},${lab},${signed(points)},by hand ${at}`,
    );
    this.files.write('corrections.csv', ['student,lab,points,reason', ...rows, ...more].join('\n'));
  }

  pointsOf(column: DrawnColumn): number {
    const { scale, columns } = this.drawn;
    return scale === 'course' && !this.drawn.isInto ? 20 + 10 * columns.indexOf(column) : 20;
  }

  /** The options that name the columns and their points. */
  columnOptions(hasStatedPoints: boolean): string[] {
    const { columns, isInto, scale } = this.drawn;
    const isKnown = hasStatedPoints || (scale === 'course' && !isInto);
    return [
      ...(isInto ? ['--into', ...columns.map(intoOf)] : []),
      ...(scale === '--out-of' || !isKnown ? ['--out-of', '20'] : []),
    ];
  }

  /** Writes the export of a platform, and returns the options that fill all its columns, or only one. */
  exportOptions(platform: PlatformName, only?: DrawnColumn): string[] {
    const { columns, excused } = this.drawn;
    const headings = columns.map((column, at) => {
      const [{ title }, points] = [column, this.pointsOf(column)];
      return {
        canvas: `${title} (50${at})`,
        moodle: `Assignment: ${title} (Real)`,
        blackboard: `${title} [Total Pts: ${points} Score] |50${at}`,
        brightspace: `${title} Points Grade <Numeric MaxPoints:${points}>`,
      }[platform];
    });
    const isCanvas = platform === 'canvas';
    const head = [
      isCanvas ? 'Student,ID,SIS User ID,SIS Login ID,Section' : 'Username',
      ...headings,
    ];
    const possible = ['Points Possible,,,,', ...columns.map((column) => this.pointsOf(column))];
    const rows = PEOPLE.map(({ name, student, login }, at) => [
      isCanvas ? `${name},${11 + at},${student},${login},A` : login,
      ...columns.map((_, column) => (at === excused && column === 0 ? 'EX' : '-')),
    ]);
    const lines = [head, ...(isCanvas ? [possible] : []), ...rows].map((cells) => cells.join(','));
    const file = this.files.write('export.csv', lines.join('\n'));
    if (only !== undefined)
      return ['--export', file, '--into', intoOf(only), '--out-of', `${this.pointsOf(only)}`];
    return ['--export', file, ...this.columnOptions(platform !== 'moodle')];
  }

  /** Writes the worksheet of an assignment, and returns its option. */
  worksheetOptions(assignment: number, points: number): string[] {
    const rows = PEOPLE.map(
      ({ name }, at) => `Participant ${participant(assignment, at)},${name},,${points}.00,-,`,
    );
    const head = 'Identifier,Full name,Grade,Maximum Grade,Last modified (grade),Feedback comments';
    return ['--worksheet', this.files.write('worksheet.csv', [head, ...rows].join('\n'))];
  }

  async #storeResults(assignment: number): Promise<string> {
    const { assignments, handIns, isSalted, late } = this.drawn;
    const labs = assignments[assignment] ?? [];
    const [folder, earlierFolder] = [`results-${assignment}`, `earlier-${assignment}`];
    const [latest, earliest]: [MadeUpSubmission[], MadeUpSubmission[]] = [[], []];
    for (const submission of submissionsOf(this.drawn, assignment)) {
      const { id, members, upload, canvasFile, inMoodle } = submission;
      const people = members.map((at) => ({
        ...PEOPLE[at],
        canvas: `${11 + at}`,
        moodle: participant(assignment, at),
        ...(handIns[assignment]?.groups && { group: inMoodle.name }),
      }));
      const facts = ({ isUnsafe, stalls }: DrawnUpload['last'], daysLate: number) => ({
        id,
        people,
        isSalted,
        isUnsafe,
        stalls: Object.fromEntries(LABS.map((lab, at) => [lab, stalls[at] ?? 0])),
        submitted: this.#timeOf(assignment, daysLate),
      });
      const { status, last, earlier } = upload;
      if (status === 'missing') {
        const missing = people.map((one) => ({ id: `${one.login}_${one.canvas}`, people: [one] }));
        latest.push(...missing.map((one) => ({ ...one, isSalted, unreadable: NOTHING })));
      } else if (status === 'ungraded') latest.push({ id, people, isUngraded: true });
      else if (status === 'graded') {
        const record = { ...facts(last, last.daysLate), canvasFile, exported: [inMoodle] };
        const place = earlier && { attempt: 2, attempts: 2 };
        latest.push({ ...record, ...place, ...(late?.isListed && { submitted: null }) });
        if (earlier) earliest.push({ ...facts(earlier, 0), attempt: 1, attempts: 2 });
      }
    }
    const path = await this.#storeWithFeedback(folder, labs, latest);
    const earlierPath = await this.#storeWithFeedback(earlierFolder, labs, earliest);
    for (const { id } of earliest) {
      const to = `${path}/submissions/${id}/attempts/1`;
      cpSync(`${earlierPath}/submissions/${id}`, to, { recursive: true });
    }
    return path;
  }

  async #storeWithFeedback(
    folder: string,
    labs: readonly string[],
    all: readonly MadeUpSubmission[],
  ): Promise<string> {
    const path = this.files.results(folder, labs, all, SCENARIOS);
    for (const { id } of all.filter(({ isUngraded }) => !isUngraded)) {
      const reports = { notes: [`This is ${id}.`], scenarios: {}, runs: [] };
      this.files.write(`${folder}/submissions/${id}/reports.json`, formatStoredReports(reports));
    }
    return path;
  }

  /** The day in October on which an assignment is due. */
  #dueDay(assignment: number): number {
    return this.drawn.late?.hasOneDueDate ? 10 : 10 + 5 * assignment;
  }

  #timeOf(assignment: number, daysLate: number): string {
    return `2026-10-${this.#dueDay(assignment) + daysLate} 1${assignment}:00`;
  }

  #dueDateOf(lab: string): string {
    const assignment = this.drawn.assignments.findIndex((labs) => labs.includes(lab));
    return `2026-10-${this.#dueDay(assignment)} 23:59 UTC`;
  }

  #policy(): object {
    const { percentPerDay, daysMax, graceMinutes, freeDays, budgetDays, extension, of } =
      this.drawn.late ?? {};
    const login = extension && PEOPLE[extension.student]?.login;
    const extensions = login ? { [login]: extension.lab ? { [extension.lab]: 2 } : 1 } : {};
    return { percentPerDay, daysMax, graceMinutes, freeDays, budgetDays, extensions, of };
  }

  /** Returns the options for the course file, and for the settings that are not in it. */
  #writeCourse(): string[] {
    const { weights, isRescored, safetyCap, late, areCorrectionsInCourse, columns } = this.drawn;
    const labs = LABS.map((id, at) => {
      const [, second, third] = allLabs.find((lab) => lab.id === id)?.scenarios ?? [];
      const changes = { title: `Part ${at}`, weights: { [`${second?.id}`]: 3 }, drop: [third?.id] };
      return [id, { weight: weights[at], due: this.#dueDateOf(id), ...(isRescored && changes) }];
    });
    const course = {
      version: 5,
      moodleAttempts: 'manual',
      // The laws compare the cells of single students.
      gradedIndividually: LABS,
      aboveMaximum: this.drawn.aboveMaximum,
      labs: Object.fromEntries(labs),
      ...(safetyCap?.isInCourse && { safetyCap: safetyCap.percent }),
      ...(late?.isInCourse && { late: this.#policy() }),
      ...(areCorrectionsInCourse && { corrections: 'corrections.csv' }),
      gradebook: columns.map((column) => ({
        column: column.title,
        labs: column.labs,
        extraCredit: column.extraCredit,
        ...(this.drawn.scale === 'course' && { points: this.pointsOf(column) }),
      })),
    };
    return [
      // JSON is YAML too.
      ...['--course', this.files.write('course.yaml', JSON.stringify(course))],
      ...(safetyCap?.isInCourse === false ? ['--safety-cap', `${safetyCap.percent}`] : []),
      ...(areCorrectionsInCourse ? [] : ['--corrections', this.files.at('corrections.csv')]),
    ];
  }

  #writeLateOptions(): string[] {
    const { late, assignments } = this.drawn;
    if (late === undefined) return [];
    const options = late.hasOneDueDate ? ['--due', this.#dueDateOf('2A')] : [];
    if (!late.isInCourse) {
      const policy = JSON.stringify({ version: 1, ...this.#policy() });
      options.push('--late', this.files.write('policy.json', policy));
    }
    if (!late.isListed) return options;
    const lists = assignments.map(([lab], assignment) => {
      const rows = submissionsOf(this.drawn, assignment).map(({ members: [first = 0], upload }) => {
        const time = this.#timeOf(assignment, upload.last.daysLate);
        return `${PEOPLE[first]?.login},${time.replace(/(\d+)-(\d+)-(\d+)/, '$3/$2/$1')}`;
      });
      const text = ['Qui,Déposé', ...rows].join('\n');
      return this.files.write(`times-${lab}.csv`, Buffer.from(text, 'latin1'));
    });
    const reading = ['--columns', 'login=Qui', 'submitted=Déposé', '--date-order', 'dmy'];
    return [
      ...options,
      '--submitted',
      ...lists.toReversed(),
      ...reading,
      '--encoding',
      'windows-1252',
    ];
  }
}
