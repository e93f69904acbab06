/** Grades one submission of a class, and stores everything about it. */
import { posix } from 'node:path';
import type { Programs } from '../grade/build.ts';
import { unplayable } from '../grade/formats/test-result.ts';
import { bundleTestRaft } from '../grade/machine/trial.ts';
import type { Reader } from '../grade/reader-process.ts';
import { Session } from '../grade/session.ts';
import type { Lab } from '../run/lab.ts';
import type { Grade } from '../run/points.ts';
import { resultsText } from '../run/report/results.ts';
import type { SeedChoice } from '../run/seeds.ts';
import { SubmissionError } from '../run/submission-error.ts';
import { contractFolder } from '../sandbox/compile/resolve.ts';
import type { SandboxLevel } from '../sandbox/launch/level.ts';
import { blameMachine } from '../sandbox/launch/machine-fault.ts';
import { commitFacts, commitNotes, gradeRepository } from './commits/grade-repository.ts';
import { type History, shortId } from './commits/history.ts';
import type { CommitSchedule } from './commits/schedule.ts';
import { CUT_SHORT, isCutShort } from './cut-short.ts';
import {
  attemptFolder,
  type ResultsDirectory,
  recordText,
  type SubmissionFiles,
} from './directory.ts';
import {
  type DescribedFailures,
  describeFailures,
  feedbackFiles,
} from './feedback/describe-failures.ts';
import {
  hashOf,
  type OpeningOptions,
  type OpenSubmission,
  TOO_MUCH,
  withOpen,
} from './intake/open-submission.ts';
import { TAKE_FINGERPRINTS } from './intake/reader-tasks.ts';
import { type Attempt, type ClassSubmission, isRepository } from './intake/submissions.ts';
import type { RecordFields, SubmissionRecord } from './record.ts';
import { percentShared } from './similar/similar.ts';
import { readFingerprints } from './similar/syntax-file.ts';
import { codeHashOf, uploadFactsOf } from './uploads/upload-history.ts';
import type { UploadFacts } from './uploads/uploads.ts';

/** The settings that are the same for all submissions of a class. */
export interface GradingSettings {
  readonly labs: readonly Lab[];
  readonly programs: Programs;
  readonly seedChoice: SeedChoice;
  readonly sandbox: SandboxLevel;
  /** The maximum number of traces that are stored for a submission. */
  readonly traces: number;
  /** The path from the results folder to the course file, for the commands that replay private scenarios. */
  readonly courseFile?: string | undefined;
}

/** Code that students can have without writing it. */
export interface KnownCode {
  /** The checksums of the skeleton's files. */
  readonly files: ReadonlySet<string>;
  /** The hashes of all short sequences of syntax in the skeleton and in released solutions, see `skeletonRuns`. */
  readonly runs: ReadonlySet<string>;
  /** The fingerprints of the reference. */
  readonly reference: ReadonlySet<string>;
}

interface SubmissionTask {
  readonly submission: ClassSubmission;
  readonly schedule: CommitSchedule;
  readonly jobs: number;
  readonly known: KnownCode;
}

/** The graded attempts of a submission, the oldest first. */
interface GradedAttempts {
  readonly graded: readonly GradedAttempt[];
  readonly best: GradedAttempt;
  readonly history?: History | undefined;
}

/**
 * Grades and stores one submission, and returns one line about the result.
 *
 * If several attempts or commits are graded, the best one is stored as the submission's grade. The others go into
 * `attempts/`, because the gradebook chooses again after late penalties.
 */
export async function gradeOne(
  settings: GradingSettings,
  directory: ResultsDirectory,
  task: SubmissionTask,
): Promise<string> {
  const { submission } = task;
  const { id } = submission;
  const gradeAll = isRepository(submission) ? gradeCommits : gradeUploads;
  const { graded, best, history } = await gradeAll(settings, task).catch(blameMachine);
  const hash = graded.map((attempt) => attempt.hash).join('-');
  const hasSeveral = graded.length > 1;
  // Each attempt gets a submission.json. Only that of the best one has the owners, and the hash of all attempts.
  const files = graded.flatMap((attempt, at) => {
    const { grade, failures, files: attemptFiles, ...facts } = attempt;
    const isBest = attempt === best;
    const record = {
      ...facts,
      ...(isBest && { hash, history, ...ownersOf(submission) }),
      ...(hasSeveral && { attempt: at + 1, attempts: graded.length }),
    };
    const all = new Map([['submission.json', recordText(id, record)], ...attemptFiles]);
    const subfolder = isBest ? '' : attemptFolder(at + 1);
    return [...all, ...feedbackFiles(grade, failures, subfolder)].map(
      ([name, content]) => [posix.join(subfolder, name), content] as const,
    );
  });
  await directory.store(id, new Map(files));
  const commit = best.commit === undefined ? '' : ` with commit ${shortId({ id: best.commit })}`;
  return summary(best.grade, commit);
}

