/** The path to a state in the exhaustive search, as a schedule. */

import type { Message } from '../../../skeleton/contract/index.ts';
import { canonical } from '../../trace/json.ts';
import { withOrigins } from '../in-flight.ts';
import type { MessageOrigin, ScheduleStep } from '../schedule.ts';
import type { Transition, TriedAction } from './state-space.ts';

/** The last step that led to a state, and those before it. */
export interface Path {
  readonly last: Transition;
  readonly before: Path | null;
}

/** All transitions of a path in order, including the initial boots. */
export function transitionsOf(path: Path | null): readonly Transition[] {
  const transitions: Transition[] = [];
  for (let at = path; at !== null; at = at.before) transitions.push(at.last);
  return transitions.reverse();
}

/**
 * The steps of the schedule that takes this path.
 *
 * @param start - The number of servers, whose boots are the first transitions, and the requests of the administrator.
 * @param last - A last step that has no transition, because its handler failed.
 */
export function stepsOf(
  path: Path | null,
  start: { readonly servers: number; readonly requests?: readonly Message[] },
  last?: TriedAction,
): readonly ScheduleStep[] {
  const steps: ScheduleStep[] = [];
  const origins = new Map<string, MessageOrigin>();
  // Remembers the first step that has sent each message, so that a later step can deliver it.
  const note = (id: number, sent: readonly Message[]): void => {
    const messages = sent.map((message) => ({ message }));
    for (const { origin, message } of withOrigins(id, messages)) {
      const text = canonical(message);
      if (!origins.has(text)) origins.set(text, origin);
    }
  };
  for (const message of start.requests ?? []) {
    steps.push({ id: steps.length + 1, does: 'say', message });
    note(steps.length, [message]);
  }
  transitionsOf(path).forEach(({ action, sent }, place) => {
    // A boot is no step of a schedule. Its messages have the step id 0.
    const isBoot = place < start.servers;
    const id = isBoot ? 0 : steps.length + 1;
    if (!isBoot) steps.push(stepOf(id, action, origins));
    note(id, sent);
  });
  return last === undefined ? steps : [...steps, stepOf(steps.length + 1, last, origins)];
}

/** @param origins - The first origin of each message, by its text. */
function stepOf(
  id: number,
  { server, input, crashAfter }: TriedAction,
  origins: ReadonlyMap<string, MessageOrigin>,
): ScheduleStep {
  const head = { id, ...(crashAfter === undefined ? {} : { crashAfter }) };
  if (input.type === 'deliver') {
    const message = origins.get(canonical(input.message));
    if (message === undefined) throw new Error('a message arrived that nobody sent');
    return { ...head, does: input.type, message };
  }
  if (input.type === 'clientRequest') {
    return { ...head, does: input.type, server, command: input.command };
  }
  return { ...head, does: input.type, server };
}
