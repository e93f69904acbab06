/** Describes the fields and variables that a modeller has added to Raft. A trace has no place for them but its notes. */
import { messageText } from '../../run/report/words.ts';
import { show } from '../tla/values/print.ts';
import { Func, type Value } from '../tla/values/value.ts';
import { entriesOf, entriesValue, messageOf, messageValue } from './messages.ts';
import { FIELDS } from './server.ts';
import { type SpecState, sentIn, variable, variableOf } from './spec-state.ts';
import { at, field, nameOf } from './values.ts';

/** The other variables of `Raft.tla`, and those of the kit's models, of lab 2S and of the slow disk. */
const OF_KIT =
  /^(messages|committed(In)?|budget|lastStep|move|connected|elected|leaderLog|stored|writing|covered|held)$/;

/** Returns a note for each message of a step that has added fields, and for each change that the trace lacks. */
export function describeAdditions(before: SpecState, after: SpecState, received?: Value): string[] {
  const server = nameOf(field(variable(after, 'lastStep'), 'server'));
  // The further variables of a linked model belong to Core.tla.
  const names = 'coreRole' in after ? [] : Object.keys(after).filter((name) => !OF_KIT.test(name));
  const notes = [
    ...(received === undefined ? [] : messageNotes('received', received)),
    ...names.sort().flatMap((name) => changes(name, [before, after], server)),
    ...without(storedFields(after, server), storedFields(before, server)),
    ...sentIn(before, after).flatMap((message) => messageNotes('sent', message)),
  ];
  return [...new Set(notes)];
}

function messageNotes(verb: string, value: Value): string[] {
  const message = messageOf(value);
  const isNew = message.type === 'Custom';
  if (isNew && messageText(message).includes(JSON.stringify(message.body))) return [];
  const added = without(leaves('', value), isNew ? [] : leaves('', messageValue(message)));
  return added.length === 0 ? [] : [`${verb} with ${added.join(', ')}`];
}

function changes(name: string, states: readonly SpecState[], server: string): string[] {
  const change = (path: string, old: Value, value: Value): string[] =>
    old === value ? [] : [`${path}: ${unquoted(old)} → ${unquoted(value)}`];
  const [old = 0, value = 0] = states.map((state) => variable(state, name));
  if (!(old instanceof Func && value instanceof Func && old.domain === value.domain))
    return change(name, old, value);
  return value.domain.elements
    .filter((key) => show(key) !== server || !FIELDS.some((usual) => usual === name))
    .flatMap((key) => change(`${name}[${unquoted(key)}]`, at(old, key), at(value, key)));
}

/** The added fields of a server's entries and of its snapshot. */
function storedFields(state: SpecState, server: string): string[] {
  const [log, path] = [variableOf(state, 'log', server), `log[${server}]`];
  const snapshot = leaves(`snapshot[${server}]`, variableOf(state, 'snapshot', server));
  return [
    ...without(leaves(path, log), leaves(path, entriesValue(entriesOf(log)))),
    ...snapshot.filter((leaf) => !/\.(lastIncluded(Index|Term)|servers|data)\b/.test(leaf)),
  ];
}

/** The innermost parts of a value, such as `entries[1].term = 2`. */
function leaves(path: string, value: Value): string[] {
  if (!(value instanceof Func && value.values.length > 0)) return [`${path} = ${unquoted(value)}`];
  const part = (key: string) => (value.domain.form === 'record' ? (path && '.') + key : `[${key}]`);
  return value.domain.elements.flatMap((key) => leaves(path + part(unquoted(key)), at(value, key)));
}

/** A note is itself shown in quotes. */
const unquoted = (value: Value): string => show(value).replaceAll('"', '');

const without = (all: string[], known: string[]): string[] =>
  all.filter((one) => !known.includes(one));
