/** One bundle of a submission in a grading: its Raft or its service. Each has its own workers and its own limits. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type MainFile, SERVICE_FILE } from '../run/lab.ts';
import { SubmissionError } from '../run/submission-error.ts';
import { resultWithoutRun } from '../run/verdict.ts';
import type { Bundle, Edit } from '../sandbox/bundle.ts';
import { bundleIn } from './bundle-task.ts';
import { type JobReport, type RunJob, reportOf, withoutService } from './jobs.ts';
import { KillLimit } from './kill-limit.ts';
import type { Pool } from './pool.ts';
import type { Reader } from './reader-process.ts';

interface CodeSource {
  readonly folder: string;
  readonly main: MainFile;
  readonly edits: readonly Edit[];
  /** An error that already occurred while reading the files. */
  readonly unreadable: SubmissionError | undefined;
}

export class PlayedCode {
  /** `null` if there is no bundle. */
  readonly pool: Pool | null;
  /** The reason why there is no bundle; `null` if there is one, or if the student has not begun. */
  readonly broken: SubmissionError | null;
  /** Remarks for the student about the files. */
  readonly notes: readonly string[];
  readonly killLimit = new KillLimit();

  private constructor(made: Pool | SubmissionError | null, notes: readonly string[] = []) {
    this.pool = made instanceof SubmissionError ? null : made;
    this.broken = made instanceof SubmissionError ? made : null;
    this.notes = notes;
  }

  /** @throws InstallationError if the reader or the compiler does not work. */
  static async open(
    reader: Reader,
    { folder, main, edits, unreadable }: CodeSource,
    poolOf: (bundle: Bundle) => Pool,
  ): Promise<PlayedCode> {
    // A service that was found is graded, whatever is wrong with the Raft.
    const isService = main === SERVICE_FILE;
    if (isService ? !existsSync(join(folder, main)) : unreadable !== undefined) {
      return new PlayedCode(unreadable ?? null);
    }
    try {
      const { bundle, notes } = await bundleIn(reader, folder, { main, edits });
      return new PlayedCode(poolOf(bundle), notes);
    } catch (error) {
      if (error instanceof SubmissionError) return new PlayedCode(error);
      throw error;
    }
  }

  async do(job: RunJob): Promise<JobReport> {
    if (this.pool !== null) return this.pool.do(job);
    const { broken } = this;
    return reportOf(
      job,
      broken ? resultWithoutRun(job, broken.verdict, broken.message) : withoutService(job),
    );
  }
}
