/** Finds the submissions that a grading works on, from its export and from the earlier results of the term. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { blameMachine } from '../sandbox/launch/machine-fault.ts';
import { ClassError } from './class-error.ts';
import { ResultsDirectory } from './directory.ts';
import { type ClassSource, type Cohort, findCohort, refuseUnmatched } from './intake/cohort.ts';
import type { OpeningOptions } from './intake/open-submission.ts';
import type { ClassSubmission } from './intake/submissions.ts';
import { shownName } from './intake/unreadable.ts';
import { recordedRows, submissionsOf } from './regrade.ts';
import type { EarlierGrading } from './reuse.ts';
import { UNGRADED, ungradedWork } from './ungraded.ts';
import { type DeclaredUploads, withDeclared } from './uploads/declared-uploads.ts';
import { refuseGradedElsewhere, refuseUnrelated } from './uploads/other-assignment.ts';
import { findOutdated } from './uploads/outdated-uploads.ts';

export interface CohortSettings extends ClassSource, DeclaredUploads {
  /** The folder for the results. */
  readonly out: string;
  /** Continues an interrupted grading. */
  readonly resume: boolean;
  /** An earlier grading whose unchanged grades are reused. */
  readonly earlier: EarlierGrading | null;
  /** The results of the term whose labs have another due date. Their uploads are refused. */
  readonly otherAssignments?: readonly ResultsDirectory[];
}

/**
 * The caller must close the cohort.
 *
 * @throws ClassError if the export or its list is not that of this class and assignment.
 */
export async function findGradedCohort(
  settings: CohortSettings,
  opener: OpeningOptions,
): Promise<Cohort> {
  const { folder, list, out, earlier, otherAssignments = [] } = settings;
  const { from, isWholeClass = false } = earlier ?? {};
  const fromEarlier = {
    submissions: from === undefined ? [] : await submissionsOf(from, isWholeClass),
    rows: from === undefined ? [] : await recordedRows(from),
    isWholeClass,
  };
  const isContinued = settings.resume && existsSync(join(out, UNGRADED));
  const leftUngraded = isContinued ? await ungradedWork(await ResultsDirectory.open(out)) : [];
  const found = await findCohort(settings, fromEarlier, leftUngraded).catch(blameMachine);
  try {
    refuseUnmatched(found, folder);
    const download = { folder, list, submissions: found.submissions };
    for (const other of otherAssignments) await refuseGradedElsewhere(download, other, opener);
    if (earlier?.isSameAssignment) await refuseUnrelated(download, earlier.from);
    const declared = withDeclared(found.submissions, settings);
    refuseRepairedCopy(declared);
    const uploads = declared.filter(canBeOutdated);
    const outdated = from === undefined ? [] : await findOutdated(uploads, from, opener);
    const cohort = outdated.length === 0 ? found : found.without(outdated);
    return { ...cohort, submissions: withDeclared(cohort.submissions, settings) };
  } catch (error) {
    found.close();
    throw error;
  }
}

/** The commits of a clone have their own order. Only a repair that belongs to no commit can replace all of them. */
function canBeOutdated({ clone, records = [] }: ClassSubmission): boolean {
  const record = records.at(-1);
  return clone === undefined || (record?.isRepaired === true && record.commit === undefined);
}

/** Refuses `--repaired` for a copy of a repository's files, because nothing says which commit they replace. */
function refuseRepairedCopy(submissions: readonly ClassSubmission[]): void {
  const copy = submissions.find(
    ({ isRepair, clone, records = [] }) =>
      isRepair && clone === undefined && records.at(-1)?.commit !== undefined,
  );
  if (copy === undefined) return;
  throw new ClassError(
    `--repaired: ${shownName(copy.id)} is a repository. In its clone, check out the commit to repair, and change the files without committing them. Then grade the download again, without --repaired`,
  );
}
