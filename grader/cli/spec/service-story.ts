/**
 * Tells a counterexample of `spec/Service.tla` in words, by comparing each state with the one before it. Each step
 * becomes one line, which says what has changed in the log, the servers and the clients, and which packets were sent.
 */
import { type SpecState, variable } from '../../formal/conformance/spec-state.ts';
import { show } from '../../formal/tla/values/print.ts';
import { FiniteSet, Func, ModelValue, Text, type Value } from '../../formal/tla/values/value.ts';

/** Two consecutive states. */
interface ModelTransition {
  readonly before: SpecState;
  readonly after: SpecState;
}

/** True if the variables belong to a model of the service. */
export function isOfService(variables: readonly string[]): boolean {
  return ['replicated', 'leaderLog', 'calls', 'packets'].every((name) => variables.includes(name));
}

/**
 * Returns one numbered line for each step.
 *
 * @param actions - For each state, the action that led to it.
 */
export function serviceStory(
  states: readonly SpecState[],
  actions: readonly string[] = [],
): readonly string[] {
  const steps = states.slice(1).map((after, at) => {
    const step = { before: states[at] ?? after, after };
    const parts = [...logEvents(step), ...serverEvents(step), ...clientEvents(step)];
    const packets = added(step, 'packets').map(packetText);
    const sent = packets.length === 0 ? [] : [`sent: ${packets.join(', ')}`];
    const head = `#${at + 1}`.padStart(4);
    const action = actions[at + 1] === undefined ? '' : `${actions[at + 1]}: `;
    return `${head} ${action}${[...parts, ...sent].join('; ')}`;
  });
  return ['c1.2 is call 2 of client c1. Each write appends this name to the only key.', ...steps];
}

/** Describes what a step does to the ideal log: an election, a new entry, a commit, a restart or a new follower. */
function logEvents(step: ModelTransition): readonly string[] {
  const { before, after } = step;
  const termOf = (id: string) => word(part(variable(after, 'currentTerm'), id));
  const logOf = (state: SpecState, id: string) =>
    members(part(variable(state, 'leaderLog'), termOf(id)));
  const leaders = members(variable(after, 'leaders')).map(word);
  // `leaderLog` has a log for each term with a leader, so a new log means an election.
  const terms = (state: SpecState) => members(variable(state, 'leaderLog')).length;
  if (terms(after) > terms(before)) {
    return leaders
      .filter((id) => part(variable(before, 'leaderLog'), termOf(id)) === undefined)
      .map((id) => {
        const entries = logOf(after, id).map(entryText).join(', ');
        return `${id} is elected in term ${termOf(id)}, with the log [${entries}]`;
      });
  }
  const accepted = leaders
    .filter((id) => logOf(after, id).length > logOf(before, id).length)
    .map((id) => {
      const log = logOf(after, id);
      return `${id} (term ${termOf(id)}) accepts ${entryText(log.at(-1))} at index ${log.length}`;
    });
  const learned = changed(step, 'commitIndex').map(([id, index]) => {
    if (index === 0) return `${id} restarts`;
    return leaders.includes(id)
      ? `${id} commits up to index ${index}`
      : `${id} follows in term ${termOf(id)}, and learns that index ${index} is committed`;
  });
  // A follower has stepped down, or has learned a new term. Only the first one is named.
  const led = members(variable(before, 'leaders')).map(word);
  const followers = [
    ...led.filter((id) => !leaders.includes(id)),
    ...changed(step, 'currentTerm').map(([id]) => id),
  ];
  const followed = followers.slice(0, 1).map((id) => `${id} follows in term ${termOf(id)}`);
  return [...accepted, ...(learned.length > 0 ? learned : followed)];
}

