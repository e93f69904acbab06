/**
 * Finds the step in which a failure shows, without the specification.
 *
 * That step breaks a rule, leaves out a timer, sends a flood of messages, repeats a request that was answered, or
 * neglects a duty (`run/report/stall`), such as to commit an entry that a majority has.
 */

import { firstNeglectedDuty, type NeglectedDuty } from '../run/report/stall/neglected-duties.ts';
import { type RepeatedRequest, requestLoopAtEnd } from '../run/report/stall/repeated-requests.ts';
import type { Recording } from '../run/verdict.ts';
import { endsInEchoes, endsInFlood } from '../sim/storms.ts';
import type { RunEnding, TraceEvent } from '../trace/event.ts';
import { nameOf } from '../trace/server-name.ts';
import { earlyElectionIn, lateHeartbeatIn } from './finders/early-election.ts';
import { silentLeaderIn } from './finders/silent-leader.ts';
import { floodIn, heldRequestIn, judgedIn, mayBeAccused } from './judged-step.ts';
import { BESIDE } from './rule-parts.ts';
import type { StepPath } from './step-code.ts';
import type { SuspectStep } from './suspect-step.ts';
import { violationIn } from './violation.ts';

/** True if the run made no progress. That includes two servers that answer each other until the budget is used up. */
export function isStall({ verdict }: RunEnding, events: readonly TraceEvent[]): boolean {
  return verdict === 'no progress' || (verdict === 'out of budget' && endsInEchoes(events));
}

/** True if the verdict is about the number or the size of the messages. */
export function sendsTooMuch({ verdict, rule }: RunEnding, events: readonly TraceEvent[]): boolean {
  if (verdict === 'out of budget') return endsInFlood(events) || endsInEchoes(events);
  return rule?.id === 'message-budget' || rule?.id === 'byte-budget';
}

/**
 * Asks the finders that fit the verdict, the most exact one first, and returns the first step that one of them finds.
 * Returns `null` if no step stands out.
 */
export function symptomIn(recording: Recording, ended: RunEnding): SuspectStep | null {
  const steps = recording.events.filter((event) => event.kind === 'step');
  const accusedSteps = steps.filter((step) => mayBeAccused(step, ended));
  const stalls = isStall(ended, recording.events);

  const byRule = stalls ? neglectedDutyIn(recording, ended) : violationIn(recording, ended);
  if (byRule) return byRule;

  const floods = sendsTooMuch(ended, recording.events);
  const loop = stalls || floods ? requestLoopAtEnd(recording.events, floods) : null;
  if (loop && !floods) return blameRepetition(loop.first);

  const byFloodOrTimer = floods ? floodIn(steps, loop) : earlyElectionIn(accusedSteps);
  if (byFloodOrTimer) return byFloodOrTimer;

  const byScenario = judgedIn(accusedSteps, ended);
  if (byScenario) return byScenario;

  const heldRequest = stalls && recording.run.slowDisks ? heldRequestIn(recording.events) : null;
  if (heldRequest) return heldRequest;

  if (!stalls && ended.rule?.id !== 'leader-stays') return null;
  return lateHeartbeatIn(steps) ?? silentLeaderIn(steps, recording.run);
}

/** Finds the first step that failed to do something that progress needs, and describes it as a suspect. */
function neglectedDutyIn(recording: Recording, { verdict }: RunEnding): SuspectStep | null {
  // A stall with another verdict is an exchange of messages that used up the budget, see `isStall`.
  const isEndless = verdict !== 'no progress';
  const neglected = firstNeglectedDuty(recording, isEndless);
  if (neglected === null) return null;
  const { step: event, text, isPartial, hasNoDecision, skipped, other } = neglected;
  const remark = `${nameOf(event.server)} ${text}`;
  return {
    event,
    path: pathOfNeglectedDuty(neglected),
    remark,
    isOmission: !isPartial,
    hasNoDecision,
    beside: neighbouringField(neglected),
    skipped,
    other,
  };
}

/** Points at the code that chose to send a request again. Entries are chosen by the index before them. */
function blameRepetition({ step, effectAt, request, text }: RepeatedRequest): SuspectStep {
  const field = request.type === 'AppendEntriesRequest' ? ['message', 'prevLogIndex'] : [];
  const path = ['effects', `${effectAt}`, ...field];
  return { event: step, path, remark: `${nameOf(step.server)} ${text}`, isOmission: true };
}

/** The field of the state next to whose assignment the missing code usually belongs, if there is one. */
function neighbouringField({ beside, effect, field }: NeglectedDuty): string | undefined {
  if (beside !== undefined) return beside;
  // With an effect, `field` is a field of that effect, and not of the state.
  if (effect !== undefined || field === undefined) return undefined;
  return BESIDE[field];
}

/** The path to the field of the state, the effect, or the field of the effect that a duty is about. */
function pathOfNeglectedDuty({ step, effect, field }: NeglectedDuty): StepPath | null {
  if (effect === undefined) return field === undefined ? null : ['state', field];
  const path = ['effects', `${step.effects.indexOf(effect)}`];
  if (field === undefined) return path;
  return [...path, ...(effect.type === 'send' ? ['message'] : []), field];
}
