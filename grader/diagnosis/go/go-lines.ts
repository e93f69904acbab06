/** Finds the lines of Go behind a step. */
import type { Step } from '../../../skeleton/contract/index.ts';
import { goName, withGoNames } from '../../run/in-language.ts';
import { firstDivergence } from '../../run/replay.ts';
import type { Subject } from '../../run/subject.ts';
import type { Recording } from '../../run/verdict.ts';
import { parseReply, stepOf } from '../../sandbox/wasm/reply.ts';
import { diskAfter, emptyDisk } from '../../trace/log.ts';
import { withCause } from '../invalid-effect.ts';
import { pointersTo } from '../pointers.ts';
import { namedLines, type StepFindings } from '../sentences.ts';
import type { StepToExplain, SuspectStep } from '../suspect-step.ts';
import { goStepCode } from './go-step-code.ts';
import type { GoSubject, ProbedCall } from './probed-go.ts';
import { lostChanges, sharedArrays, zeroValues } from './traps.ts';

/** It lies here because an import from `probed-go.ts` would bring the host of modules into the lab page. */
export function isGo(subject: Subject): subject is GoSubject {
  return 'probed' in subject;
}

export function goFindings(
  subject: GoSubject,
  recording: Recording,
  suspect: (SuspectStep & StepToExplain) | null,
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
  const about = withCause(suspect, step);
  const effect = about.effect?.replace(/\w+(?= effect$)/, goName);
  const past = events
    .filter((one) => one.kind === 'step')
    .filter(({ server, n }) => server === event.server && n < event.n);
  const code = goStepCode(
    probed,
    { ...call, effects: step?.effects ?? [], past },
    { ...about, event },
  );
  const found = pointersTo({ ...about, effect }, code);
  return {
    traps: [
      ...traps,
      ...(step === null ? [] : zeroValues(step, call.ran)),
      ...sharedArrays(probed.code, call.ran),
    ],
    remark: about.remark && withGoNames(about.remark),
    ...found,
    quote: probed.code.quote(namedLines(found)),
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