/** Describes what a step does to the services: applied entries, other changes of state, reads and snapshots. */
function serverEvents(step: ModelTransition): readonly string[] {
  const stateOf = (id: string) => stateText(part(variable(step.after, 'replicated'), id));
  // A restart resets `lastApplied` to 0, and applies nothing.
  const moved = changed(step, 'lastApplied').filter(([, index]) => index !== 0);
  // The states that have changed although no entry was applied.
  const outside = changed(step, 'lastApplied').length > 0 ? [] : changed(step, 'replicated');
  return [
    ...moved.map(([id, index]) => `${id} has applied index ${word(index)}: ${stateOf(id)}`),
    ...outside.map(([id]) => `${id} now has ${stateOf(id)}`),
    ...changed(step, 'read')
      .filter(([, read]) => read instanceof Func)
      .map(
        ([id, read]) =>
          `${id} notes index ${word(part(read, 'index'))} for ${packetText(part(read, 'request'))}`,
      ),
    ...added(step, 'snapshots').map(
      (one) =>
        `a snapshot is taken at index ${word(part(one, 'index'))}: ${stateText(part(one, 'data'))}`,
    ),
  ];
}

function clientEvents(step: ModelTransition): readonly string[] {
  const calls = changed(step, 'calls').map(([id, all]) => {
    const call = members(all).at(-1);
    const [type, status] = [word(part(call, 'type')), word(part(call, 'status'))];
    if (status === 'open') return `${id} calls ${type}`;
    if (status === 'unknown') return `${id} gives up`;
    return `${id}'s ${type} returns ${valueText(part(call, 'output'))}`;
  });
  const sessions = changed(step, 'session').filter(([, id]) => typeof id === 'number');
  return [...calls, ...sessions.map(([client, id]) => `${client} gets session ${word(id)}`)];
}

function packetText(packet: Value | undefined): string {
  const of = (name: string) => word(part(packet, name));
  const request = `${of('client')}.${of('number')}`;
  switch (of('type')) {
    case 'register':
      return `register ${of('client')}`;
    case 'registered':
      return `session ${of('id')} for ${of('client')}`;
    case 'reply':
      return `reply ${valueText(part(packet, 'output'))} to ${request}`;
    case 'probe':
      return `probe of round ${of('round')} in term ${of('term')}`;
    case 'confirm':
      return `${of('from')} confirms round ${of('round')} in term ${of('term')}`;
    default:
      return `${of('type')} ${request}`;
  }
}

function entryText(entry: Value | undefined): string {
  const payload = part(entry, 'payload');
  return payload instanceof Func ? packetText(payload) : 'a no-op';
}

function stateText(state: Value | undefined): string {
  const sessions = members(part(state, 'sessions'))
    .map((one) => `${word(part(one, 'client'))} at ${word(part(one, 'number'))}`)
    .sort();
  return `value ${valueText(part(state, 'value'))}, sessions ${sessions.join(' and ')}`;
}

/** Writes the value of the key, which is a sequence of the names of calls: `[c1.1, c2.1]`. */
function valueText(value: Value | undefined): string {
  const items = members(value).map((item) => members(item).map(word).join('.'));
  return `[${items.join(', ')}]`;
}

/** Returns the servers or clients for which a variable has changed, with the new values. */
function changed({ before, after }: ModelTransition, name: string): readonly [string, Value][] {
  return pairs(variable(after, name)).filter(
    ([id, value]) => value !== part(variable(before, name), id),
  );
}

/** Returns the new elements of a set. */
function added({ before, after }: ModelTransition, name: string): readonly Value[] {
  const old = members(variable(before, name));
  return members(variable(after, name)).filter((one) => !old.includes(one));
}

/** The keys and values of a TLA+ function or record. Any other value has none. */
function pairs(value: Value | undefined): readonly [string, Value][] {
  if (!(value instanceof Func)) return [];
  return value.values.map((one, at) => [word(value.domain.elements[at]), one]);
}

/** `value[key]` of a TLA+ function or record. */
function part(value: Value | undefined, key: string): Value | undefined {
  return pairs(value).find(([name]) => name === key)?.[1];
}

/** The elements of a TLA+ set or sequence. */
function members(value: Value | undefined): readonly Value[] {
  if (value instanceof FiniteSet) return value.elements;
  return value instanceof Func ? value.values : [];
}

/** A TLA+ value as text, without quotes around a string. */
function word(value: Value | undefined): string {
  if (value instanceof Text) return value.text;
  if (value instanceof ModelValue) return value.name;
  return value === undefined ? '' : show(value);
}
