/** Names the lines of Go behind a step, in the sentences of `step-lines.ts`. */
import type { Step } from '../../../../skeleton/contract/index.ts';
import { goName, withGoNames } from '../../../run/in-language.ts';
import { firstDivergence } from '../../../run/replay.ts';
import type { Subject } from '../../../run/subject.ts';
import type { Recording } from '../../../run/verdict.ts';
import { handlerOf } from '../../../trace/handler.ts';
import { diskAfter, emptyDisk, lastIndex } from '../../../trace/log.ts';
import { parseReply, stepOf } from '../../wasm/reply.ts';
import { isGivenFile } from '../given-files.ts';
import { sentencesAbout } from '../step-lines.ts';
import { kindOfEffect, type SuspectStep } from '../suspect.ts';
import { functionOf, type GoCode, type GoLine, placeOf, siteOf } from './go-code.ts';
import { lastWriteLines } from './last-write.ts';
import type { GoSubject, ProbedCall } from './probed-go.ts';
import { lostChanges, sharedArrays, zeroValues } from './traps.ts';
import { callsOf, computersOf, isPassedOn, setsField } from './value-source.ts';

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
  const facts = step === null ? [] : factsOf(about, { ...call, ...step }, probed.code);
  const all = probed.code.blocks.flatMap(({ lines }) => lines);
  const [part, field = ''] = about.path ?? [];
  const inner = part === 'state' ? computersOf(goName(field), call.ran, probed.code) : [];
  const named = call.ran.filter(({ file }) => facts.some((fact) => fact.includes(` ${file}:`)));
  const ran = { ran: [...inner, ...named, ...call.ran], all };
  const remark = about.remark && withGoNames(about.remark);
  const past = events
    .filter((one) => one.kind === 'step')
    .filter(({ server, n }) => server === event.server && n < event.n);
  // The functions that the report names, or that compute the value.
  const words = facts.flatMap((fact) => fact.split(/[\s,]|\.$/));
  const shown = [...named.filter((line) => words.includes(placeOf(line))), ...inner.toReversed()];
  const functions = [...new Set(shown.map(({ within }) => within))];
  const leading = functions.flatMap((one) => call.ran.filter(({ within }) => within === one));
  const { followed } = suspect;
  const contract = followed?.hasFailed === false ? followed.contract : [];
  const written = followed ? lastWriteLines(event.n, probed, leading, past, contract) : [];
  return [
    ...traps,
    ...(step === null ? [] : zeroValues(step, call.ran)),
    ...sharedArrays(probed.code, call.ran),
    ...sentencesAbout({ n: event.n, remark }, facts, ran).toSpliced(-1, 0, ...written),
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
  { event, path, remark, lacks, hasNoDecision }: SuspectStep,
  call: ProbedCall & Step,
  code: GoCode,
): readonly string[] {
  const { ran, stacks, effects } = call;
  const handler = withGoNames(handlerOf(event.input));
  const text = (line: GoLine): string =>
    functionOf(line) === handler ? placeOf(line) : siteOf(line);
  const both = (lines: readonly GoLine[]): string => lines.slice(-2).map(text).join(' and ');
  const [part, key = ''] = path ?? [];
  const field = goName(part === 'state' ? key : (path?.at(-1) ?? ''));
  const sets = (line: GoLine): boolean => setsField(line, field);

  const effect = effects[Number(key)];
  const [made, caller] = stacks[Number(key)]?.filter(({ file }) => !isGivenFile(file)) ?? [];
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
    const fills = (line: GoLine): boolean =>
      line.code.includes(`${kindOfEffect(effect)}{`) &&
      line.code.split(/[\s{,]/).includes(`${field}:`);
    const sources = ran.filter(
      (line) => line.within === made.within && line.line < made.line && (sets(line) || fills(line)),
    );
    return [
      `${deed} at ${text(made)}${from}.`,
      ...(sources.length === 0 ? [] : [`\`${field}\` is set at ${both(sources)}.`]),
      ...(lacks ? factsOf({ event, path: ['state', lacks] }, call, code) : []),
    ];
  }
  const setters = part === 'state' ? ran.filter(sets) : [];
  const [setter] = setters;
  if (setter !== undefined) {
    // Any line of the functions that compute the value can be wrong.
    if (computersOf(field, ran, code).length > 0) return [];
    const isOne = setters.every(({ within }) => within === setter.within);
    const callers = isOne ? callsOf(setter, ran) : [];
    if (callers.length === 0) return [`set \`${field}\` at ${both(setters)}.`];
    return setters.every((line) => isPassedOn(line, field))
      ? [`passed the value for \`${field}\` to ${functionOf(setter)} at ${both(callers)}.`]
      : [`set \`${field}\` at ${both(setters)}, called at ${both(callers)}.`];
  }
  if (hasNoDecision) return [];
  const returned = ran.find(
    (line) => /^\s+return$/.test(line.code) && functionOf(line) === handler,
  );
  if (remark === undefined) return [];
  if (returned !== undefined) return [`returned at ${text(returned)}.`];
  const skipped = code.lines.filter(
    (line) => part === 'state' && sets(line) && ran.some(({ within }) => within === line.within),
  );
  return skipped.length === 0 ? [] : [`did not reach ${both(skipped)}, where \`${field}\` is set.`];
}
