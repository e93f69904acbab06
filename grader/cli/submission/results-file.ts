/**
 * The file of `raft-lab grade --json`. Scripts and platforms take its content for the result, so it only ever has points
 * of the present grading.
 */
import { basename, resolve } from 'node:path';
import { plainly } from '../../base/text/visible.ts';
import type { Audience } from '../../grade/formats/audience.ts';
import { redactFor } from '../../grade/formats/redact.ts';
import type { FinalScore, RunReport } from '../../grade/formats/test-result.ts';
import { clearPlaceInUpload } from '../../output/aside.ts';
import { OutputFile } from '../../output/file.ts';
import { ignoreInTerm } from '../../output/term-files.ts';
import type { Grade, TrustedInput } from '../../run/points.ts';
import { resultsText } from '../../run/report/results.ts';
import { convert } from '../common/formats.ts';
import { reportsOutput, reportsText } from '../common/reports-file.ts';

export interface ResultsFileOptions {
  /** The platform in whose format the file is written. */
  readonly to?: string;
  readonly audience: Audience;
  /** The other files and folders of the command. */
  readonly beside?: string;
  readonly course?: string;
  readonly trace?: string;
}

export class ResultsFile implements Disposable {
  /** Remarks for the student, which the format of a platform includes. */
  notes: readonly string[] = [];
  /** See `Grade`. */
  readonly trusted: TrustedInput[] = [];
  /** Computes the score for the platform, if that is not the points of the labs. */
  finalScore: ((grade: Grade) => FinalScore) | undefined;
  readonly #file: OutputFile;
  /** The kit's own format keeps the reports in a second file. */
  readonly #reports: OutputFile | null;
  readonly #source: string;
  readonly #options: ResultsFileOptions;
  /** The new path of the file that was there before. */
  readonly #earlier: string | null;
  #isComplete = false;

  /**
   * Checks the path, and moves an earlier file out of the way.
   *
   * @param source - The folder that is graded.
   */
  constructor(path: string, source: string, options: ResultsFileOptions) {
    const { to, beside, course, trace } = options;
    this.#source = source;
    this.#options = options;
    const uploaded = to === undefined ? null : clearPlaceInUpload(path, source);
    if (uploaded !== null) console.error(plainly(`The uploaded ${path} is now ${uploaded}.`));
    this.#file = new OutputFile(path, { inputs: [source, beside, course, trace] });
    this.#reports = to === undefined && !this.#file.isStream ? reportsOutput(path) : null;
    for (const file of [this.#file, this.#reports]) if (file !== null) ignoreInTerm(file.path);
    this.#earlier = this.#file.setAside();
    this.#reports?.setAside();
  }

  /** A pipe gets one document, so it has no room for the reports that follow the grade. */
  get takesReports(): boolean {
    return !this.#file.isStream;
  }

  /** Saves the points of the finished scenarios, because a platform can stop a grading at any time. */
  writePartial(grade: Grade): void {
    if (!this.#file.isStream) this.#file.write(this.#format(grade, []));
  }

  write(grade: Grade): void {
    this.#file.write(this.#format(grade, []));
    this.#isComplete = true;
    this.#file.removeSetAside();
    this.#reports?.removeSetAside();
  }

  writeReports(grade: Grade, reports: readonly RunReport[]): void {
    if (this.#reports === null) this.#file.write(this.#format(grade, reports));
    else this.#reports.write(reportsText(this.#file.path, reports));
  }

  /** A grading that has failed leaves no score. */
  [Symbol.dispose](): void {
    if (this.#isComplete) return;
    this.#file.remove();
    if (this.#earlier !== null)
      console.error(plainly(`The earlier ${this.#file.path} is now ${this.#earlier}.`));
  }

  #format(grade: Grade, reports: readonly RunReport[]): string {
    const { to, audience } = this.#options;
    const { trusted } = this;
    if (to === undefined) return resultsText({ ...grade, ...(trusted.length > 0 && { trusted }) });
    const source = this.#source;
    const notes = new Map([[basename(resolve(source)), this.notes.join(' ')]]);
    const final = this.finalScore?.(grade);
    return convert(redactFor(audience, grade), { to, audience, source, notes, reports, final });
  }
}
