/**
 * Compares a Raft with the specification, step by step.
 *
 * The comparison gets every state of a model with all its successors. In each state, every server gets every input:
 * each in-flight message addressed to it, both timeouts, commands, snapshots, configuration changes and a restart. The
 * handler must do the same as one of the specification's steps for that input. If there is no such step, it must do
 * nothing. The specification leaves some choices open, so the comparison also counts the allowed steps that the Raft
 * never takes.
 */
import type { Raft } from '../../../skeleton/contract/index.ts';
import { show } from '../tla/values/print.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import { Func, type Value } from '../tla/values/value.ts';
import {
  type ActionInput,
  type CallResult,
  callResults,
  firstBoot,
  isIdle,
  type ServerInput,
} from './call.ts';
import { NIL, serversOf } from './messages.ts';
import { FIELDS, normalized, type ServerIdentity } from './server.ts';
import { at, field, items, nameOf, numberOf, record, sequence, set } from './values.ts';

/** A step of the code that the specification does not allow. */
export interface StepDifference {
  readonly action: string;
  /** The action, its input, the server's previous state, and each field that differs. */
  readonly text: string;
}

export interface ConformanceResult {
  states: number;
  /** The number of specification steps, excluding message losses. */
  transitions: number;
  /** All inputs in all states. */
  inputs: number;
  /** The inputs for which the specification has no step. */
  refused: number;
  handlerCalls: number;
  /** The number of steps of the specification for each action. */
  readonly actions: Map<string, number>;
  /** Steps of the specification that this Raft never takes, by action and differing fields. */
  readonly choices: Map<string, number>;
  difference: StepDifference | null;
}

/** The result of a step of the specification. */
interface ComparedTransition {
  readonly server: Func;
  /** The new messages, without the requests that replicate a leader's log. */
  readonly messages: readonly Value[];
  /** All requests with which a leader may replicate its log. The code may send any of them. */
  readonly maySend: readonly Value[];
}

/** A state of the model: the values of its variables. The variable `lastStep` names the input that led to it. */
type StateRow = readonly Value[];

export class Conformance {
  readonly result: ConformanceResult = {
    states: 0,
    transitions: 0,
    inputs: 0,
    refused: 0,
    handlerCalls: 0,
    actions: new Map(),
    choices: new Map(),
    difference: null,
  };
  readonly #raft: Raft;
  /** The position of each variable in a `StateRow`. */
  readonly #columns: ReadonlyMap<string, number>;
  /** The results of the handlers, by the server's state and then by the `lastStep` of the input. */
  readonly #cachedCalls = new Map<Func, Map<Value, readonly CallResult[]>>();
  /** The cache of `#server`. */
  readonly #normalized = new Map<Func, Func>();
  /** The cache of `#lastStepFor`. */
  readonly #keys = new Map<string, Map<Value, Value>>();
  #servers: ReadonlyMap<string, ServerIdentity> | null = null;

  /** @param variables - The variables of the model, in the order of its states. */
  constructor(raft: Raft, variables: readonly string[]) {
    this.#raft = raft;
    this.#columns = new Map(variables.map((name, index) => [name, index]));
  }

