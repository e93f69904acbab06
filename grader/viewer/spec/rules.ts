/** The definitions of `Raft.tla` that a step used: its action, and the ones that were changed. */
import { actionOf } from '../../formal/conformance/recorded-values.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { changedIn, definitionsIn, neededBy } from './definitions.ts';

export interface TextsOfRaft {
  readonly original: string;
  /** The text that was checked. */
  readonly checked: string;
  /** The text that the user sees. Line numbers refer to this text. */
  readonly read: string;
}

export interface StepRule {
  readonly title: string;
  readonly line: number;
  readonly text: string;
}

/** Returns no rules for events that are not actions, such as a crash. */
export function rulesOf(
  event: TraceEvent,
  { original, checked, read }: TextsOfRaft,
  newAction?: string,
): readonly StepRule[] {
  if (event.kind !== 'step' && event.kind !== 'lost') return [];
  const definitions = definitionsIn(checked);
  const named = event.kind === 'lost' ? 'Lose' : (newAction ?? actionOf(event));
  const action = named ?? 'Handle'; // It leads to the handler for a new type of message.
  if (!definitions.has(action)) return [];
  const needed = neededBy(action, definitions);
  const changed = changedIn(definitions, definitionsIn(original));
  const shown = [
    ...changed
      .filter((name) => name !== action && needed.has(name))
      .map((name) => ({ title: 'The changed rule, which this step uses', name })),
    { title: 'The action', name: action },
  ];
  const lines = definitionsIn(read);
  return shown.map(({ title, name }) => ({
    title,
    line: lines.get(name)?.line ?? 0,
    text: definitions.get(name)?.text ?? '',
  }));
}
