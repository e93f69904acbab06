/** The file of `raft-lab grade --json`. */
import { readFileSync } from 'node:fs';
import type { RunReport } from '../../class/formats/test-result.ts';
import { OutputFile } from '../../output/file.ts';
import type { Grade } from '../../run/points.ts';
import { resultsText } from '../../run/report/results.ts';
import { reportsOutput, reportsText } from '../common/reports-file.ts';

export interface ResultsFileOptions {
  readonly inputs: readonly (string | undefined)[];
  /** True on a course platform. It must never take an earlier file for the result, so that file is replaced at once. */
  readonly isOnPlatform: boolean;
  /** Writes the format of a platform, which includes the reports. The kit's own format keeps them in a second file. */
  readonly format: ((grade: Grade, reports: readonly RunReport[]) => string) | null;
}

export class ResultsFile {
  readonly #file: OutputFile;
  readonly #reports: OutputFile | null;
  readonly #options: ResultsFileOptions;
  /** The earlier content. */
  readonly #before: Buffer | null;

  constructor(path: string, options: ResultsFileOptions) {
    this.#options = options;
    this.#file = new OutputFile(path, options);
    this.#reports = options.format === null && !this.#file.isStream ? reportsOutput(path) : null;
    this.#before = this.#file.isReplacing ? readFileSync(path) : null;
  }

  /** A pipe gets one document, so it has no room for the reports that follow the grade. */
  get takesReports(): boolean {
    return !this.#file.isStream;
  }

  /**
   * Saves the points of the finished scenarios, because a platform can stop a grading at any time. The complete results
   * of an earlier grading are worth more, so they stay.
   */
  writePartial(grade: Grade): void {
    const keepsEarlier = this.#file.isReplacing && !this.#options.isOnPlatform;
    if (!keepsEarlier && !this.#file.isStream) this.write(grade);
  }

  write(grade: Grade): void {
    this.#file.write(this.#options.format?.(grade, []) ?? resultsText(grade));
    this.#reports?.remove();
  }

  writeReports(grade: Grade, reports: readonly RunReport[]): void {
    const { format } = this.#options;
    if (format !== null) this.#file.write(format(grade, reports));
    else this.#reports?.write(reportsText(this.#file.path, reports));
  }

  /** Puts back what was there before the grading. */
  restore(): void {
    if (this.#before === null) this.#file.remove();
    else this.#file.write(this.#before);
  }
}
