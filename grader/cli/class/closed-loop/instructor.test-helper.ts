/**
 * An instructor who runs the kit's commands in a term, on the files of a model platform.
 *
 * The commands are the real ones, but they start no process. A Raft is here one line that says how many scenarios fail.
 */
import { existsSync, readdirSync, readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, vi } from 'vitest';
import { allLabs } from '../../../../labs/optional.ts';
import { OPEN } from '../../../class/intake/reader-tasks.ts';
import * as fingerprints from '../../../class/similar/fingerprints.ts';
import * as build from '../../../grade/build.ts';
import { descriptionOf } from '../../../grade/jobs.ts';
import * as kit from '../../../grade/kit.ts';
import { Reader } from '../../../grade/reader-process.ts';
import { Session } from '../../../grade/session.ts';
import * as reference from '../../../publish/handout/fingerprints.ts';
import { gradeAll, gradeLab, gradeScenario } from '../../../run/points.ts';
import { resultWithoutRun } from '../../../run/verdict.ts';
import { type Printed, raftLab } from '../../../testing/run.test-helper.ts';
import { classHandlers } from '../../entries/intake-handlers.ts';
import * as settings from '../settings.ts';
import { Term } from '../term.test-helper.ts';
import { ModelCanvas } from './canvas.test-helper.ts';
import {
  DAY_MS,
  DAYS_MAX,
  dueOf,
  MODEL_LABS,
  type ModelLab,
  type ModelPlatform,
  type ModelStudent,
  type ModelUpload,
  POINTS,
  TITLES,
} from './platform.test-helper.ts';

/** Each lab keeps this many scenarios, with equal points. */
export const SCENARIOS = 4;

/** Replaces the processes of a grading and the clock, for each test of a file. */
export function withoutProcesses(): void {
  const home = process.cwd();
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['Date'] });
    vi.spyOn(build, 'buildPrograms').mockResolvedValue({} as build.Programs);
    vi.spyOn(kit, 'thisKit').mockResolvedValue({ version: '1', hash: 'k', node: 'v1' });
    vi.spyOn(settings, 'workingLevel').mockResolvedValue('none');
    vi.spyOn(reference, 'referenceFingerprints').mockResolvedValue([]);
    vi.spyOn(fingerprints, 'skeletonRuns').mockResolvedValue(new Set());
    vi.spyOn(Session, 'open').mockImplementation(openSession);
    vi.spyOn(Reader.prototype, 'do').mockImplementation(async ({ name }, input, provide) => {
      const handler = classHandlers.find((one) => one.name === name);
      return name === OPEN.name && provide ? handler?.do(input, provide) : [];
    });
  });
  afterEach(() => {
    process.chdir(home);
    vi.useRealTimers();
    vi.restoreAllMocks();
  });
}

const openSession: typeof Session.open = async ({ folder, name = '', labs, unreadable }) => {
  const code = unreadable ? '' : readFileSync(join(folder, 'raft.ts'), 'utf8');
  const failures = Number(/failures = (\d)/.exec(code)?.[1] ?? SCENARIOS);
  const grades = labs.map((lab) => {
    const counting = lab.scenarios.filter(({ isDropped }) => !isDropped);
    const scenarios = lab.scenarios.map((scenario) => {
      const fails = counting.indexOf(scenario) >= SCENARIOS - failures;
      const verdict = unreadable ? 'crashed' : fails ? 'no progress' : 'passed';
      return gradeScenario(scenario, [
        resultWithoutRun({ scenario: scenario.id, seed: 1 }, verdict, ''),
      ]);
    });
    return gradeLab(lab, scenarios);
  });
  const session = {
    labs,
    notes: [],
    grade: async () => gradeAll(name, null, grades, 'v1'),
    describe: async (scenario: string, seed: number) =>
      descriptionOf(resultWithoutRun({ scenario, seed }, 'passed', '')),
    record: async () => null,
    close: async () => {},
  };
  return session as unknown as Session;
};

/** The settings of a lab that leave four scenarios, on which no other builds. */
function labSettings(id: ModelLab): object {
  const { scenarios = [], basis = [] } = allLabs.find((lab) => lab.id === id) ?? {};
  const kept = scenarios
    .filter((one) => !JSON.stringify(basis).includes(`"${one.id}"`))
    .slice(0, SCENARIOS);
  return {
    due: `${new Date(dueOf(id)).toISOString().slice(0, 16)}Z`,
    drop: scenarios.filter((one) => !kept.includes(one)).map((one) => one.id),
    weights: Object.fromEntries(kept.map((one) => [one.id, 1 / one.points])),
  };
}

/** The files of one download, which the instructor can grade again later. */
export interface ModelDownload {
  readonly zip: string;
  readonly roster: string;
  /** The value of `--downloaded`. Moodle needs none, because its worksheet shows its age. */
  readonly time?: string;
}

