/** Makes a sheet for each student from the code that a results folder has stored. That code runs only in a worker. */
import { createHmac } from 'node:crypto';
import { join } from 'node:path';
import type { Programs } from '../../grade/build.ts';
import { fitted } from '../../grade/questions/schema.ts';
import type { QuestionLab, QuestionSheet, SheetOrder } from '../../grade/questions/sheet.ts';
import { Session } from '../../grade/session.ts';
import type { Lab } from '../../run/lab.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { WorkQueue } from '../../sandbox/process/work-queue.ts';
import { type ResultsDirectory, submissionFolder } from '../directory.ts';
import type { Examinee } from './examinees.ts';

export interface SheetSettings extends Required<Pick<SheetOrder, 'givenLines'>> {
  readonly results: ResultsDirectory;
  readonly lab: Lab & { readonly id: QuestionLab };
  readonly salt: string;
  /** From 1. A student's later attempts avoid their earlier questions. */
  readonly attempt: number;
  readonly programs: Programs;
  readonly sandbox: SandboxLevel;
  /** The number of submissions that run at the same time. */
  readonly jobs: number;
  /** Called with the number of sheets that are done. */
  onProgress(done: number): void;
}

export interface StudentSheet {
  readonly examinee: Examinee;
  readonly sheet: QuestionSheet;
  /** True if the sheet is empty after an error of the kit or the machine. */
  readonly isFault?: boolean;
}

/** Returns the sheets in the order of the students. */
export async function makeSheets(
  examinees: readonly Examinee[],
  settings: SheetSettings,
): Promise<readonly StudentSheet[]> {
  const queue = new WorkQueue({ size: settings.jobs, open: () => null });
  const groups = [...Map.groupBy(examinees, ({ submission }) => submission)];
  let done = 0;
  const all = await queue.all(groups, async ([submission, partners]) => {
    const count = Math.max(...partners.map(({ position }) => position)) + 1;
    let isFault = false;
    // One submission can fail by itself, such as the only one in Go on a machine without Go.
    const sheets = await sheetsOf(submission, count, settings).catch((error: unknown) => {
      isFault = true;
      const cause = error instanceof Error ? error.message : `${error}`;
      return emptySheets(count, `There are no questions, because the kit has failed: ${cause}`);
    });
    done += partners.length;
    settings.onProgress(done);
    return partners.flatMap((examinee) => {
      const sheet = sheets[examinee.position];
      return sheet === undefined ? [] : [{ examinee, sheet, isFault }];
    });
  });
  return all.flat();
}

/**
 * Makes the sheets of the first `count` partners of a submission. Each avoids the topics of those before it. So a
 * student gets the same sheet alone as with the whole class.
 */
async function sheetsOf(
  submission: string,
  count: number,
  { results, lab, salt, attempt, programs, sandbox, givenLines }: SheetSettings,
): Promise<readonly QuestionSheet[]> {
  if (!results.hasCode(submission))
    return emptySheets(count, await describeMissingCode(results, submission));
  const folder = join(submissionFolder(results.path, submission), 'code');
  const seedChoice = { firstSeed: 1 };
  const session = await Session.open({
    folder,
    programs,
    sandbox,
    labs: [lab],
    seedChoice,
    jobs: 1,
  });
  try {
    const attempts: QuestionSheet[][] = [];
    while (attempts.length < attempt) {
      const sheets: QuestionSheet[] = [];
      for (let position = 0; position < count; position++) {
        const earlier = attempts.flatMap((one) => one[position] ?? []);
        const asked = [...earlier, ...sheets].flatMap(({ questions }) => questions);
        const seed = seedFor(salt, `${submission}/${position}/${attempts.length}`);
        sheets.push(
          await session.questions({ lab: lab.id, reader: 'tutor', seed, asked, givenLines }),
        );
      }
      attempts.push(sheets);
    }
    return attempts.at(-1) ?? [];
  } finally {
    await session.close();
  }
}

function emptySheets(count: number, cause: string): readonly QuestionSheet[] {
  return Array.from({ length: count }, () => ({ questions: [], shortfall: fitted(cause) }));
}

async function describeMissingCode(results: ResultsDirectory, submission: string): Promise<string> {
  const { unreadable } = await results.readRecord(submission);
  return unreadable === null
    ? 'There are no questions, because these results have not stored the code. Grade the submission again.'
    : `There are no questions, because the grading found no Raft: ${unreadable}.`;
}

/** The seed reaches the worker, in which the submission runs. It does not reveal the salt. */
function seedFor(salt: string, student: string): number {
  const bytes = 6;
  return createHmac('sha256', salt).update(`questions/${student}`).digest().readUIntBE(0, bytes);
}
