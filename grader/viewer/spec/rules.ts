/**
 * Chooses the definitions of `Raft.tla` to show beside a step of a counterexample: the step's action, and the changed
 * definitions that this action uses.
 */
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

/**
 * Returns the definitions to show for an event; none if it is no action of the specification, such as a crash.
 *
 * @param newAction - The name of the step's action, if the changed specification has added that action.
 */
export function rulesOf(
  event: TraceEvent,
  { original, checked, read }: TextsOfRaft,
  newAction?: string,
): readonly StepRule[] {
  if (event.kind !== 'step' && event.kind !== 'lost') return [];
  const definitions = definitionsIn(checked);
  const ownAction = event.kind === 'lost' ? 'Lose' : (newAction ?? actionOf(event));
  // A custom message has no action of its own. `Handle` chooses the handler for any message, so it stands in.
  const action = ownAction ?? 'Handle';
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
