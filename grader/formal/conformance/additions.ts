/**
 * Describes what a user's own version of `Raft.tla` adds to a step of a counterexample.
 *
 * A user may add variables to the specification, or fields to its messages, entries and snapshots. The trace format has
 * no place for them, so they become notes on the step, such as `lease[s1]: 0 → 2` or `sent with priority = 3`.
 */
import { messageText } from '../../run/report/words.ts';
import { show } from '../tla/values/print.ts';
import { Func, type Value } from '../tla/values/value.ts';
import { entriesOf, entriesValue, messageOf, messageValue } from './messages.ts';
import { FIELDS } from './server.ts';
import { type SpecState, sentIn, variable, variableOf } from './spec-state.ts';
import { at, field, nameOf } from './values.ts';

/** The variables that get no note: the global ones of `Raft.tla`, and those that the kit's own models add. */
const KIT_VARIABLES =
  /^(messages|committed(In)?|budget|lastStep|move|connected|elected|leaderLog|stored|writing|covered|held)$/;

/** The variables of `Stories.tla`. In any other model, one with such a name is the user's. */
const STORY_VARIABLES = ['scene', 'heldBack', 'themes'];

/** Matches a leaf for one of the usual fields of a snapshot, such as `snapshot[s1].lastIncludedTerm = 2`. */
const USUAL_SNAPSHOT_FIELD = /\.(lastIncluded(Index|Term)|servers|data)\b/;

/**
 * Returns the notes for the step from `before` to `after`.
 *
 * @param received - The message that the step handles, if any.
 */
export function describeAdditions(before: SpecState, after: SpecState, received?: Value): string[] {
  const server = nameOf(field(variable(after, 'lastStep'), 'server'));
  // A model of `Link.tla` also has the variables of the proof's `Core.tla`, which no user has added.
  const hasProofVariables = 'coreRole' in after;
  const ofStory = STORY_VARIABLES.every((name) => name in after) ? STORY_VARIABLES : [];
  const names = hasProofVariables
    ? []
    : Object.keys(after).filter((name) => !KIT_VARIABLES.test(name) && !ofStory.includes(name));
  const notes = [
    ...(received === undefined ? [] : describeAddedFields('received', received)),
    ...names.sort().flatMap((name) => describeChanges(name, before, after, server)),
    ...without(addedStoredFields(after, server), addedStoredFields(before, server)),
    ...sentIn(before, after).flatMap((message) => describeAddedFields('sent', message)),
  ];
  return [...new Set(notes)];
}

/** Returns a note with the fields of a message that the trace does not show; no note if it shows all. */
function describeAddedFields(verb: string, value: Value): string[] {
  const message = messageOf(value);
  // A message of a new type becomes `Custom`. Its text in the trace may already show the whole body.
  const isNew = message.type === 'Custom';
  if (isNew && messageText(message).includes(JSON.stringify(message.body))) return [];
  // The added fields are those that get lost on the way to the contract's form and back.
  const added = without(leaves(value), isNew ? [] : leaves(messageValue(message)));
  return added.length === 0 ? [] : [`${verb} with ${added.join(', ')}`];
}

/**
 * Returns a note for each part of a variable that the step has changed.
 *
 * @param server - The server that takes the step. The trace already shows its usual fields, so they get no note.
 */
function describeChanges(
  name: string,
  before: SpecState,
  after: SpecState,
  server: string,
): string[] {
  const change = (path: string, old: Value, value: Value): string[] =>
    old === value ? [] : [`${path}: ${unquoted(old)} → ${unquoted(value)}`];
  const [old, value] = [variable(before, name), variable(after, name)];
  const hasSameKeys = old instanceof Func && value instanceof Func && old.domain === value.domain;
  if (!hasSameKeys) return change(name, old, value);
  const isUsualField = FIELDS.some((usual) => usual === name);
  return value.domain.elements
    .filter((key) => show(key) !== server || !isUsualField)
    .flatMap((key) => change(`${name}[${unquoted(key)}]`, at(old, key), at(value, key)));
}

/** The added fields of a server's entries and of its snapshot. */
function addedStoredFields(state: SpecState, server: string): string[] {
  const [log, path] = [variableOf(state, 'log', server), `log[${server}]`];
  const snapshot = leaves(variableOf(state, 'snapshot', server), `snapshot[${server}]`);
  return [
    ...without(leaves(log, path), leaves(entriesValue(entriesOf(log)), path)),
    ...snapshot.filter((leaf) => !USUAL_SNAPSHOT_FIELD.test(leaf)),
  ];
}

/**
 * Flattens a nested value into one text for each innermost part, such as `entries[1].term = 2`.
 *
 * @param path - The name of the value itself, with which each text starts.
 */
function leaves(value: Value, path = ''): string[] {
  if (!(value instanceof Func && value.values.length > 0)) return [`${path} = ${unquoted(value)}`];
  const pathTo = (key: string): string => {
    if (value.domain.form !== 'record') return `${path}[${key}]`;
    return path === '' ? key : `${path}.${key}`;
  };
  return value.domain.elements.flatMap((key) => leaves(at(value, key), pathTo(unquoted(key))));
}

/** Prints a value without quotes, because a report puts the whole note in quotes. */
const unquoted = (value: Value): string => show(value).replaceAll('"', '');

const without = (all: string[], known: string[]): string[] =>
  all.filter((text) => !known.includes(text));
