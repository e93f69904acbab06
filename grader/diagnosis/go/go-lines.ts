/**
 * Finds the lines of a Raft in Go behind a faulty step. It looks for traps of the language, repeats the step to learn
 * which lines ran, and chooses those to point at.
 */
import type { Step } from '../../../skeleton/contract/index.ts';
import { goName, withGoNames } from '../../run/in-language.ts';
import { firstDivergence } from '../../run/replay.ts';
import type { Subject } from '../../run/subject.ts';
import type { Recording } from '../../run/verdict.ts';
import { parseReply, stepOf } from '../../sandbox/wasm/reply.ts';
import { diskAfter, emptyDisk } from '../../trace/log.ts';
import { withInvalidEffectCause } from '../invalid-effect.ts';
import { pointersTo } from '../pointers.ts';
import { namedLines, type StepFindings } from '../sentences.ts';
import type { StepToExplain, SuspectStep } from '../suspect-step.ts';
import { goStepCode } from './go-step-code.ts';
import type { GoSubject, ProbedCall } from './probed-go.ts';
import { lostChanges, sharedArrays, zeroValues } from './traps.ts';

/**
 * True for a Raft that the kit has built from Go. This is not in `probed-go.ts`, because the lab page needs it, and
 * must not import the code that runs WebAssembly.
 */
export function isGo(subject: Subject): subject is GoSubject {
  return 'probed' in subject;
}

/** Returns the findings about a failed run. Without a suspect, they have only traps. */
export function goFindings(
  subject: GoSubject,
  recording: Recording,
  suspect: (SuspectStep & StepToExplain) | null,
  alive: () => void,
): StepFindings {
  const { probed } = subject;
  const traps = lostChanges(probed.code);
  const events = recording.events.filter(({ n }) => suspect === null || n <= suspect.event.n);
  // Replay the run with global variables that are shared differently between the servers. A step that then differs
  // depends on a global variable or on the order of a map, and that is the mistake to report.
  const apart = subject.apart?.();
  const divergence = apart && firstDivergence({ ...recording, events }, apart, { calling: alive });
  if (divergence) {
    const head = `Event #${divergence.event.n} ends differently when it is repeated.`;
    const cause = apart.cause();
    // Report the cause only if it names a line. Otherwise it is a guess.
    return { traps: /\.go:\d/.test(cause) ? [...traps, `${head} ${cause}`] : traps };
  }
  const call = suspect && probed.repeatLast();
  if (!suspect || !call) return { traps };
  const { event } = suspect;
  const step = event.kind === 'step' ? event : refusedStep(call, suspect, events);
  const about = withInvalidEffectCause(suspect, step);
  // "its setTimer effect" becomes "its SetTimer effect".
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

/**
 * Decodes the result of a step that the simulator refused as invalid, and that the trace therefore lacks. Returns
 * `null` if the handler returned no result.
 */
function refusedStep(
  { reply }: ProbedCall,
  { event, path }: SuspectStep,
  events: Recording['events'],
): Step | null {
  if (path === null) return null;
  const steps = events
    .filter((one) => one.kind === 'step')
    .filter(({ server }) => server === event.server);
  // A restart begins with the disk, and any other call with the state after the last step.
  const isRestart = event.input.type === 'restart';
  const before = isRestart
    ? diskAfter(
        emptyDisk,
        steps.flatMap(({ effects }) => effects),
      )
    : steps.at(-1)?.state;
  return stepOf(parseReply(reply), before ?? null);
}