export interface BookOutcome extends Printed {
  /** The file to import; empty after a refusal. */
  readonly file: string;
  /** The logins of the students whose grades wait. */
  readonly waiting: readonly string[];
}

export class Instructor<Platform extends ModelPlatform = ModelPlatform> {
  files = new Term();
  readonly platform: Platform;
  /** The keys of the course file. Each command writes it anew. */
  readonly course: Record<string, unknown>;
  hasCourse = true;
  readonly corrections: string[] = [];
  /** The words of each command so far. */
  readonly commands: (readonly string[])[] = [];
  #downloads = 0;

  /** The course follows the platform: the kit deducts, unless the platform does. */
  constructor(platform: Platform) {
    this.platform = platform;
    const late = { percentPerDay: 10, daysMax: DAYS_MAX };
    this.course = {
      version: 5,
      labs: Object.fromEntries(MODEL_LABS.map((lab) => [lab, labSettings(lab)])),
      late: platform.deducts ? { by: 'platform', daysMax: DAYS_MAX } : late,
      moodleAttempts: 'manual',
      corrections: 'corrections.csv',
      gradebook: MODEL_LABS.map((lab) => ({ column: TITLES[lab], points: POINTS, labs: [lab] })),
    };
  }

  /** Saves a file, and returns its name. */
  save(name: string, content: string | Uint8Array): string {
    this.files.write(name, Buffer.from(content));
    return name;
  }

  /** Gives the files in the term's folder arbitrary dates around the platform's present. */
  redate(seed: number): void {
    for (const [at, name] of readdirSync(this.files.at('.')).entries()) {
      const time = new Date(this.platform.now + (((seed * (at + 7)) % 61) - 30) * DAY_MS);
      utimesSync(this.files.at(name), time, time);
    }
  }

  /** Runs `raft-lab class` in the term. It takes two minutes of the platform's time. */
  async run(...words: readonly string[]): Promise<Printed> {
    // JSON is YAML too.
    if (this.hasCourse) this.files.write('course.yaml', JSON.stringify(this.course));
    this.files.write(
      'corrections.csv',
      ['student,lab,points,reason', ...this.corrections].join('\n'),
    );
    this.commands.push(words);
    this.platform.now += 120_000;
    vi.setSystemTime(this.platform.now);
    process.chdir(this.files.at('.'));
    return raftLab('class', ...words);
  }

  download(lab: ModelLab, repair?: ModelUpload): ModelDownload {
    const number = ++this.#downloads;
    return {
      zip: this.save(`download-${number}.zip`, this.platform.download(lab, repair)),
      roster: this.save(`roster-${number}.csv`, this.platform.roster(lab)),
      ...(this.platform instanceof ModelCanvas && {
        time: new Date(this.platform.now).toISOString(),
      }),
    };
  }

  grade(lab: ModelLab, { zip, roster, time } = this.download(lab), ...more: readonly string[]) {
    const downloaded = time === undefined ? [] : ['--downloaded', time];
    return this.run('grade', zip, '--roster', roster, '--lab', lab, ...downloaded, ...more);
  }

  /** Grades a download in which a student's code has no failure any more. */
  repair(student: ModelStudent, lab: ModelLab): Promise<Printed> {
    const { upload } = this.platform.cell(student, lab);
    if (upload !== undefined) upload.repaired = 0;
    const declared = this.platform instanceof ModelCanvas ? [] : ['--repaired', student.name];
    return this.grade(lab, this.download(lab, upload), ...declared);
  }

  /** Exports the gradebook, and returns the options that name it. If the kit deducts on Canvas, it gets the report too. */
  export(lab: ModelLab, prefix = ''): readonly string[] {
    const { platform } = this;
    const { option, text } = platform.sheet(lab);
    const needsTimes = platform instanceof ModelCanvas && !platform.deducts;
    const times = needsTimes
      ? ['--submitted', this.save(`${prefix}late.csv`, platform.report())]
      : [];
    return ['--lab', lab, option, this.save(`${prefix}sheet.csv`, text), ...times];
  }

  /** Writes the file to import, from a new export. */
  write(lab: ModelLab, ...more: readonly string[]): Promise<BookOutcome> {
    return this.gradebook(...this.export(lab), ...more);
  }

  async gradebook(...words: readonly string[]): Promise<BookOutcome> {
    const printed = await this.run('gradebook', ...words, '--out', 'import.csv');
    const path = this.files.at('import.csv');
    const waiting = [...printed.text.matchAll(/^ {2}\S.* \((\w+)(?:@\S+)?\), lab /gm)];
    return {
      ...printed,
      file: existsSync(path) ? readFileSync(path, 'utf8') : '',
      waiting: waiting.map(([, login = '']) => login),
    };
  }

  /** Writes the file, and imports it. */
  async book(lab: ModelLab, ...more: readonly string[]): Promise<BookOutcome> {
    const outcome = await this.write(lab, ...more);
    this.platform.import(lab, outcome.file);
    return outcome;
  }
}
