/** Prepares a submission for real servers. */
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import type { RealClusterOptions } from '../../cluster/real-cluster.ts';
import { persists, takesSnapshots } from '../../explore/newest-lab.ts';
import { buildProgram } from '../../grade/build.ts';
import { quietly } from '../../grade/worker/console.ts';
import type { Subject } from '../../run/subject.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { bundle } from '../../sandbox/bundle.ts';
import { load } from '../../sandbox/load.ts';
import { checkSubmission } from '../common/files.ts';
import { print } from '../common/terminal.ts';
import { inProject } from '../places.ts';

/** A submission that can run as real servers. */
export interface RealSubmission
  extends Pick<RealClusterOptions, 'code' | 'program' | 'hasSnapshots'> {
  readonly subject: Subject;
}

/** Loads a submission. If it cannot run as real servers, it prints the reason and returns `null`. */
export async function prepareSubmission(folder: string): Promise<RealSubmission | null> {
  checkSubmission(folder);
  try {
    const code = await bundle(folder);
    const subject = quietly(() => load(code));
    if (!quietly(() => persists({ subject }))) {
      print([`The Raft in ${folder} never writes to its disk. First do labs 2A, 2B and 2C.`]);
      return null;
    }
    const program = await buildProgram('grader/cli/entries/server.ts');
    return { code, subject, program, hasSnapshots: quietly(() => takesSnapshots({ subject })) };
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    print([`${folder} cannot be loaded. ${error.message}`]);
    return null;
  }
}

/** Gives `use` a new folder for the disks of a cluster, and removes it afterwards. */
export async function withDisks<T>(use: (folder: string) => Promise<T>): Promise<T> {
  await mkdir(inProject('out'), { recursive: true });
  const folder = await mkdtemp(inProject('out/cluster-'));
  try {
    return await use(folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
