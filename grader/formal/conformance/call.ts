/**
 * Calls one handler of a Raft for `compare.ts`, in a state and with an input that come from the specification.
 *
 * It converts both to the contract's types, calls the handler as the simulator does, and converts the result back to
 * TLA+ values. It also checks the effects, which the specification does not have.
 */
import type {
  Effect,
  Environment,
  Message,
  PersistentState,
  Raft,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';
import { dispatch } from '../../sim/dispatch.ts';
import type { Input } from '../../trace/event.ts';
import { emptyDisk, lastIndex } from '../../trace/log.ts';
import type { Func, Value } from '../tla/values/value.ts';
import { dataOf, dataValue, messageOf, messageValue, serversOf } from './messages.ts';
import { brokenObligation } from './obligations.ts';
import { type ServerIdentity, serverValue, statesOf } from './server.ts';
import { field, items, nameOf, numberOf, sequence } from './values.ts';

/** An action of the specification and its argument, as in `lastStep` of the models. */
export interface ActionInput {
  readonly action: string;
  readonly input: Value;
}

/** One input of one server. */
export interface ServerInput {
  /** The server's state before the input, in the common form (see `server.ts`). */
  readonly server: Func;
  readonly identity: ServerIdentity;
  readonly input: ActionInput;
}

export interface CallResult {
  /** The server after the call, in the common form. */
  readonly server: Func;
  /** Requests that replicate a leader's log. The specification lets a leader choose which ones it sends. */
  readonly replications: readonly Value[];
  /** All other messages. */
  readonly messages: readonly Value[];
  /** An error that no step of the specification can excuse, such as an exception or a late write to disk. */
  readonly fault: string | null;
}

/**
 * Gives an input to the Raft. The contract has more fields than the specification, such as `leaderId` and conflict
 * hints. So the handler is called several times, with different values in these fields, and each call has a result.
 */
export function callResults(
  raft: Raft,
  { server, identity, input }: ServerInput,
): readonly CallResult[] {
  const env = environmentOf(identity);
  return statesOf(server, identity).flatMap((before) => {
    const { currentTerm, votedFor, log, snapshot } = before;
    return inputsOf(input, before, server).map((simulatorInput) => {
      const disk = { currentTerm, votedFor, log, snapshot };
      const run = () => dispatch(raft, simulatorInput, before, disk, env);
      return resultOf(run, { action: input.action, before, server, identity });
    });
  });
}

/** All inputs of the simulator that an action stands for. */
function inputsOf(
  { action, input: value }: ActionInput,
  before: ServerState,
  server: Func,
): readonly Input[] {
  switch (action) {
    case 'ElectionTimeout':
      return [{ type: 'electionTimeout' }];
    case 'HeartbeatTimeout':
      return [{ type: 'heartbeatTimeout' }];
    case 'ClientRequest':
      return [{ type: 'clientRequest', command: nameOf(value) }];
    case 'Restart':
      return [{ type: 'restart' }];
    case 'TakeSnapshot': {
      const index = numberOf(value);
      const data = dataOf(sequence(items(field(server, 'applied')).slice(0, index)));
      return [{ type: 'takeSnapshot', index, data }];
    }
    case 'ChangeServers':
      return [{ type: 'changeServers', servers: serversOf(value) }];
    default:
      return withConflictHints(messageOf(value), before).map((message) => ({
        type: 'deliver',
        message,
      }));
  }
}

/**
 * Expands a refused AppendEntries into one response per possible conflict hint, plus one without a hint. The
 * specification allows a retry after any of them.
 */
function withConflictHints(m: Message, s: ServerState): readonly Message[] {
  if (m.type !== 'AppendEntriesResponse' || m.success) return [m];
  const hints: Message[] = [m];
  for (let conflictIndex = 1; conflictIndex <= lastIndex(s) + 1; conflictIndex += 1) {
    hints.push({ ...m, conflictIndex });
    for (let conflictTerm = 1; conflictTerm <= s.currentTerm; conflictTerm += 1) {
      hints.push({ ...m, conflictIndex, conflictTerm });
    }
  }
  return hints;
}

/** The situation in which a handler is called. */
interface CallSituation {
  readonly action: string;
  /** The server's state in the contract's form. `server` is the same state as a TLA+ value. */
  readonly before: ServerState;
  readonly server: Func;
  readonly identity: ServerIdentity;
}

/** Starts a server with an empty disk. `server` is its initial state in the specification. */
export function firstBoot(raft: Raft, server: Func, identity: ServerIdentity): CallResult {
  const [before] = statesOf(server, identity);
  if (before === undefined) throw new Error('a server has no state');
  const run = () => raft.restart(null, environmentOf(identity));
  return resultOf(run, {
    action: 'Restart',
    before: { ...before, ...emptyDisk },
    server,
    identity,
  });
}

function environmentOf({ id, firstServers }: ServerIdentity): Environment {
  return { id, servers: firstServers, random: () => 0.5 };
}

/** Runs a handler. An exception becomes the `fault` of the result. */
function resultOf(run: () => Step, situation: CallSituation): CallResult {
  try {
    return carryOut(run(), situation);
  } catch (error) {
    const fault = `throws: ${error instanceof Error ? error.message : String(error)}`;
    return { server: situation.server, replications: [], messages: [], fault };
  }
}

/**
 * Goes through the effects of a step in order, and tracks the disk, the state machine and the sent messages. The first
 * error becomes the `fault` of the result.
 */
function carryOut(
  { state, effects }: Step,
  { action, before, server, identity }: CallSituation,
): CallResult {
  const boots = action === 'Restart';
  let applied: readonly Value[] = boots ? [] : items(field(server, 'applied'));
  let disk: PersistentState = before;
  let fault: string | null = null;
  const sent: Message[] = [];
  for (const effect of effects) {
    if (effect.type === 'persist') disk = effect.state;
    if (effect.type === 'send') sent.push(effect.message);
    if (effect.type === 'restore') applied = items(dataValue(effect.snapshot.data));
    if (effect.type === 'apply') {
      if (effect.index !== applied.length + 1) {
        fault ??= `applies index ${effect.index} after index ${applied.length}`;
      }
      applied = [...applied, ...items(appliedEntries([effect]))];
    }
    if (effect.type === 'send') fault ??= sentTooEarly(effect.message, { disk, state });
  }
  if (state.lastApplied !== applied.length) {
    fault ??= `sets lastApplied to ${state.lastApplied} after applying index ${applied.length}`;
  }
  if (durableText(disk) !== durableText(state)) fault ??= 'does not persist its state';
  fault ??= brokenObligation({
    action,
    before: boots ? null : before,
    state,
    effects,
    identity,
  });
  return {
    server: serverValue(state, sequence(applied), identity),
    replications: sent.filter(replicates).map((m) => messageValue(m)),
    messages: sent.filter((message) => !replicates(message)).map((m) => messageValue(m)),
    fault,
  };
}

/** The entries that the `apply` effects carry, as a TLA+ sequence. */
function appliedEntries(effects: readonly Effect[]): Value {
  const applied = effects.flatMap((effect) => (effect.type === 'apply' ? [effect.entry] : []));
  return dataValue(JSON.parse(JSON.stringify(applied)));
}

/**
 * Returns an error if a message depends on something that is not on disk yet. A leader's request needs only the term
 * and the entries up to its own last one. Any other message needs the whole persistent state.
 */
function sentTooEarly(
  m: Message,
  { disk, state }: { readonly disk: PersistentState; readonly state: ServerState },
): string | null {
  const late = `sends ${m.type} before it persists its state`;
  if (!replicates(m)) return durableText(disk) === durableText(state) ? null : late;
  const end = m.type === 'AppendEntriesRequest' ? m.prevLogIndex + m.entries.length : 0;
  return disk.currentTerm === state.currentTerm && end <= lastIndex(disk) ? null : late;
}

function durableText({ currentTerm, votedFor, log, snapshot }: PersistentState): string {
  return JSON.stringify([currentTerm, votedFor, log, snapshot]);
}

function replicates({ type }: Message): boolean {
  return type === 'AppendEntriesRequest' || type === 'InstallSnapshotRequest';
}

/** True if a call changed nothing and sent nothing. */
export function isIdle(result: CallResult, server: Func): boolean {
  const silent = result.messages.length + result.replications.length === 0;
  return silent && result.server === server;
}
