/**
 * Tells a counterexample of `spec/RaftDisk.tla` in words, by comparing each state with the one before it.
 *
 * In that module a write takes time. Besides its memory, a server has `writing`, the state in its write in flight, and
 * `stored`, the state on its disk. Messages that wait for a write are in `covered` or `held`.
 */
import { describeAdditions } from '../../formal/conformance/additions.ts';
import { entriesOf, messageOf, snapshotOf } from '../../formal/conformance/messages.ts';
import { type SpecState, variable, variableOf } from '../../formal/conformance/spec-state.ts';
import { field, items, nameOf, UnexpectedValue } from '../../formal/conformance/values.ts';
import { show } from '../../formal/tla/values/print.ts';
import type { Value } from '../../formal/tla/values/value.ts';
import { entriesText, messageText, snapshotText } from '../../run/report/words.ts';

/** True if the variables belong to a model of the slow disk. */
export function isOfDisk(variables: readonly string[]): boolean {
  return ['lastStep', 'stored', 'writing', 'held'].every((name) => variables.includes(name));
}

/**
 * Returns the numbered steps; `undefined` if the states are no run of Raft.
 *
 * @param placed - Adds the file and the line of an action to its name.
 */
export function diskStory(
  states: readonly SpecState[],
  placed = (action: string) => action,
): readonly string[] | undefined {
  try {
    const steps = states.slice(1).flatMap((after, at) => {
      const [head, ...rest] = stepLines(states[at] ?? after, after, placed);
      return [`${`#${at + 1}`.padStart(4)} ${head}`, ...rest.map((line) => `       ${line}`)];
    });
    return [`${placed('Post')} sends the messages of a handler, or holds them back.`, ...steps];
  } catch (error) {
    if (error instanceof UnexpectedValue) return undefined;
    throw error;
  }
}

/** Describes one step: a line with its action and its server, and then a line for each change. */
function stepLines(before: SpecState, after: SpecState, placed: (action: string) => string) {
  const last = variable(after, 'lastStep');
  const [action, id] = [nameOf(field(last, 'action')), nameOf(field(last, 'server'))];
  const isAboutMessage = /^(Handle|Lose)/.test(action);
  const input = isAboutMessage ? messageOf(field(last, 'input')) : null;
  const onDisk = (name: string) => (state: SpecState) =>
    stateText((key) => field(variableOf(state, name, id), key));
  const inMemory = (state: SpecState) => {
    const of = (key: string) => variableOf(state, key, id);
    return `${nameOf(of('role'))}, ${stateText(of)}, commit ${show(of('commitIndex'))}`;
  };
  // A line with the new text, if the step has changed it.
  const news = (verb: string, text: (state: SpecState) => string) =>
    text(before) === text(after) ? [] : [`${verb} ${text(after)}`];
  // A line for each message that the step has added to these variables.
  const added = (verb: string, ...names: readonly string[]) => {
    const all = (state: SpecState) => names.flatMap((name) => items(variable(state, name)));
    return all(after)
      .filter((one) => !all(before).includes(one))
      .map(messageOf)
      .map((one) => `${verb} ${one.type} to ${one.to} (${messageText(one)})`);
  };
  const head = `${placed(action === 'Restart' ? 'Crash' : action)}: ${id}`;
  const parts = [
    ...news('is now', inMemory),
    ...(action === 'Restart' ? [] : news('writes', onDisk('writing'))),
    ...news('has stored', onDisk('stored')),
    ...added('holds back', 'covered', 'held'),
    ...added('sends', 'messages'),
    ...describeAdditions(before, after, input === null ? undefined : field(last, 'input')),
  ];
  if (input !== null) return [`${head}, from ${input.from} (${messageText(input)})`, ...parts];
  if (action === 'ChangeServers') return [`${head}, to ${show(field(last, 'input'))}`, ...parts];
  return [`${head} ${parts[0] ?? ''}`.trimEnd(), ...parts.slice(1)];
}

/** Describes the persistent state of a server. `of` returns the value of a field. */
function stateText(of: (key: string) => Value): string {
  const snapshot = snapshotOf(of('snapshot'));
  return [
    `term ${show(of('currentTerm'))}, vote ${show(of('votedFor'))}`,
    ...(snapshot === null ? [] : [snapshotText(snapshot)]),
    entriesText((snapshot?.lastIncludedIndex ?? 0) + 1, entriesOf(of('log'))),
  ].join(', ');
}