/** Grades each attempt. The one with the most points is the best, and in a tie the later one. */
async function gradeUploads(
  settings: GradingSettings,
  { submission, jobs, known }: SubmissionTask,
): Promise<GradedAttempts> {
  const { id, attempts } = submission;
  const opener: OpeningOptions = { ...settings, skeleton: known.files };
  const graded: GradedAttempt[] = [];
  // A student who handed in nothing gets a grade too. The attempt `null` stands for that.
  for (const [at, attempt] of (attempts.length === 0 ? [null] : attempts).entries()) {
    const grade = async (open: OpenSubmission): Promise<GradedAttempt> => {
      const hash = codeHashOf(open);
      const from = open.fallback ?? (attempt && (await firstUploadOf(attempt, hash, opener)));
      const isSkipped = open.fallback !== undefined || attempt?.record?.hasSkippedUpload;
      return {
        ...(await gradeAttempt(settings, { id, open, jobs, known })),
        ...uploadFactsOf(submission, { at, hash, from }),
        ...(isSkipped && { hasSkippedUpload: true }),
      };
    };
    graded.push(await withOpen(attempt, opener, grade));
  }
  const best = graded.reduce((first, other) =>
    other.grade.earned >= first.grade.earned ? other : first,
  );
  return { graded, best };
}

/** Grades the commits that can count. If none can be read, it grades the files of the folder. */
async function gradeCommits(
  settings: GradingSettings,
  task: SubmissionTask,
): Promise<GradedAttempts> {
  const { submission, schedule, jobs, known } = task;
  const opener: OpeningOptions = { ...settings, skeleton: known.files };
  const found = await gradeRepository(submission, { schedule, opener }, (open) =>
    gradeAttempt(settings, { id: submission.id, open, jobs, known }),
  );
  const graded = found.commits.map(({ graded: attempt, ...selected }): GradedAttempt => {
    const { reports, recordings } = attempt.failures;
    const notes = [...commitNotes(selected), ...reports.notes];
    return {
      ...attempt,
      ...commitFacts(submission, selected),
      failures: { reports: { ...reports, notes }, recordings },
    };
  });
  const best = graded.find(({ commit }) => commit === found.best?.commit.id);
  const attempts = best === undefined ? await gradeUploads(settings, task) : { graded, best };
  return { ...attempts, history: found.history ?? undefined };
}

/** The fields of a record that say whose submission it is. Each is named, so that it replaces a stored one. */
export function ownersOf(submission: ClassSubmission): RecordFields {
  const { people, exported, match, contest, hasUnknownMembers, canvasFile } = submission;
  return { people, exported, match, contest, hasUnknownMembers, canvasFile };
}

/** Returns the upload of the export with which some code first came. A student can upload it again, with a report. */
async function firstUploadOf(
  attempt: Attempt,
  hash: string,
  opener: OpeningOptions,
): Promise<Attempt> {
  let first = attempt;
  for (const earlier of attempt.before ?? []) {
    if (earlier.record !== undefined || (await hashOf({ attempts: [earlier] }, opener)) !== hash)
      break;
    first = earlier;
  }
  return first;
}

interface GradedAttempt extends Omit<SubmissionRecord, 'people'> {
  readonly grade: Grade;
  readonly failures: DescribedFailures;
  readonly files: SubmissionFiles;
}

async function gradeAttempt(
  settings: GradingSettings,
  task: {
    readonly id: string;
    readonly open: OpenSubmission;
    readonly jobs: number;
    readonly known: KnownCode;
  },
): Promise<Omit<GradedAttempt, keyof UploadFacts>> {
  const { labs, programs, seedChoice, sandbox, traces, courseFile } = settings;
  const { id, open, jobs, known } = task;
  const { path: folder, reader, hash, problem, code, hasUnusedFiles } = open;
  // If the reader gave up, the machine may be at fault. This throws unless a new reader can compile the test Raft.
  if (problem?.reason === TOO_MUCH) await bundleTestRaft(settings);
  const session = await Session.open({
    folder,
    name: id,
    programs,
    reader,
    labs,
    seedChoice,
    sandbox,
    jobs,
    ...(problem === null ? {} : { unreadable: problem }),
  });
  try {
    const grade = await session.grade();
    const notes = [...open.notes, ...session.notes];
    const syntax = (await fingerprintsIn(folder, reader, known))
      .map((line) => `${line}\n`)
      .join('');
    const files = new Map<string, string | Buffer>([
      ['result.json', resultsText(grade)],
      ['syntax.txt', syntax],
      ...[...code].map(([name, content]) => [`code/${name}`, content] as const),
    ]);
    const failures = await describeFailures({ grade, session, traces, notes, courseFile });
    const prints = new Set(readFingerprints(syntax).map((print) => print.hash));
    const fromReference = percentShared(prints, known.reference);
    const unreadable = problem?.reason ?? null;
    return { hash, unreadable, fromReference, hasUnusedFiles, grade, failures, files };
  } finally {
    await session.close();
  }
}

/** Returns the lines of syntax.txt; none if fingerprinting takes too long. The report names such submissions. */
function fingerprintsIn(
  folder: string,
  reader: Reader,
  { runs }: KnownCode,
): Promise<readonly string[]> {
  const input = { folder, contract: contractFolder(), skeleton: [...runs] };
  return reader.do(TAKE_FINGERPRINTS, input).catch((error: unknown) => {
    if (error instanceof SubmissionError) return [];
    throw error;
  });
}

function summary(grade: Grade, commit: string): string {
  const points = `${grade.earned} of ${grade.points} points${commit}`;
  const [problem] = unplayable(grade)?.split('\n') ?? [];
  if (problem !== undefined) return `${points}; cannot be graded: ${problem}`;
  return isCutShort(grade) ? `${points}; ${CUT_SHORT}` : points;
}
