/** Finds the lines of Go behind a step. */
import type { Step } from '../../../../skeleton/contract/index.ts';
import { goName } from '../../../run/in-language.ts';
import { firstDivergence } from '../../../run/replay.ts';
import type { Subject } from '../../../run/subject.ts';
import type { Recording } from '../../../run/verdict.ts';
import { handlerOf } from '../../../trace/handler.ts';
import { diskAfter, emptyDisk, lastIndex } from '../../../trace/log.ts';
import { nameOf } from '../../../trace/server-name.ts';
import { parseReply, stepOf } from '../../wasm/reply.ts';
import type { StepFindings } from '../sentences.ts';
import type { SuspectStep } from '../suspect-step.ts';
import { functionOf, placeOf, siteOf } from './go-code.ts';
import { goPointers } from './go-pointers.ts';
import { lastWriteLines } from './last-write.ts';
import type { GoSubject, ProbedCall } from './probed-go.ts';
import { lostChanges, sharedArrays, zeroValues } from './traps.ts';

/** It lies here because an import from `probed-go.ts` would bring the host of modules into the lab page. */
export function isGo(subject: Subject): subject is GoSubject {
  return 'probed' in subject;
}

export function goFindings(
  subject: GoSubject,
  recording: Recording,
  suspect: SuspectStep | null,
  alive: () => void,
): StepFindings {
  const { probed } = subject;
  const traps = lostChanges(probed.code);
  const events = recording.events.filter(({ n }) => suspect === null || n <= suspect.event.n);
  const apart = subject.apart?.();
  const divergence = apart && firstDivergence({ ...recording, events }, apart, { calling: alive });
  if (divergence) {
    const head = `Event #${divergence.event.n} ends differently when it is repeated.`;
    const cause = apart.cause();
    // Without a line, the cause is only a guess.
    return { traps: /\.go:\d/.test(cause) ? [...traps, `${head} ${cause}`] : traps };
  }
  const call = suspect && probed.repeatLast();
  if (!suspect || !call) return { traps };
  const { event } = suspect;
  const step = event.kind === 'step' ? event : refusedStep(call, suspect, events);
  const about = event.kind === 'fault' && step !== null ? beyondLog(suspect, step) : suspect;
  const found = goPointers(about, { ...call, effects: step?.effects ?? [] }, probed.code);
  const handler = goName(handlerOf(event.input));
  const pointers = found.map(({ lines, deed }) => ({
    places: lines.map((line) => (functionOf(line) === handler ? placeOf(line) : siteOf(line))),
    deed,
  }));
  const all = probed.code.blocks.flatMap(({ lines }) => lines);
  const shown = found.flatMap(({ lines }) => lines);
  const named = shown.flatMap(({ file }) => call.ran.filter((line) => line.file === file));
  const past = events
    .filter((one) => one.kind === 'step')
    .filter(({ server, n }) => server === event.server && n < event.n);
  const functions = [...new Set(shown.map(({ within }) => within))];
  const leading = functions.flatMap((one) => call.ran.filter(({ within }) => within === one));
  const { followed } = suspect;
  const contract = followed?.hasFailed === false ? followed.contract : [];
  const further = followed ? lastWriteLines(event.n, probed, leading, past, contract) : [];
  return {
    traps: [
      ...traps,
      ...(step === null ? [] : zeroValues(step, call.ran)),
      ...sharedArrays(probed.code, call.ran),
    ],
    remark: about === suspect ? undefined : `${nameOf(event.server)} ${about.remark}`,
    pointers,
    further,
    lines: { ran: [...named, ...call.ran], all },
  };
}

/** The step that the simulator has called invalid; `null` if the handler returned none. */
function refusedStep(
  { reply }: ProbedCall,
  { event, path }: SuspectStep,
  events: Recording['events'],
): Step | null {
  if (path === null) return null;
  const steps = events
    .filter((one) => one.kind === 'step')
    .filter(({ server }) => server === event.server);
  const before =
    event.input.type === 'restart'
      ? diskAfter(
          emptyDisk,
          steps.flatMap(({ effects }) => effects),
        )
      : steps.at(-1)?.state;
  return stepOf(parseReply(reply), before ?? null);
}

/** In Go, a missing entry is often a zero value. It is only the symptom of a step that goes beyond its log. */
function beyondLog(suspect: SuspectStep, { state, effects }: Step): SuspectStep {
  const last = lastIndex(state);
  const ends = `but its log ends at index ${last}`;
  for (const [at, effect] of effects.entries()) {
    const message = effect.type === 'send' ? effect.message : null;
    if (message?.type === 'AppendEntriesResponse' && message.success && message.matchIndex > last) {
      const path = ['effects', `${at}`, 'message', 'matchIndex'];
      return { ...suspect, path, remark: `acknowledged index ${message.matchIndex}, ${ends}` };
    }
  }
  if (state.commitIndex <= last) return suspect;
  return {
    ...suspect,
    path: ['state', 'commitIndex'],
    remark: `committed index ${state.commitIndex}, ${ends}`,
  };
}
