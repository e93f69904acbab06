/** Makes a sheet for each student from the code that a results folder has stored. That code runs only in a worker. */
import { createHmac } from 'node:crypto';
import { join } from 'node:path';
import type { Programs } from '../../grade/build.ts';
import { WorkQueue } from '../../grade/process/work-queue.ts';
import { fitted } from '../../grade/questions/schema.ts';
import type { QuestionLab, QuestionSheet, SheetOrder } from '../../grade/questions/sheet.ts';
import { Session } from '../../grade/session.ts';
import type { Lab } from '../../run/lab.ts';
import type { SandboxLevel } from '../../sandbox/launch/level.ts';
import { blameMachine } from '../../sandbox/launch/machine-fault.ts';
import { type ResultsDirectory, submissionFolder } from '../directory.ts';
import type { Examinee } from './examinees.ts';

export interface SheetSettings extends Required<Pick<SheetOrder, 'givenLines'>> {
  readonly results: ResultsDirectory;
  readonly lab: Lab & { readonly id: QuestionLab };
  readonly salt: string;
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
    const sheets = await sheetsOf(submission, count, settings).catch(blameMachine);
    done += partners.length;
    settings.onProgress(done);
    return partners.flatMap((examinee) => {
      const sheet = sheets[examinee.position];
      return sheet === undefined ? [] : [{ examinee, sheet }];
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
  { results, lab, salt, programs, sandbox, givenLines }: SheetSettings,
): Promise<readonly QuestionSheet[]> {
  if (!results.hasCode(submission)) {
    const shortfall = fitted(await describeMissingCode(results, submission));
    return Array.from({ length: count }, () => ({ questions: [], shortfall }));
  }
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
    const sheets: QuestionSheet[] = [];
    for (let position = 0; position < count; position++) {
      const asked = sheets.flatMap(({ questions }) => questions);
      const seed = seedFor(salt, `${submission}/${position}`);
      sheets.push(
        await session.questions({ lab: lab.id, reader: 'tutor', seed, asked, givenLines }),
      );
    }
    return sheets;
  } finally {
    await session.close();
  }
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
