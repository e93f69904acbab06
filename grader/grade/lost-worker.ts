/** Turns the end of a worker process into the verdict on its job. */
import { checkContainer } from '../sandbox/launch/container.ts';
import { checkUserLimits, OF_A_PROCESS } from '../sandbox/launch/user-limits.ts';
import {
  judgeSilence,
  judgeSpentTime,
  type LostJob,
  type ProcessorTime,
} from '../sandbox/process/limits.ts';
import { cannotStart } from '../sandbox/process/startup.ts';
import { ABORTED, type ProcessEnd, signalOf } from '../sandbox/process/watched-process.ts';
import { restoreError, type WorkerFault } from './jobs.ts';

/** The end of a worker, and its work at that moment. */
export interface LostWorker extends ProcessEnd, Omit<WorkerFault, 'kind'> {
  /** True if the worker had to announce each handler before calling it. */
  readonly wasAnnouncing: boolean;
  /** The last handler that it announced. */
  readonly handler: string | null;
  /** The budget of its job. */
  readonly time: ProcessorTime;
}

interface WorkerSetup {
  readonly program: string;
  /** The heap limit, in megabytes. */
  readonly memoryMb: number;
  /** The budget of the job's lab. */
  readonly total: ProcessorTime;
}

/** Returns the verdict on the job of a lost worker. Throws if the submission is not to blame. */
export function judgeLostWorker(
  end: LostWorker,
  { program, memoryMb, total }: WorkerSetup,
): LostJob {
  switch (end.why) {
    case 'unstarted':
      throw cannotStart('a worker', program, end.text);
    case 'fault':
      // This throws if the user's limits are too low, which may be the real cause.
      checkUserLimits(OF_A_PROCESS);
      throw restoreError(end);
    case 'silent':
      return judgeSilence(end.handler, end.wasAnnouncing && end.handler === null);
    case 'memory':
      return outOfMemory(end, memoryMb);
    case 'time':
      return judgeSpentTime(total, end.time);
    case 'foreign':
      return crashed("the submission wrote to the grader's private pipe");
    case 'gone':
      return end.code === ABORTED ? outOfMemory(end, memoryMb) : exited(end);
  }
}

function outOfMemory({ handler }: LostWorker, memoryMb: number): LostJob {
  const text = `${handler ?? 'the submission'} needs more than ${memoryMb} MB of memory`;
  return { verdict: 'out of budget', text, handler, unfinished: 'killed' };
}

function exited(end: LostWorker): LostJob {
  const signal = signalOf(end);
  if (signal === null) return crashed(`the submission ended its process (exit code ${end.code})`);
  if (signal === 'SIGKILL') checkContainer();
  return crashed(`the system ended the submission's process twice (${signal})`);
}

function crashed(text: string): LostJob {
  return { verdict: 'crashed', text, handler: null, unfinished: 'killed' };
}
