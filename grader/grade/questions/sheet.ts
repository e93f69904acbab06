/**
 * A sheet of questions on a student's own Raft, as plain data.
 *
 * A worker makes it (`diagnosis/questions`). The terminal, the tutor's page and the lab page each render it.
 */

/** The labs that have questions, in their order. */
export const QUESTION_LABS = ['2A', '2B', '2C', '2D'] as const;

export type QuestionLab = (typeof QUESTION_LABS)[number];

export function hasQuestions(lab: string): lab is QuestionLab {
  return QUESTION_LABS.some((one) => one === lab);
}

/** The limits of a sheet. A submission can forge its sheet, so the grader refuses a larger one. */
export const SHEET_MAX = { questions: 4, parts: 12, rows: 16, entries: 16, text: 500 } as const;

/** Decides which questions a sheet gets. */
export interface SheetOrder {
  readonly lab: QuestionLab;
  readonly seed: number;
  /** The questions for a student's practice never have the numbers of those for a tutor. */
  readonly reader: 'tutor' | 'student';
  /** The questions of partners, and of earlier attempts. None is asked again, and their topics only if there are no others. */
  readonly asked?: readonly CodeQuestion[];
  /** The lines that the student got from the course, by their files. See {@link bareLine}. */
  readonly givenLines?: Readonly<Record<string, readonly string[]>>;
}

/** A line without its indentation, and without a comment at its end. */
export function bareLine(line: string): string {
  return line.split('//')[0]?.trim() ?? '';
}

export interface QuestionSheet {
  readonly questions: readonly CodeQuestion[];
  /** Says why the sheet has too few questions, or none on its lab; `null` for a complete sheet. */
  readonly shortfall: string | null;
}

export const QUESTION_TITLES = {
  next: 'What does your code do next?',
  why: 'Why is this line here?',
} as const;

/** A student must read this before a question of the kind `why`. */
export const MEANING_OF_HARM =
  'Harm is one of these: two leaders in a term, a lost write, servers that apply different commands, or a connected majority that stays without a leader or a commit.';

/** The parts of a question that is asked by itself, without a sheet around it. */
export function askedAlone({ kind, ask }: CodeQuestion): readonly SheetPart[] {
  return kind === 'why' ? [...ask, { kind: 'text', text: MEANING_OF_HARM }] : ask;
}

export interface CodeQuestion {
  readonly kind: keyof typeof QUESTION_TITLES;
  /** The lab that teaches the topic. */
  readonly lab: QuestionLab;
  /** The rule of Raft that it is about, such as `one vote per term`. It gives the answer away, like the key. */
  readonly topic: string;
  readonly ask: readonly SheetPart[];
  readonly key: readonly SheetPart[];
}

/** In all sentences, backticks enclose code. */
export type SheetPart =
  | { readonly kind: 'text'; readonly text: string }
  /** The question itself, or the answer in a key. */
  | { readonly kind: 'point'; readonly text: string }
  /** Named values, such as the fields of a message. */
  | { readonly kind: 'fields'; readonly title: string; readonly fields: readonly string[] }
  /** `place` is a file, or a file and a function. */
  | { readonly kind: 'code'; readonly place: string; readonly lines: readonly SheetLine[] }
  | { readonly kind: 'logs'; readonly logs: readonly DrawnLog[] }
  | { readonly kind: 'story'; readonly steps: readonly StoryStep[] };

export interface SheetLine {
  readonly number: number;
  readonly text: string;
  readonly change: 'kept' | 'removed' | 'added';
}

export interface DrawnLog {
  /** Such as `s1, leader of term 2`. */
  readonly label: string;
  /** The last entry that the snapshot replaces. */
  readonly snapshot: Pick<DrawnEntry, 'index' | 'term'> | null;
  readonly entries: readonly DrawnEntry[];
}

export interface DrawnEntry {
  readonly index: number;
  readonly term: number;
  /** Empty if it does not matter. */
  readonly command: string;
}

export interface StoryStep {
  readonly text: string;
  /** Only in the step that the change spoils: the result with the change, and that of the student's code. */
  readonly contrast?: { readonly changed: string; readonly original: string } | undefined;
}

/** Splits a sentence at its backticks. */
export function piecesOf(sentence: string): readonly { text: string; isCode: boolean }[] {
  return sentence.split('`').map((text, at) => ({ text, isCode: at % 2 === 1 }));
}

/** The columns of a drawing of logs: each index that one of them shows, in order. */
export function indexesOf(logs: readonly DrawnLog[]): readonly number[] {
  const ofEntries = logs.flatMap(({ entries }) => entries.map(({ index }) => index));
  const ofSnapshots = logs.flatMap(({ snapshot }) => snapshot?.index ?? []);
  return [...new Set([...ofEntries, ...ofSnapshots])].sort((a, b) => a - b);
}
