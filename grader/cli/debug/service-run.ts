/**
 * Finds the run of a service that `raft-lab debug` repeats. With `--raft own`, the service runs on the student's Raft,
 * and the failure can then be in either of them.
 */
import { nodeCalls } from '../../diagnosis/service/service-lines.ts';
import { suspectCallOf } from '../../diagnosis/service/service-suspect.ts';
import { gradeScenario, type ScenarioGrade } from '../../run/points.ts';
import { shortestRun } from '../../run/search/shortest-run.ts';
import { recordingOf } from '../../run/search/shrink.ts';
import type { ServiceHandlers } from '../../sandbox/load/load-service.ts';
import type { ServiceRecording } from '../../service/event.ts';
import { RAFT_RULES } from '../../service/log/raft-layer.ts';
import { playService } from '../../service/play.ts';
import { firstNodeDivergence, handlerOfCall, isNodeCall } from '../../service/replay.ts';
import { describeNodeCall } from '../../service/report/node-call.ts';
import type { ServiceScenario } from '../../service/scenario.ts';
import { shortestServiceRun } from '../../service/search/shrink.ts';
import type { Recorded } from '../../trace/lines.ts';
import { quietly } from '../../worker/console.ts';
import { playServiceRun, type ServiceRunChoice } from '../../worker/play-service.ts';
import type { DebuggedRun } from './debugged-run.ts';

interface FoundServiceRun {
  readonly title: string;
  readonly service: ServiceRecording;
  /** The run of the student's Raft, if that is to blame. */
  readonly ofRaft: Recorded | null;
}

/** Runs a scenario with each of its seeds, and returns its grade. The code's console output is discarded. */
export function playServiceScenario(
  scenario: ServiceScenario,
  code: Pick<ServiceRunChoice, 'subject' | 'raft'>,
): ScenarioGrade {
  const checksDeterminism = false;
  const play = (_: unknown, at: number) =>
    playServiceRun({ ...code, scenario, seed: at + 1 }, checksDeterminism);
  return gradeScenario(
    scenario,
    quietly(() => Array.from({ length: scenario.seeds }, play)),
  );
}

/** Records the run that a report would show: that of the chosen or the failing seed, shortened if possible. */
export function serviceRunToDebug(
  scenario: ServiceScenario,
  code: Pick<ServiceRunChoice, 'subject' | 'raft'>,
  chosen?: number,
): FoundServiceRun {
  const grade = chosen === undefined ? playServiceScenario(scenario, code) : null;
  const failure = grade?.violation ?? grade?.failure;
  const seed = chosen ?? failure?.seed ?? 1;
  const played = quietly(() => playService({ ...code, scenario, seed, record: true }));
  const { raft: subject } = code;
  const shortest = quietly(() => shortestServiceRun(played, code)?.trace ?? null);
  // `played.recording` has the steps of the student's Raft, if that is to blame.
  const found =
    subject &&
    played.recording &&
    quietly(() => shortestRun(played, { subject, properties: RAFT_RULES }));
  const shortestOfRaft = found ? recordingOf(found) : null;
  const service = shortest ?? played.trace;
  if (service === null) throw new Error(`${scenario.id} was not recorded`);
  const isShort = shortest !== null || shortestOfRaft !== null;
  return {
    title: `${scenario.id} ${scenario.name}, seed ${seed}${isShort ? ', the shortest run' : ''}`,
    service,
    ofRaft: shortestOfRaft ?? (played.recording && { ...played.recording, ended: played }),
  };
}

/** Prepares a run for the debugger: finds the failing step, and the first step that today's code does differently. */
export function debuggedService(
  recording: ServiceRecording,
  title: string,
  code: Pick<ServiceRunChoice, 'subject'>,
): DebuggedRun<ServiceHandlers> {
  const { events, ended } = recording;
  const steps = events.filter(isNodeCall);
  const divergence = quietly(() => firstNodeDivergence(recording, code.subject));
  return {
    title,
    ended,
    calls: nodeCalls(recording),
    failing:
      ended.verdict === 'passed' ? undefined : (suspectCallOf(recording)?.event ?? steps.at(-1))?.n,
    divergence: divergence && { n: divergence.event.n, seen: divergence.seen },
    describe(n) {
      const event = steps.find((step) => step.n === n);
      if (event === undefined) throw new Error(`there is no step ${n}`);
      return { handler: handlerOfCall(event), lines: describeNodeCall(events, n) };
    },
  };
}