  /** Compares all steps from one state, unless an earlier state had a difference. */
  visit(state: StateRow, successors: readonly StateRow[]): void {
    if (this.result.difference !== null) return;
    this.#servers ??= this.#compareFirstBoots(state);
    this.result.states += 1;
    const steps = this.#groupByInput(successors);
    let compared = 0;
    for (const identity of this.#servers.values()) {
      const server = this.#server(state, identity);
      for (const input of this.#inputs(state, identity)) {
        const key = this.#lastStepFor(input, identity);
        const rows = steps.get(key) ?? [];
        compared += rows.length;
        this.#compare(rows, { state, server, identity, input, key });
      }
    }
    const lost = successors.filter((row) => this.#actionOf(row) === 'Lose').length;
    if (compared + lost !== successors.length) {
      const text = 'The specification has a step that no input of a handler causes.';
      this.result.difference ??= { action: 'Next', text };
    }
  }

  /** Compares each server's first boot with the model's initial state, and returns the servers. */
  #compareFirstBoots(first: StateRow): ReadonlyMap<string, ServerIdentity> {
    const servers = this.#serversOf(first);
    for (const identity of servers.values()) {
      const server = this.#server(first, identity);
      const call = firstBoot(this.#raft, server, identity);
      const input = { action: 'Restart', input: NIL };
      if (call.fault === null && isIdle(call, server)) continue;
      // A boot is no step of the model. The report shows it as a restart that must change nothing.
      const step = { server, messages: [], maySend: [] };
      this.#reportDifference(call, step, { state: first, server, identity, input, key: NIL });
    }
    return servers;
  }

  /** Gives one input to the code. Each call must match one of the `successors`, or do nothing if there are none. */
  #compare(successors: readonly StateRow[], at: ComparedSituation): void {
    const { state, server, identity, input } = at;
    const { result } = this;
    const calls = this.#callAll(at);
    result.inputs += 1;
    result.transitions += successors.length;
    count(result.actions, input.action, successors.length);
    if (successors.length === 0) {
      result.refused += 1;
      const busy = calls.find((each) => each.fault !== null || !isIdle(each, server));
      if (busy !== undefined) this.#reportDifference(busy, null, at);
      return;
    }
    const old = new Set(items(this.#variable(state, 'messages')));
    const steps = successors.map((row) => this.#transition(row, { old, identity }));
    const taken = new Set<ComparedTransition>();
    for (const call of calls) {
      const matching = steps.filter((step) => agrees(call, step, { action: input.action, old }));
      for (const step of matching) taken.add(step);
      if (call.fault !== null || matching.length === 0) {
        this.#reportDifference(call, nearest(call, steps), at);
        return;
      }
    }
    // Count the allowed steps that the code did not take.
    for (const step of steps) {
      if (taken.has(step) || [...taken].some((other) => sameStep(step, other))) continue;
      const [call] = calls;
      const what = call === undefined ? [] : differingFields(call, step);
      count(result.choices, `${input.action}: ${what.join(', ')}`, 1);
    }
  }

  /** Calls the handler. The results are cached, because many states of the model share the state of one server. */
  #callAll({ server, identity, input, key }: ComparedSituation): readonly CallResult[] {
    let known = this.#cachedCalls.get(server);
    if (known === undefined) {
      known = new Map();
      this.#cachedCalls.set(server, known);
    }
    let calls = known.get(key);
    if (calls === undefined) {
      calls = callResults(this.#raft, { server, identity, input });
      this.result.handlerCalls += calls.length;
      known.set(key, calls);
    }
    return calls;
  }

  /** All inputs that a server may get in a state, even if it must refuse them. */
  #inputs(state: StateRow, { id, all }: ServerIdentity): readonly ActionInput[] {
    const self = modelValueOf(id);
    const last =
      numberOf(field(at(this.#variable(state, 'snapshot'), self), 'lastIncludedIndex')) +
      items(at(this.#variable(state, 'log'), self)).length;
    // The indexes at which to ask for a snapshot, including one beyond the end of the log.
    const indexes = Array.from({ length: last + 1 }, (_, index) => index + 1);
    return [
      { action: 'ElectionTimeout', input: NIL },
      { action: 'HeartbeatTimeout', input: NIL },
      { action: 'Restart', input: NIL },
      { action: 'ClientRequest', input: modelValueOf('v1') },
      ...indexes.map((index) => ({ action: 'TakeSnapshot', input: index })),
      ...subsets(all).map((input) => ({ action: 'ChangeServers', input })),
      ...items(this.#variable(state, 'messages'))
        .filter((message) => field(message, 'to') === self)
        .map((input) => ({ action: `Handle${nameOf(field(input, 'type'))}`, input })),
    ];
  }

  /** The value that the variable `lastStep` has after a server has handled this input. */
  #lastStepFor({ action, input }: ActionInput, { id }: ServerIdentity): Value {
    const name = `${action} ${id}`;
    const keys = this.#keys.get(name) ?? new Map<Value, Value>();
    this.#keys.set(name, keys);
    const known = keys.get(input);
    if (known !== undefined) return known;
    const key = record({ action: internText(action), server: modelValueOf(id), input });
    keys.set(input, key);
    return key;
  }

  /** The successors by the input that led to them. */
  #groupByInput(successors: readonly StateRow[]): ReadonlyMap<Value, readonly StateRow[]> {
    const groups = new Map<Value, StateRow[]>();
    for (const row of successors) {
      const key = this.#variable(row, 'lastStep');
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [row]);
      else group.push(row);
    }
    return groups;
  }

  /** Reads the result of a step from the state after it. `old` has the messages that were in flight before. */
  #transition(
    row: StateRow,
    { old, identity }: { readonly old: ReadonlySet<Value>; readonly identity: ServerIdentity },
  ): ComparedTransition {
    const fresh = items(this.#variable(row, 'messages')).filter((message) => !old.has(message));
    return {
      server: this.#server(row, identity),
      messages: fresh.filter((message) => !replicates(message)),
      maySend: items(this.#variable(row, 'maySend')),
    };
  }

  /** Extracts the variables of one server from a state, in the common form of `server.ts`. */
  #server(row: StateRow, identity: ServerIdentity): Func {
    const self = modelValueOf(identity.id);
    const values = FIELDS.map((name) => at(this.#variable(row, name), self));
    const raw = sequence([self, ...values]);
    let server = this.#normalized.get(raw);
    if (server === undefined) {
      const fields = FIELDS.map((name, index) => [name, values[index] ?? NIL] as const);
      server = normalized(Object.fromEntries(fields), identity);
      this.#normalized.set(raw, server);
    }
    return server;
  }

  #actionOf(row: StateRow): string {
    return nameOf(field(this.#variable(row, 'lastStep'), 'action'));
  }

  #variable(row: StateRow, name: string): Value {
    const value = row[this.#columns.get(name) ?? -1];
    if (value === undefined) throw new Error(`the model has no variable ${name}`);
    return value;
  }

  /** The servers of a model. In its first state, each server has the configuration that it boots with. */
  #serversOf(first: StateRow): ReadonlyMap<string, ServerIdentity> {
    const snapshots = this.#variable(first, 'snapshot');
    if (!(snapshots instanceof Func)) throw new Error('snapshot is not a function');
    const all = serversOf(snapshots.domain);
    return new Map(
      all.map((id) => {
        const firstServers = serversOf(field(at(snapshots, modelValueOf(id)), 'servers'));
        return [id, { id, all, firstServers }];
      }),
    );
  }

  #reportDifference(
    call: CallResult,
    step: ComparedTransition | null,
    { server, identity, input }: ComparedSituation,
  ): void {
    const { action } = input;
    const name = `${action}(${identity.id}${input.input === NIL ? '' : `, ${show(input.input)}`})`;
    const verdict =
      step === null
        ? 'the specification allows no step here, but the code acts'
        : 'the specification allows no such step';
    this.result.difference = {
      action,
      text: [
        `${name}: ${verdict}.`,
        '  before:',
        ...FIELDS.map((each) => `    ${each}: ${show(field(server, each))}`),
        ...(call.fault === null ? [] : [`  the code ${call.fault}`]),
        ...fieldLines(call, step ?? { server, messages: [], maySend: [] }),
      ].join('\n'),
    };
  }
}

/** One input of one server in one state. */
interface ComparedSituation extends ServerInput {
  readonly state: StateRow;
  /** The `lastStep` of the steps for this input. */
  readonly key: Value;
}

/** All subsets of the servers. Bit i of a counter decides whether server i is in a subset. */
function subsets(servers: readonly string[]): readonly Value[] {
  return Array.from({ length: 2 ** servers.length }, (_, bits) =>
    set(servers.filter((_, at) => (bits >> at) % 2 === 1).map(modelValueOf)),
  );
}

function replicates(message: Value): boolean {
  const type = nameOf(field(message, 'type'));
  return type === 'AppendEntriesRequest' || type === 'InstallSnapshotRequest';
}

/**
 * True if a call did the same as a step of the specification. The code may leave out a response, because the network
 * could lose it anyway.
 *
 * @param options - `old` has the messages that were already in flight. Sending one of them again changes nothing.
 */
function agrees(
  call: CallResult,
  step: ComparedTransition,
  { action, old }: { readonly action: string; readonly old: ReadonlySet<Value> },
): boolean {
  if (call.server !== step.server) return false;
  const fresh = call.messages.filter((message) => !old.has(message));
  const silent = fresh.length === 0 && ANSWERED.has(action);
  return (
    (silent || set(fresh) === set(step.messages)) &&
    call.replications.every((message) => step.maySend.includes(message))
  );
}

/** The actions that respond to a request. */
const ANSWERED = new Set([
  'HandleRequestVoteRequest',
  'HandleAppendEntriesRequest',
  'HandleInstallSnapshotRequest',
]);

function sameStep(one: ComparedTransition, other: ComparedTransition): boolean {
  return one.server === other.server && set(one.messages) === set(other.messages);
}

/** The step with the fewest differences. */
function nearest(
  call: CallResult,
  steps: readonly ComparedTransition[],
): ComparedTransition | null {
  const [first = null] = [...steps].sort(
    (a, b) => differingFields(call, a).length - differingFields(call, b).length,
  );
  return first;
}

function differingFields(call: CallResult, step: ComparedTransition): readonly string[] {
  const fields = FIELDS.filter((name) => field(call.server, name) !== field(step.server, name));
  const sameMessages = set(call.messages) === set(step.messages);
  return sameMessages ? fields : [...fields, 'messages'];
}

/** Each field that differs, with its value in the specification and in the code. */
function fieldLines(call: CallResult, step: ComparedTransition): readonly string[] {
  const forbidden = call.replications.filter((message) => !step.maySend.includes(message));
  const lines = differingFields(call, step).map((name) => {
    const [spec, code] =
      name === 'messages'
        ? [set(step.messages), set(call.messages)]
        : [field(step.server, name), field(call.server, name)];
    return `  ${name}: expected ${show(spec)}, got ${show(code)}`;
  });
  return [...lines, ...forbidden.map((m) => `  the code sends a forbidden message: ${show(m)}`)];
}

function count(counts: Map<string, number>, name: string, more: number): void {
  if (more > 0) counts.set(name, (counts.get(name) ?? 0) + more);
}
