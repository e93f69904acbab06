/**
 * Prepares a submission for the real servers of `cluster` and `torture`: compiles its Raft, finds out what that Raft
 * can do, and chooses the key-value service.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { buildProgram } from '../../grade/build.ts';
import { codeIn, folderAround } from '../../grade/code.ts';
import type { RealClusterOptions } from '../../real-cluster/real-cluster.ts';
import type { ReadMode } from '../../real-cluster/service-choice.ts';
import { SERVICE_FILE } from '../../run/lab.ts';
import { persists, takesSnapshots } from '../../run/search/newest-lab.ts';
import type { Subject } from '../../run/subject.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { scratchFolder } from '../../sandbox/process/cleanup.ts';
import { quietly } from '../../worker/console.ts';
import { compile } from '../../worker/local/compile.ts';
import { loadHere } from '../../worker/local/load-here.ts';
import { whileBuilding } from '../common/building.ts';
import { checkSubmission } from '../common/files.ts';
import { print } from '../common/terminal.ts';
import { type AnnouncedService, chooseService } from './choose-service.ts';

/** The main file of the reference's flow control. If a folder has it, the servers run the Raft's export `pipelined`. */
const CHAPTER_16 = 'flow/flow-control.ts';

/** A submission that can run as real servers. */
export interface RealSubmission
  extends Pick<RealClusterOptions, 'code' | 'isPipelined' | 'program' | 'hasSnapshots'>,
    AnnouncedService {
  /** The Raft, loaded in this process. It replays the recorded run at the end. */
  readonly subject: Subject;
}

/** Loads a submission. If it cannot run as real servers, it prints the reason and returns `null`. */
export async function prepareSubmission(
  folder: string,
  reads?: ReadMode,
): Promise<RealSubmission | null> {
  checkSubmission(folder);
  let advice: readonly string[] = [];
  try {
    const code = await whileBuilding(folder, () => compile(folder));
    const subject = quietly(() => loadHere(code));
    if (!quietly(() => persists({ subject }))) {
      print([`The Raft in ${folder} never writes to its disk. First do labs 2A, 2B and 2C.`]);
      return null;
    }
    const { file } = codeIn(folderAround(folder), SERVICE_FILE);
    // The Raft has loaded, so a SubmissionError from here on is about the service.
    advice = [`To run the kit's service instead of your ${file}, add --reads log.`];
    const chosen = await chooseService(folder, reads);
    const program = await buildProgram('grader/cli/entries/server.ts');
    const hasSnapshots = quietly(() => takesSnapshots({ subject }));
    const isPipelined = existsSync(join(folderAround(folder), CHAPTER_16));
    return { code, isPipelined, subject, program, hasSnapshots, ...chosen };
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    print([`${folder} cannot be loaded. ${error.message}`, ...advice]);
    return null;
  }
}

/** Gives `use` a new folder for the recordings and disks of a cluster, and removes it afterwards, even after a kill. */
export async function withDisks<T>(use: (folder: string) => Promise<T>): Promise<T> {
  await using folder = scratchFolder();
  return await use(folder.path);
}
