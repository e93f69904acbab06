/** Names the lines of Go behind a step, in the sentences of `step-lines.ts`. */
import type { Step } from '../../../../skeleton/contract/index.ts';
import { firstDivergence } from '../../../run/replay.ts';
import type { Subject } from '../../../run/subject.ts';
import type { Recording } from '../../../run/verdict.ts';
import { handlerOf } from '../../../trace/handler.ts';
import { diskAfter, emptyDisk, lastIndex } from '../../../trace/log.ts';
import { parseReply, stepOf } from '../../wasm/reply.ts';
import { GIVEN_FILES, sentencesAbout } from '../step-lines.ts';
import { kindOfEffect, type SuspectStep } from '../suspect.ts';
import { assignedIn, functionOf, type GoLine, goName, placeOf } from './go-code.ts';
import type { GoSubject, ProbedCall } from './probed-go.ts';
import { lostChanges, zeroValues } from './traps.ts';

/** It lies here because an import from `probed-go.ts` would bring the host of modules into the lab page. */
export function isGo(subject: Subject): subject is GoSubject {
  return 'probed' in subject;
}

export function goLines(
  subject: GoSubject,
  recording: Recording,
  suspect: SuspectStep | null,
  alive: () => void,
): readonly string[] {
  const { probed } = subject;
  const traps = lostChanges(probed.code);
  const events = recording.events.filter(({ n }) => suspect === null || n <= suspect.event.n);
  const apart = subject.apart?.();
  const divergence = apart && firstDivergence({ ...recording, events }, apart, { calling: alive });
  if (divergence) {
    const head = `Event #${divergence.event.n} ends differently when it is repeated.`;
    const cause = apart.cause();
    // Without a line, the cause is only a guess.
    return /\.go:\d/.test(cause) ? [...traps, `${head} ${cause}`] : traps;
  }
  const call = suspect && probed.repeatLast();
  if (!suspect || !call) return traps;
  const { event } = suspect;
  const step = event.kind === 'step' ? event : refusedStep(call, suspect, events);
  const about = event.kind === 'fault' && step !== null ? beyondLog(suspect, step) : suspect;
  const facts = step === null ? [] : factsOf(about, { ...call, ...step });
  const all = probed.code.blocks.flatMap(({ lines }) => lines);
  // The list may be cut short, so it begins with the files that the facts name.
  const named = call.ran.filter(({ file }) => facts.some((fact) => fact.includes(` ${file}:`)));
  const ran = { ran: [...named, ...call.ran], all, rows: 2 };
  return [
    ...traps,
    ...(step === null ? [] : zeroValues(step, call.ran)),
    ...sentencesAbout({ ...about, n: event.n }, facts, ran),
  ];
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

/** The first sentence has no subject yet. */
function factsOf(
  { event, path, remark }: SuspectStep,
  { ran, stacks, effects }: ProbedCall & Step,
): readonly string[] {
  const handler = goName(handlerOf(event.input));
  const text = (line: GoLine): string => {
    const name = functionOf(line) ?? handler;
    return name === handler ? placeOf(line) : `${placeOf(line)} (${name})`;
  };
  const both = (lines: readonly GoLine[]): string => lines.slice(-2).map(text).join(' and ');
  const [part, key = ''] = path ?? [];
  const field = goName(part === 'state' ? key : (path?.at(-1) ?? ''));
  const sets = (line: GoLine): boolean =>
    assignedIn(line).some((target) => target.replace(/\[\]$/, '').endsWith(`.${field}`));

  const effect = effects[Number(key)];
  const [made, caller] =
    stacks[Number(key)]?.filter(({ file }) => !GIVEN_FILES.includes(file)) ?? [];
  if (part === 'effects' && effect !== undefined && made !== undefined) {
    const deed = `made its ${goName(kindOfEffect(effect))}`;
    // A deferred call has the line at which its function ends.
    const defers = ran.filter(
      (line) => line.within === made.within && /^\s*defer (?!func\b)/.test(line.code),
    );
    if (/^\s*(}|return)$/.test(made.code) && defers.length > 0) {
      return [
        `${deed} with the \`defer\` at ${both(defers)}, which copies its arguments there and runs last.`,
      ];
    }
    const from = caller === undefined ? '' : `, called at ${text(caller)}`;
    const fills = ({ code }: GoLine): boolean =>
      code.includes(`${kindOfEffect(effect)}{`) && code.split(/[\s{,]/).includes(`${field}:`);
    const sources = ran.filter(
      (line) => line.within === made.within && line.line < made.line && (sets(line) || fills(line)),
    );
    return [
      `${deed} at ${text(made)}${from}.`,
      ...(sources.length === 0 ? [] : [`\`${field}\` is set at ${both(sources)}.`]),
    ];
  }
  if (part === 'state' && ran.some(sets)) return [`set \`${field}\` at ${both(ran.filter(sets))}.`];
  const returned = ran.find(
    (line) => /^\s+return$/.test(line.code) && functionOf(line) === handler,
  );
  return remark === undefined || returned === undefined ? [] : [`returned at ${text(returned)}.`];
}
