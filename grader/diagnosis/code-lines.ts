/**
 * Names the lines of a Raft behind a failure, see `step-lines.ts`.
 *
 * Only when a failure is described, the submission is loaded again with a probe at each statement and value, at the same
 * sandbox level, and repeats the steps of one server. Freshly loaded code also gets that server's last steps: another
 * result means state outside the state. A Raft in Go always has probes, see `go/`.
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
import type { StepPath } from './origin.ts';
import { type HandlerEvent, isHandlerEvent, type RepeatableCall } from './repeat-step.ts';
import { describeEffect } from './rule-parts.ts';
import {
  type CodeFindings,
  namedLines,
  type StepFindings,
  secondLines,
  sentencesAbout,
} from './sentences.ts';
import { findingsIn } from './step-lines.ts';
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
  const find = (step: SuspectStep | null): StepFindings =>
    isGo(subject)
      ? goFindings(subject, recorded, step && { ...told(step), event: step.event }, alive)
      : typeScriptFindings(subject, recorded, step, alive);
  const spell = (text: string): string => (isGo(subject) ? withGoNames(text) : text);
  const tell = (step: SuspectStep): StepToExplain => {
    const { handler, remark, ...rest } = told(step);
    return { ...rest, handler: spell(handler), remark: remark && spell(remark) };
  };
  const found = find(suspect);
  if (suspect === null) return sentencesAbout(null, found);
  const { event, second } = suspect;
  const more = second ? find(second) : {};
  const traps = (found.traps?.length ? found.traps : more.traps) ?? [];
  const further = second ? secondLines(tell(second), more, event.n) : (found.further ?? []);
  const furtherLines = namedLines(more).slice(0, 1);
  return sentencesAbout(tell(suspect), { ...found, traps, further, furtherLines });
}

function typeScriptFindings(
  subject: Subject,
  recorded: Recorded,
  suspect: SuspectStep | null,
  alive: () => void,
): StepFindings {
  const last = suspect?.event ?? recorded.events.findLast(isHandlerEvent);
  // A ready module has no lines.
  if (!isLoaded(subject) || last === undefined) return {};
  const calls = raftCalls(recorded, ({ server, n }) => server === last.server && n <= last.n);
  return findingsIn(subject, { exported: 'raft', calls, suspect: suspect && told(suspect) }, alive);
}

/** The calls of handlers in a run. */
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
      const [step, isCut] = [isStep ? event : null, isStep && event.crashed];
      return [{ n: event.n, node: event.server, step, isCut, again }];
    });
}

function told({ event, path, ...others }: SuspectStep): StepToExplain {
  const made = event.kind === 'step' && path?.[0] === 'effects' && event.effects[Number(path[1])];
  const effect = made ? describeEffect(made) : undefined;
  const own = made ? pathInResult(event, path) : path;
  return {
    n: event.n,
    handler: handlerOf(event.input),
    changed: event.kind === 'step' ? changedFields(event.before, event.state) : [],
    path: own,
    effect,
    hasFailed: event.kind === 'fault',
    ...others,
  };
}

/** The path of an effect in the handler's result. A slow disk puts the write that is done before those effects. */
function pathInResult({ input, effects }: StepEvent, path: StepPath): StepPath | null {
  if (writeDoneBy(input) === null || effects[0]?.type !== 'persist') return path;
  const at = Number(path[1]) - 1;
  return at < 0 ? null : ['effects', `${at}`, ...path.slice(2)];
}
