/**
 * Writes the sentences of a report that name the lines of a Raft behind its failure. `suspect.ts` has chosen the step.
 *
 * Runs have no probes in TypeScript. To describe a failure, we load the submission again with probes, in the same
 * sandbox, and repeat the steps of the suspect's server (`step-lines.ts`). A Raft in Go always has probes
 * (`go/go-lines.ts`).
 */

import type { Raft } from '../../skeleton/contract/index.ts';
import { withGoNames } from '../run/in-language.ts';
import { ReplayedServer } from '../run/replay.ts';
import { writeDoneBy } from '../run/report/writes.ts';
import type { Subject } from '../run/subject.ts';
import type { Recording } from '../run/verdict.ts';
import { isLoaded } from '../sandbox/load/load.ts';
import type { StepEvent } from '../trace/event.ts';
import { handlerOf } from '../trace/handler.ts';
import type { Recorded } from '../trace/lines.ts';
import { changedFields } from './changed-fields.ts';
import { goFindings, isGo } from './go/go-lines.ts';
import { type HandlerEvent, isHandlerEvent, type RepeatableCall } from './repeat-step.ts';
import { describeEffect } from './rule-parts.ts';
import {
  type CodeFindings,
  namedLines,
  type StepFindings,
  secondLines,
  sentencesAbout,
} from './sentences.ts';
import type { StepPath } from './step-code.ts';
import { diagnoseTypeScript } from './step-lines.ts';
import { isExplainable } from './suspect.ts';
import type { StepToExplain, SuspectStep } from './suspect-step.ts';

/** Returns a few sentences about a failed run, see `sentences.ts`; none if nothing is known. */
export function codeLines(
  subject: Subject,
  recorded: Recorded,
  suspect: SuspectStep | null,
  alive = (): void => {},
): CodeFindings {
  if (!recorded.ended || !isExplainable(recorded.ended, recorded.events)) return { code: [] };
  const find = (step: SuspectStep | null): StepFindings => {
    if (!isGo(subject)) return typeScriptFindings(subject, recorded, step, alive);
    const withEvent = step && { ...toStepToExplain(step), event: step.event };
    return goFindings(subject, recorded, withEvent, alive);
  };
  const spell = (text: string): string => (isGo(subject) ? withGoNames(text) : text);
  const inOwnLanguage = (step: SuspectStep): StepToExplain => {
    const { handler, remark, ...rest } = toStepToExplain(step);
    return { ...rest, handler: spell(handler), remark: remark && spell(remark) };
  };
  const found = find(suspect);
  if (suspect === null) return sentencesAbout(null, found);
  // A second step supplies the further sentence, and also the traps if the faulty step has none.
  const { event, second } = suspect;
  const ofSecond = second ? find(second) : {};
  const traps = (found.traps?.length ? found.traps : ofSecond.traps) ?? [];
  const further = second
    ? secondLines(inOwnLanguage(second), ofSecond, event.n)
    : (found.further ?? []);
  const furtherLines = namedLines(ofSecond).slice(0, 1);
  return sentencesAbout(inOwnLanguage(suspect), { ...found, traps, further, furtherLines });
}

function typeScriptFindings(
  subject: Subject,
  recorded: Recorded,
  suspect: SuspectStep | null,
  alive: () => void,
): StepFindings {
  const last = suspect?.event ?? recorded.events.findLast(isHandlerEvent);
  // A submission that was handed in as WebAssembly has no source lines.
  if (!isLoaded(subject) || last === undefined) return {};
  const calls = raftCalls(recorded, ({ server, n }) => server === last.server && n <= last.n);
  return diagnoseTypeScript(
    subject,
    { exported: 'raft', calls, suspect: suspect && toStepToExplain(suspect) },
    alive,
  );
}

/** Returns the calls of handlers in a recorded run, in a form in which they can be repeated in order. */
export function raftCalls(
  { run, events }: Recording,
  isWanted: (event: HandlerEvent) => boolean = () => true,
): readonly RepeatableCall<{ readonly raft: Raft }>[] {
  const servers = new Map(run.servers.map((id, place) => [id, new ReplayedServer(run, id, place)]));
  return events
    .filter(isHandlerEvent)
    .filter(isWanted)
    .flatMap((event) => {
      const server = servers.get(event.server);
      if (server === undefined) return [];
      const isStep = event.kind === 'step';
      const again = (subject: Subject) =>
        isStep ? server.step(event, subject) : server.call(event, subject);
      const step = isStep ? event : null;
      const isCut = isStep && event.crashed;
      return [{ n: event.n, node: event.server, step, isCut, again }];
    });
}

/** Replaces the event of a suspect by the facts about it that the sentences need. */
function toStepToExplain({ event, path, ...others }: SuspectStep): StepToExplain {
  const leadsToEffect = event.kind === 'step' && path?.[0] === 'effects';
  const wrongEffect = leadsToEffect && event.effects[Number(path[1])];
  const effect = wrongEffect ? describeEffect(wrongEffect) : undefined;
  const resultPath = wrongEffect ? pathInResult(event, path) : path;
  return {
    n: event.n,
    handler: handlerOf(event.input),
    changed: event.kind === 'step' ? changedFields(event.before, event.state) : [],
    path: resultPath,
    effect,
    hasFailed: event.kind === 'fault',
    ...others,
  };
}

/**
 * Converts the path of an effect in the trace into its path in the handler's own result. They differ in lab 2H: when a
 * write is done, the trace has its `persist` before the handler's effects. Returns `null` for that `persist`.
 */
function pathInResult({ input, effects }: StepEvent, path: StepPath): StepPath | null {
  if (writeDoneBy(input) === null || effects[0]?.type !== 'persist') return path;
  const at = Number(path[1]) - 1;
  return at < 0 ? null : ['effects', `${at}`, ...path.slice(2)];
}
