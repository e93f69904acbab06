/**
 * The laws of a term, checked on the platform itself. A drawn term goes on for three weeks. After each download, the
 * instructor grades, exports and imports, and the next export shows what the platform has made of that.
 */
import { rmSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { ModelCanvas } from './canvas.test-helper.ts';
import {
  type CourseSetup,
  drawnTerms,
  LAST_EVENTS,
  type LoopAssignment,
  type LoopEvent,
  type LoopRound,
  ROUNDS,
  SETUPS,
  STUDENTS,
} from './drawn-terms.test-helper.ts';
import {
  type BookOutcome,
  Instructor,
  type ModelDownload,
  SCENARIOS,
} from './instructor.test-helper.ts';
import {
  DAY_MS,
  dueOf,
  HOUR_MS,
  MODEL_LABS,
  type ModelCell,
  type ModelLab,
  type ModelPlatform,
  type ModelStudent,
  POINTS,
} from './platform.test-helper.ts';

/** The events of a cell that can justify a doubt. */
interface CellStory {
  correction: number;
  /** The grades that the kit has had for it. */
  readonly grades: (number | undefined)[];
  /** The length of `grades` when a tutor last made an entry. */
  gradesBeforeEntry?: number;
  /** For each file with its grade that was never imported: the other students in it, who can show that. */
  readonly witnesses: (readonly ModelStudent[])[];
  /** True once the platform's penalty, or a tutor's deduction in its place, has been in its entry. */
  wasLowered?: boolean;
  /** True if its entry is from before the loss of `term.json`, or if its extension may be undone. */
  hasLostPast?: boolean;
}

/** One assignment of a drawn term. It checks the laws after each import. */
class Assignment {
  readonly #instructor: Instructor;
  readonly #platform: ModelPlatform;
  readonly #lab: ModelLab;
  readonly #stories = new Map<ModelCell, CellStory>();
  #first: ModelDownload | undefined;
  #firstStudents: readonly ModelStudent[] = [];
  /** The options that name the exports of each round. */
  #exports: (readonly string[])[] = [];
  /** The students on the class list that was graded last. */
  #listed: readonly ModelStudent[] = [];

  constructor(instructor: Instructor, lab: ModelLab) {
    this.#instructor = instructor;
    this.#platform = instructor.platform;
    this.#lab = lab;
  }

  async play({ punctual, hasGroup, rounds: all }: LoopAssignment): Promise<void> {
    const [platform, lab] = [this.#platform, this.#lab];
    if (hasGroup) platform.groups[lab] = STUDENTS.slice(1, 3);
    platform.now = dueOf(lab) - 3 * HOUR_MS;
    for (const [at, count] of punctual.entries()) {
      const student = STUDENTS[at];
      if (student !== undefined && count !== null) platform.submit(student, lab, count);
    }
    for (const [at, round] of all.entries()) await this.#playRound(round, ROUNDS[at] ?? 0);
    await this.#settle();
  }

  async #playRound(round: LoopRound, days: number): Promise<void> {
    const [instructor, platform, lab] = [this.#instructor, this.#platform, this.#lab];
    const missing = platform.students.filter((one) => !platform.cell(one, lab).upload);
    platform.now = dueOf(lab) + Math.min(days - 0.25, LAST_EVENTS) * DAY_MS;
    for (const event of round.events) {
      platform.now += HOUR_MS;
      this.#happen(event);
    }
    platform.now = dueOf(lab) + days * DAY_MS;
    if (round.mishap === 'copy') instructor.files = instructor.files.copy();
    if (this.#first !== undefined) {
      await this.#expectNoEarlyZero(missing, round.dates);
      if (round.mishap === 'loss') await this.#loseFacts();
    }
    const download = instructor.download(lab);
    instructor.redate(round.dates);
    this.#listed = [...platform.students];
    if (this.#first === undefined) [this.#first, this.#firstStudents] = [download, this.#listed];
    const graded = [await instructor.grade(lab, download)];
    for (const event of round.events.filter(({ kind }) => kind === 'repair')) {
      const student = STUDENTS[event.student];
      const upload = student && platform.cell(student, lab).upload;
      if (student && upload?.failures && upload.repaired === undefined)
        graded.push(await instructor.repair(student, lab));
    }
    for (const { code, text } of graded) expect(code, text).toBe(0);
    // The kit may refuse an older download. It must never go back to its code.
    if (round.gradesOlderDownload && download !== this.#first) {
      const { code, text } = await instructor.grade(lab, this.#first);
      expect([0, 2], text).toContain(code);
      if (code === 0) this.#listed = this.#firstStudents;
      // A worksheet without a missing student does not show its age.
      const extended = platform.students.filter((one) => platform.cell(one, lab).due);
      for (const one of extended) this.#story(one).hasLostPast = true;
    }

    const exported = instructor.export(lab, `${lab}-${days}-`);
    instructor.redate(round.dates + 1);
    const outcome = await instructor.gradebook(...exported);
    expect(outcome.code, outcome.text).toBe(outcome.waiting.length > 0 ? 3 : 0);
    for (const student of platform.students)
      this.#story(student).grades.push(this.#rightGrade(student));
    this.#expectNoNeedlessDoubt(outcome);
    if (round.isImported) this.#importRightly(outcome);
    else this.#loseFile(outcome);
    const older = this.#exports[round.namesOlderFiles ?? -1];
    if (older !== undefined) await this.#nameAgain(older);
    this.#exports.push(exported);
  }

  /** The law of the 0: a student who has handed in since the last download gets none, whatever the dates of the files. */
  async #expectNoEarlyZero(missing: readonly ModelStudent[], dates: number): Promise<void> {
    const [instructor, platform, lab] = [this.#instructor, this.#platform, this.#lab];
    const newcomers = missing.filter((one) => platform.cell(one, lab).upload);
    if (newcomers.length === 0) return;
    // A copy of the term answers, so that the question changes nothing.
    const { files } = instructor;
    instructor.files = files.copy();
    instructor.redate(dates);
    const { option, text } = platform.sheet(lab);
    const sheet = instructor.save('sheet.csv', text);
    const { file } = await instructor.gradebook('--lab', lab, option, sheet);
    instructor.files = files;
    expect(
      newcomers.filter(({ last }) => file.includes(last)),
      'a 0 without proof',
    ).toEqual([]);
  }

  /** The law of the lost facts: each command refuses, and the way out that it names works. */
  async #loseFacts(): Promise<void> {
    const [instructor, platform, lab] = [this.#instructor, this.#platform, this.#lab];
    rmSync(instructor.files.at('term.json'));
    for (const { code, text } of [await instructor.grade(lab), await instructor.write(lab)])
      expect([code, text], 'an unnoticed loss').toEqual([
        2,
        expect.stringContaining('--forget term.json'),
      ]);
    const { code, text } = await instructor.run('gradebook', '--forget', 'term.json');
    expect([0, 3], text).toContain(code);
    // The term now knows no older file, so it would take each for the present state.
    [this.#first, this.#exports] = [undefined, []];
    for (const student of platform.students)
      this.#story(student).hasLostPast ||= platform.score(student, lab) !== undefined;
  }

  /** The law of the old file: its import changes no entry by hand, and any other cell only to its right grade. */
  async #nameAgain(older: readonly string[]): Promise<void> {
    const [platform, lab] = [this.#platform, this.#lab];
    const { file, text } = await this.#instructor.gradebook(...older);
    const allowed = platform.students.map((one) => [
      platform.score(one, lab),
      ...(platform.cell(one, lab).isByHand
        ? []
        : [platform.lowered(one, lab, this.#rightGrade(one))]),
    ]);
    platform.import(lab, file);
    for (const [at, one] of platform.students.entries())
      expect(allowed[at], `a wrong cell of ${one.login} after an old file:\n${text}`).toContain(
        platform.score(one, lab),
      );
  }

  #happen({ kind, student: at, failures: count, entry }: LoopEvent): void {
    const [platform, lab] = [this.#platform, this.#lab];
    const student = STUDENTS[at] ?? expect.fail('no student');
    const joiner = STUDENTS.at(-1) ?? student;
    if (kind === 'join' && !platform.students.includes(joiner)) platform.students.push(joiner);
    if (!platform.students.includes(student)) return;
    const members = platform.membersOf(student, lab);
    const story = this.#story(student);
    if (kind === 'upload') platform.submit(student, lab, count);
    for (const member of platform.isOpen(student, lab) ? members : []) {
      const cell = platform.cell(member, lab);
      if (kind === 'extension') cell.due = dueOf(lab) + 2 * DAY_MS;
      if (kind !== 'extension undone' || cell.due === undefined) continue;
      cell.due = undefined;
      this.#story(member).hasLostPast = true;
    }
    // The instructor forgets the course file.
    if (kind === 'due date moves') platform.moved[lab] = dueOf(lab) + DAY_MS;
    if (kind === 'correction' && story.correction === 0 && platform.cell(student, lab).upload) {
      story.correction = -10;
      this.#instructor.corrections.push(`${student.name},${lab},-10,style`);
    }
    const { entered } = platform.cell(student, lab);
    // A tutor's deduction of 4 points looks like the penalty for two late days.
    const deducted =
      entered === undefined || entered < 4 ? undefined : Number((entered - 4).toFixed(2));
    const byHand = kind === 'entry' ? entry : kind === 'deduction' ? deducted : undefined;
    // Nobody can tell a tutor's entry from an equal one of the kit.
    const isLikeOwn = (one: ModelStudent): boolean => {
      const shown = platform.lowered(one, lab, byHand);
      const grades = [platform.score(one, lab), ...this.#story(one).grades];
      return grades.includes(byHand) || grades.includes(shown);
    };
    if (byHand !== undefined && !members.some(isLikeOwn)) {
      platform.enter(student, lab, byHand, true);
      for (const one of members.filter((member) => platform.cell(member, lab).isByHand))
        this.#story(one).gradesBeforeEntry ??= this.#story(one).grades.length;
    }
  }

  #story(student: ModelStudent): CellStory {
    const cell = this.#platform.cell(student, this.#lab);
    const story = this.#stories.get(cell) ?? { correction: 0, grades: [], witnesses: [] };
    this.#stories.set(cell, story);
    return story;
  }

  /** The grade that the kit must give. It is a second, plain implementation of the course's rules. */
  #rightGrade(student: ModelStudent): number | undefined {
    const [platform, lab] = [this.#platform, this.#lab];
    const { upload } = platform.cell(student, lab);
    // Only a student on the class list gets 0.
    if (upload === undefined)
      return platform.isOpen(student, lab) || !this.#listed.includes(student) ? undefined : 0;
    const earned = (100 * (SCENARIOS - (upload.repaired ?? upload.failures))) / SCENARIOS;
    const days = platform.deducts ? 0 : platform.daysLate(student, lab);
    const points = Math.max(0, (earned * (10 - days)) / 10 + this.#story(student).correction);
    return Number(((points * POINTS) / 100).toFixed(2));
  }

  /** The first law: after an import, each cell is right. An entry by hand, and one with a doubt, is as it was. */
  #importRightly({ file, waiting, text }: BookOutcome): void {
    const [platform, lab] = [this.#platform, this.#lab];
    const expected = platform.students.map((student) => {
      const stays = platform.cell(student, lab).isByHand || waiting.includes(student.login);
      const right = platform.lowered(student, lab, this.#rightGrade(student));
      return `${student.login} ${stays ? platform.score(student, lab) : right}`;
    });
    platform.import(lab, file);
    const actual = platform.students.map((one) => `${one.login} ${platform.score(one, lab)}`);
    expect(actual, `a wrong cell in lab ${lab} after:\n${text}`).toEqual(expected);
  }

  /** A file with the grade of one student or group has no witness that it was never imported. */
  #loseFile({ file }: BookOutcome): void {
    const [platform, lab] = [this.#platform, this.#lab];
    const inFile = platform.students.filter(({ last }) => file.includes(last));
    for (const student of inFile) {
      const members = platform.membersOf(student, lab);
      this.#story(student).witnesses.push(inFile.filter((one) => !members.includes(one)));
    }
  }

  /** The second law: there is no doubt where the facts decide. */
  #expectNoNeedlessDoubt({ waiting, text }: BookOutcome): void {
    const [platform, lab] = [this.#platform, this.#lab];
    const isShared = platform instanceof ModelCanvas;
    for (const student of platform.students) {
      const isLowered = platform.score(student, lab) !== platform.cell(student, lab).entered;
      this.#story(student).wasLowered ||= isShared && isLowered;
    }
    const needless = platform.students.filter((student) => {
      const members = isShared ? platform.membersOf(student, lab) : [student];
      const differ = members.some((one) => this.#rightGrade(one) !== this.#rightGrade(student));
      return (
        waiting.includes(student.login) && !differ && !members.some((one) => this.#isUndecided(one))
      );
    });
    expect(
      needless.map(({ login }) => login),
      `a needless doubt in lab ${lab}:\n${text}`,
    ).toEqual([]);
    // The kit keeps the entry of a cell in doubt, so it cannot take a later one for a tutor's answer to its grade.
    for (const student of platform.students.filter(({ login }) => waiting.includes(login)))
      this.#story(student).grades.push(NaN);
  }

  #isUndecided(student: ModelStudent): boolean {
    const [platform, lab] = [this.#platform, this.#lab];
    const { upload, isByHand } = platform.cell(student, lab);
    const {
      grades,
      gradesBeforeEntry = 0,
      witnesses,
      wasLowered,
      hasLostPast,
    } = this.#story(student);
    const grade = this.#rightGrade(student);
    const canImprove =
      platform.now < platform.dueFor(student, lab) && (upload?.repaired ?? upload?.failures);
    const dependsOnDate = (upload?.time ?? Infinity) > dueOf(lab);
    if (canImprove || hasLostPast || (lab in platform.moved && dependsOnDate)) return true;
    // The kit asks before it replaces a lowered entry.
    if (wasLowered && grades.some((one) => one !== grade)) return true;
    const isLate = platform.daysLate(student, lab) > 0;
    if (isByHand) {
      const since = grades.slice(Math.max(0, gradesBeforeEntry - 1));
      const hasChanged = gradesBeforeEntry === 0 || since.some((one) => one !== grade);
      // A lower entry for a late upload can be a second penalty.
      return (
        hasChanged || (isLate && !platform.deducts && platform.sheet(lab).option === '--export')
      );
    }
    // A tutor's entry hides whether a witness has got its grade, and so can a penalty.
    const isSilent = (one: ModelStudent): boolean =>
      platform.cell(one, lab).isByHand === true || this.#story(one).wasLowered === true;
    return (
      platform.score(student, lab) !== undefined && witnesses.some((all) => all.every(isSilent))
    );
  }

  /** The third law: the course file, a new download and `--replace` settle each doubt. Only a lowered entry must be deleted first. */
  async #settle(): Promise<void> {
    const [instructor, platform, lab] = [this.#instructor, this.#platform, this.#lab];
    const byHand = platform.students.filter((one) => platform.cell(one, lab).isByHand);
    const others = platform.students.filter((one) => !byHand.includes(one));
    const settings = (instructor.course['labs'] as Record<string, { due: string }>)[lab];
    if (settings !== undefined)
      settings.due = `${new Date(platform.moved[lab] ?? dueOf(lab)).toISOString().slice(0, 16)}Z`;
    await instructor.grade(lab);
    this.#listed = [...platform.students];
    // Each extension on the platform is now in the course file too.
    const days = (one: ModelStudent): number =>
      (platform.dueFor(one, lab) - (platform.moved[lab] ?? dueOf(lab))) / DAY_MS;
    const extensions = Object.fromEntries(
      platform.students.map((one) => [one.name, { [lab]: days(one) }]),
    );
    instructor.course['late'] = { ...(instructor.course['late'] as object), extensions };
    platform.gradesIndividually = true;
    instructor.course['gradedIndividually'] = [lab];
    instructor.course['keep'] = Object.fromEntries(byHand.map(({ name }) => [name, [lab]]));
    for (const student of others) {
      const isLowered = platform.score(student, lab) !== platform.cell(student, lab).entered;
      if (isLowered) platform.enter(student, lab, undefined, false);
    }
    const replaced = others.flatMap(({ name }) => ['--replace', name]);
    const outcome = await instructor.write(lab, ...replaced);
    expect(outcome.code, `a doubt is left in lab ${lab}:\n${outcome.text}`).toBe(0);
    this.#importRightly(outcome);
    platform.gradesIndividually = false;
  }
}

export async function playTerm(
  setup: CourseSetup,
  term: Partial<Record<ModelLab, LoopAssignment>>,
): Promise<void> {
  const instructor = new Instructor<ModelPlatform>(SETUPS[setup]());
  instructor.platform.students.push(...STUDENTS.slice(0, -1));
  for (const lab of MODEL_LABS) {
    const drawn = term[lab];
    if (drawn !== undefined) await new Assignment(instructor, lab).play(drawn);
  }
}

export function lawsHold(setup: CourseSetup, numRuns: number): Promise<void> {
  const property = fc.property(drawnTerms, (term) => playTerm(setup, term));
  // Shrinking a term takes minutes, so a failure shows it as it was drawn.
  return fc.assert(property, { numRuns, endOnFailure: true });
}
