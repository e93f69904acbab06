/** Injects faults into real servers under load, and judges the answers and the run. */

import { describeMisfit, linearizability } from '../../../labs/shared/store/linearizable.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { checkLinearizable, type Linearizability } from '../../checkers/linearizability.ts';
import { RealCluster } from '../../real-cluster/real-cluster.ts';
import type { ReadMode } from '../../real-cluster/service-choice.ts';
import { longestSilence, type RealCall, torture } from '../../real-cluster/torture.ts';
import { wrapText } from '../../run/report/terminal.ts';
import { storeModel } from '../../service/model.ts';
import { counted, print } from '../common/terminal.ts';
import { prepareSubmission, withDisks } from './prepare-submission.ts';
import { reportRealRun, reportService } from './verdict.ts';

/** The step limit for the linearizability check. A correct history takes a few steps per request. */
const STEPS_MAX = 20_000_000;

/**
 * The number of entries between two snapshots. It is small, so that a server that was down for a second needs a
 * snapshot.
 */
const SNAPSHOT_EVERY = 50;

interface TortureOptions {
  readonly servers: number;
  readonly seconds: number;
  readonly reads?: ReadMode;
}

/** Returns the exit code: 1 if an answer is wrong or missing, if the service failed, or if the Raft broke a rule. */
export async function runTorture(
  folder: string,
  { servers: size, seconds, reads }: TortureOptions,
): Promise<0 | 1> {
  const submission = await prepareSubmission(folder, reads);
  if (submission === null) return 1;
  return withDisks(async (disks) => {
    const cluster = await RealCluster.open({
      ...submission,
      size,
      folder: disks,
      limits: { logEntries: SNAPSHOT_EVERY },
      onEnd: (server, problem) => print([`${server} is down: ${problem}.`]),
    });
    print([
      submission.announcement,
      `Clients use ${counted(size, 'server')} for ${seconds} s. Faults:`,
    ]);
    const history = await torture(cluster, seconds, (fault) => print([fault]));
    const real = await cluster.stop();
    const { isCorrect, lines } = describeHistory(history);
    print(['', ...lines.flatMap((line) => wrapText(line))]);
    const hasFailed = reportService(cluster) === 1;
    const code = await reportRealRun(real, {
      command: 'torture',
      folder,
      subject: submission.subject,
    });
    return isCorrect && !hasFailed ? code : 1;
  });
}

/** Says in sentences whether the clients got correct answers. */
export function describeHistory(history: readonly RealCall[]): {
  readonly isCorrect: boolean;
  readonly lines: readonly string[];
} {
  const found = checkLinearizable<Operation, RealCall>(storeModel, history, STEPS_MAX);
  const lost = history.filter(({ answer }) => answer === null).length;
  const silence = (longestSilence(history) / 1000).toFixed(1);
  return {
    isCorrect: found.verdict === 'ok' && lost === 0,
    lines: [
      ...verdictLines(found, counted(history.length - lost, 'answer')),
      `The longest time without an answer was ${silence} s.`,
      ...(lost === 0
        ? []
        : [`${counted(lost, 'client')} got no answer within 10 s after the last fault.`]),
    ],
  };
}

function verdictLines(found: Linearizability<RealCall>, answers: string): readonly string[] {
  switch (found.verdict) {
    case 'ok':
      return [`The clients got ${answers}, and all are correct.`];
    case 'unknown':
      return [`Inconclusive: the check of ${answers} takes too long.`];
    case 'illegal': {
      const { sentence, paper, id } = linearizability;
      return [
        `Rule broken: ${sentence} (${paper}; ${id})`,
        `${describeMisfit(found.part, found.misfit)}.`,
      ];
    }
  }
}
