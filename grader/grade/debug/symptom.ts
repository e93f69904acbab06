/** Finds the step in which a failure shows, without the specification. */
import { sentIn } from '../../run/report/stall/duty.ts';
import { firstNeglectedDuty, type NeglectedDuty } from '../../run/report/stall/neglected-duties.ts';
import type { RunEvents } from '../../run/report/timers.ts';
import type { RunEnding, StepEvent } from '../../trace/event.ts';
import { nameOf } from '../../trace/server-name.ts';
import { earlyElectionIn } from './early-election.ts';
import type { StepPath } from './origin.ts';
import { BESIDE, JUDGED_PARTS, pathOf } from './rule-parts.ts';
import type { SuspectStep } from './suspect-step.ts';
import { violationIn } from './violation.ts';

/** Two servers that answer each other endlessly make no progress either. */
export function isStall({ verdict, text }: RunEnding): boolean {
  return verdict === 'no progress' || text.includes(' answer each other endlessly');
}

/** Returns `null` if no step stands out. */
export function symptomIn(recording: RunEvents, ended: RunEnding): SuspectStep | null {
  const steps = recording.events.filter((event) => event.kind === 'step');
  return (
    (isStall(ended) ? neglectedDutyIn(recording, ended) : violationIn(recording, ended)) ??
    earlyElectionIn(steps) ??
    judgedIn(steps, ended)
  );
}

/** The last step that made the part which a scenario has judged. */
function judgedIn(steps: readonly StepEvent[], { rule }: RunEnding): SuspectStep | null {
  const part = JUDGED_PARTS[rule?.id ?? ''];
  if (part === undefined) return null;
  const isHint = part.endsWith('conflictIndex');
  const event = steps.findLast(
    (step) => pathOf(part, step) && !(isHint && sentIn(step, 'AppendEntriesResponse')?.success),
  );
  return event ? { event, path: pathOf(part, event) } : null;
}

function neglectedDutyIn(recording: RunEvents, { verdict }: RunEnding): SuspectStep | null {
  const neglected = firstNeglectedDuty(recording, verdict !== 'no progress');
  if (neglected === null) return null;
  const { step: event, text, isPartial, hasNoDecision, other } = neglected;
  const remark = `${nameOf(event.server)} ${text}`;
  return {
    event,
    path: pathOfNeglectedDuty(neglected),
    remark,
    isOmission: !isPartial,
    hasNoDecision,
    beside: hasNoDecision || neglected.effect ? undefined : BESIDE[neglected.field ?? ''],
    other,
  };
}

function pathOfNeglectedDuty({ step, effect, field }: NeglectedDuty): StepPath | null {
  if (effect === undefined) return field === undefined ? null : ['state', field];
  const path = ['effects', `${step.effects.indexOf(effect)}`];
  if (field === undefined) return path;
  return [...path, ...(effect.type === 'send' ? ['message'] : []), field];
}
