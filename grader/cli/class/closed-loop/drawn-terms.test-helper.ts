/** The terms on which the laws are checked: a setup, and the events of each lab. */
import * as fc from 'fast-check';
import { ModelCanvas } from './canvas.test-helper.ts';
import { SCENARIOS } from './instructor.test-helper.ts';
import { ModelMoodle } from './moodle.test-helper.ts';
import { MODEL_STUDENTS } from './platform.test-helper.ts';

/** The platform, the way in which the grades get there, and who deducts for late days. */
export const SETUPS = {
  'Canvas deducts': () => Object.assign(new ModelCanvas(), { deducts: true }),
  'the kit deducts for Canvas': () => new ModelCanvas(),
  "Moodle deducts from a worksheet's grades": () =>
    Object.assign(new ModelMoodle(), { deducts: true }),
  "the kit deducts for Moodle's worksheet": () => new ModelMoodle(),
  "the kit deducts for Moodle's gradebook": () =>
    Object.assign(new ModelMoodle(), { usesWorksheet: false }),
} as const;
export type CourseSetup = keyof typeof SETUPS;

/** The last of them joins during the term. */
export const STUDENTS = MODEL_STUDENTS.slice(0, 5);

/** The instructor works at noon, this many days after a due date. The last day is after all late days and extensions. */
export const ROUNDS = [0.5, 3.5, 7.5];

/** The events of a round begin this many days after the due date, at the latest. Students can still hand in then. */
export const LAST_EVENTS = 4.25;

const failures = fc.constantFrom(0, 0, 1, 2, SCENARIOS);

const events = fc.record({
  kind: fc.constantFrom(
    ...([
      'upload',
      'upload',
      'upload',
      'repair',
      'extension',
      'extension',
      'extension undone',
      'due date moves',
      'entry',
      'deduction',
      'correction',
      'join',
    ] as const),
  ),
  student: fc.nat(STUDENTS.length - 1),
  failures,
  /** A tutor's grade. */
  entry: fc.constantFrom(0, 7.3),
});

const rounds = fc.record({
  events: fc.array(events, { minLength: 1, maxLength: 4 }),
  isImported: fc.constantFrom(true, true, true, false),
  /** After the new download, the instructor grades the first one again. */
  gradesOlderDownload: fc.constantFrom(false, false, true),
  /** After the import, the instructor names the files of this earlier round again, and imports the result. */
  namesOlderFiles: fc.option(fc.nat(1), { freq: 2 }),
  /** Before the round, the term is copied, or loses its `term.json`. */
  mishap: fc.constantFrom('none', 'none', 'none', 'copy', 'copy', 'loss'),
  /** Decides the dates of the files. */
  dates: fc.nat(60),
});

const assignments = fc.record({
  /** The failures of each student's punctual upload. The first student always has one. */
  punctual: fc.tuple(failures, ...STUDENTS.slice(2).map(() => fc.option(failures, { freq: 3 }))),
  hasGroup: fc.boolean(),
  rounds: fc.tuple(...ROUNDS.map(() => rounds)),
});

type Drawn<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;

export const drawnTerms = fc.noBias(fc.record({ '2A': assignments, '2B': assignments }));
export type LoopAssignment = Drawn<typeof assignments>;

export type LoopRound = Drawn<typeof rounds>;
export type LoopEvent = Drawn<typeof events>;
