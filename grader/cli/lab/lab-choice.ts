/** The labs that the command line of `raft-lab lab` selects. */
import { allLabs } from '../../../labs/optional.ts';
import { isServiceLab, type Lab, labsFor, serviceLabs } from '../../run/lab.ts';
import { UsageError } from '../command-line.ts';
import { labsOnOffer, openCourse } from '../common/course.ts';
import { checkWork } from '../common/files.ts';
import { onOwnRaft } from '../common/own-raft.ts';
import { requireAnySupport, selectByName } from '../common/selection.ts';

interface LabWords {
  readonly folder: string;
  readonly test?: string;
  readonly course?: string;
  readonly past?: readonly string[];
  readonly raft: readonly string[] | undefined;
  readonly coverage: true | undefined;
  readonly ui: true | undefined;
}

/**
 * Returns the selected labs, and all labs of the course.
 *
 * @throws UsageError if an option does not fit the labs, or if the folder lacks their files.
 */
export async function labsToPlay(
  id: string | undefined,
  { folder, test = '', course: named, past, raft, coverage, ui }: LabWords,
): Promise<{ readonly labs: readonly Lab[]; readonly course: readonly Lab[] }> {
  const selection = { lab: id === undefined ? [] : [id], scenario: test === '' ? [] : [test] };
  const applied = await openCourse(named);
  const offered = labsOnOffer(applied, selection);
  const selected = selectByName(id, test, offered);
  if (coverage) requireAnySupport(selected, '--coverage');
  if (past) requireAnySupport(selected, '--past');
  if (raft !== undefined && (coverage || ui)) {
    throw new UsageError(`--raft does not work with ${ui ? '--ui' : '--coverage'}. Leave one out.`);
  }
  const played = coverage ? labsFor('--coverage', selected) : selected;
  const labs = raft === undefined ? played : onOwnRaft(selected, raft);
  checkWork(folder, labs);
  if (raft !== undefined) checkWork(folder, []);
  // Without a course file, each lab of the service leads to the next one.
  const course = applied === null && labs.some(isServiceLab) ? serviceLabs(allLabs) : offered;
  return { labs, course };
}
