/**
 * The state that Canvas and Moodle have in common: students, uploads, due dates and grades. canvas.test-helper.ts and
 * moodle.test-helper.ts add each platform's files. All times are in UTC.
 */
import { strToU8, zipSync } from 'fflate';
import papa from 'papaparse';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** Each assignment has these points, and a late day costs a tenth. */
export const POINTS = 20;
export const DAYS_MAX = 5;

export const TITLES = {
  '2A': 'Elections',
  '2B': 'Replication',
  '2C': 'Persistence',
  '2D': 'Snapshots',
} as const;
export type ModelLab = keyof typeof TITLES;
export const MODEL_LABS = Object.keys(TITLES) as ModelLab[];

/** A lab is due every two weeks. */
export const dueOf = (lab: ModelLab): number =>
  Date.parse('2026-10-05T23:59Z') + 14 * DAY_MS * MODEL_LABS.indexOf(lab);

const NAMES =
  'Ada Quill,Bob Marsh,Cyd Fern,Dee Reed,Eli Stone,Fay Wren,Gus Hale,Hal Birch,Ida Moss,Jon Vale,Kim Lark,Lou Frost,Mia Thorn';

export const MODEL_STUDENTS = NAMES.split(',').map((name, at) => {
  const [first = '', last = ''] = name.split(' ');
  return { name, first, last, login: first.toLowerCase(), number: 4101 + at };
});
export type ModelStudent = (typeof MODEL_STUDENTS)[number];

export interface ModelUpload {
  readonly time: number;
  /** Grows with each upload of the course. */
  readonly number: number;
  /** The failed ones of four scenarios. */
  readonly failures: number;
  /** The failures after the instructor's repair, which the platform never sees. */
  repaired?: number;
}

export interface ModelCell {
  upload?: ModelUpload;
  /** The end of an extension. */
  due?: number | undefined;
  /** The grade as it was entered or imported, before the platform's penalty. */
  entered?: number | undefined;
  gradedAt?: number;
  isByHand?: boolean;
}

export abstract class ModelPlatform {
  now = dueOf('2A') - DAY_MS;
  readonly students: ModelStudent[] = [];
  /** True if the platform's own late policy is on. */
  deducts = false;
  /** The one group of a lab, if it has one. */
  readonly groups: Partial<Record<ModelLab, readonly ModelStudent[]>> = {};
  gradesIndividually = false;
  /** The due dates that differ from `dueOf`. */
  readonly moved: Partial<Record<ModelLab, number>> = {};
  readonly #cells = new Map<string, ModelCell>();
  #lastUpload = 9000;

  /** The class list for the grading of a lab. */
  abstract roster(lab: ModelLab): string;
  /** The file that `class gradebook` fills, and the option that names it. */
  abstract sheet(lab: ModelLab): { readonly option: string; readonly text: string };
  abstract import(lab: ModelLab, file: string): void;
  /** The path of an upload in a download. */
  protected abstract pathOf(student: ModelStudent, lab: ModelLab, upload: ModelUpload): string;

  cell({ login }: ModelStudent, lab: ModelLab): ModelCell {
    const key = `${login} ${lab}`;
    if (!this.#cells.has(key)) this.#cells.set(key, {});
    return this.#cells.get(key) ?? {};
  }

  membersOf(student: ModelStudent, lab: ModelLab): readonly ModelStudent[] {
    return this.groups[lab]?.includes(student) ? this.groups[lab] : [student];
  }

  dueFor(student: ModelStudent, lab: ModelLab): number {
    return this.cell(student, lab).due ?? this.moved[lab] ?? dueOf(lab);
  }

  /** The time by which the upload is late, in milliseconds; 0 if it is not. */
  delayOf(student: ModelStudent, lab: ModelLab): number {
    const { time = 0 } = this.cell(student, lab).upload ?? {};
    return Math.max(0, time - this.dueFor(student, lab));
  }

  daysLate(student: ModelStudent, lab: ModelLab): number {
    return Math.ceil(this.delayOf(student, lab) / DAY_MS);
  }

  isOpen(student: ModelStudent, lab: ModelLab): boolean {
    return this.now <= this.dueFor(student, lab) + DAYS_MAX * DAY_MS;
  }

  /** Hands in for the student's whole group, unless the assignment is closed. */
  submit(student: ModelStudent, lab: ModelLab, failures: number): void {
    if (!this.isOpen(student, lab)) return;
    const upload = { time: this.now, number: ++this.#lastUpload, failures };
    for (const member of this.membersOf(student, lab)) this.cell(member, lab).upload = upload;
  }

  enter(student: ModelStudent, lab: ModelLab, grade: number | undefined, isByHand: boolean): void {
    Object.assign(this.cell(student, lab), { entered: grade, isByHand, gradedAt: this.now });
  }

  /** Returns a grade after the platform's penalty, which is a share of the possible points. */
  lowered(student: ModelStudent, lab: ModelLab, grade: number | undefined): number | undefined {
    if (grade === undefined || !this.deducts) return grade;
    return Math.max(0, Number((grade - (POINTS * this.daysLate(student, lab)) / 10).toFixed(2)));
  }

  /** The grade that counts. */
  score(student: ModelStudent, lab: ModelLab): number | undefined {
    return this.lowered(student, lab, this.cell(student, lab).entered);
  }

  /** @param repair - An upload that the instructor changes in this download. */
  download(lab: ModelLab, repair?: ModelUpload): Uint8Array {
    const files = this.students.flatMap((student) => {
      const { upload } = this.cell(student, lab);
      if (upload === undefined || this.membersOf(student, lab)[0] !== student) return [];
      const failures = upload === repair ? upload.repaired : upload.failures;
      const code = `export const failures = ${failures};\nexport const upload = ${upload.number};\n`;
      return [[this.pathOf(student, lab, upload), strToU8(code)] as const];
    });
    return zipSync(Object.fromEntries(files));
  }
}

export function csvOf(rows: readonly (readonly unknown[])[]): string {
  return papa.unparse(rows.map((row) => [...row]));
}

export function rowsOf(file: string): Record<string, string | undefined>[] {
  const options = { header: true, delimiter: ',', skipEmptyLines: true };
  return papa.parse<Record<string, string>>(file, options).data;
}
