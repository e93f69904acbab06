/** Turns a module into services and clients. `docs/look-up/wasm-protocol.md` describes the calls. */
import type { Environment } from '../../../skeleton/contract/index.ts';
import type { Packet, ServiceEnvironment } from '../../../skeleton/contract/service.ts';
import { RunEnded } from '../../run/verdict.ts';
import type { BootedService, GlobalSizes, ServiceSubject } from '../../service/subject.ts';
import { isRecord } from '../../trace/json.ts';
import type { WasmBundle } from '../compiled-code.ts';
import { Abort, protocolViolation } from './abort.ts';
import { fromBase64 } from './memory.ts';
import { compileModule } from './module.ts';
import {
  callLines,
  explain,
  GLOBAL,
  type ModuleSubjectOptions,
  optionalHandlers,
  varies,
  type WatchedModule,
} from './module-subject.ts';
import { checkedStep, parseReply } from './reply.ts';
import { NO_SLOT, type PastCall, Slots } from './slots.ts';

const SERVICE = ['start', 'receive', 'proposed', 'apply', 'restore', 'statusChanged'];
const CLIENT = ['start', 'call', 'receive', 'timeout'];
/** The call in place of `start` that selects the older conversions, see `worker/compat.ts`. */
const START_WITH_OLDER_CONVERSIONS = 'start070';
const MAP_LOOP =
  'The cause is a loop over a map, whose order is random. Sort the keys, or make the result independent of their order.';

export interface PlayedModule extends ServiceSubject {
  apart(): ApartService;
  readonly withOlderConversions?: () => PlayedModule;
}

export type ModuleService = PlayedModule & WatchedModule<ServiceSubject>;
type AfterCall = (slots: Slots) => void;
type ApartService = ReturnType<NonNullable<ServiceSubject['apart']>>;

/** @throws SubmissionError if the code cannot be loaded. */
export function moduleService(code: WasmBundle, options: ModuleSubjectOptions = {}): ModuleService {
  const instantiate = compileModule(fromBase64(code.wasm));
  const slotsOf = (seed: number, isHeard = false): Slots =>
    new Slots({ instantiate, seed }, isHeard);
  const optional = optionalHandlers(instantiate);
  const ofService = optional.includes('timeout') ? [...SERVICE, 'timeout'] : SERVICE;
  let last: PastCall | null = null;
  let characters = 0;

  /** The starts take turns in the instances. Each has its own slot, because lab 3 never goes back to a state. */
  const bootIn = (instances: readonly Slots[], start: string, afterCall?: AfterCall) => {
    let starts = 0;
    // A new start in the slot of a closed client replaces that client in the module.
    const free: number[] = [];
    return (): BootedService => {
      const slot = free.pop() ?? starts++;
      const slots = instances[slot % instances.length] as Slots;
      let before: PastCall | null = null;
      const handlers = booted(ofService, start, (line, random) => {
        if (options.forgets && before !== null) before.before = null;
        last = { line, drawn: [], before };
        const reply = slots.ask(slot, last, random);
        before = last;
        characters += line.length + reply.length;
        afterCall?.(slots);
        return reply;
      });
      return { ...handlers, close: () => free.push(slot) };
    };
  };
  const cause = (): string => (last !== null && varies(last, slotsOf) ? MAP_LOOP : GLOBAL);
  const watched = (afterCall?: AfterCall, start = 'start'): PlayedModule => {
    const slots = slotsOf(0, !options.confined);
    // A real server needs no state, and the cost of encoding it grows with the store.
    if (options.forgets && optional.includes('brief')) {
      slots.ask(NO_SLOT, { line: '["brief"]', drawn: [], before: null });
    }
    afterCall?.(slots);
    const globalSizes = () => (optional.includes('globals') ? globalSizesIn(slots) : []);
    const offersOlderConversions =
      start !== START_WITH_OLDER_CONVERSIONS && optional.includes(START_WITH_OLDER_CONVERSIONS);
    return {
      boot: bootIn([slots], start, afterCall),
      explain,
      globalSizes,
      characters: () => characters,
      omitsZeros: true,
      forRun: () => watched(afterCall, start),
      apart: () => ({ boot: bootIn([slotsOf(1), slotsOf(2)], start), explain, cause }),
      ...(offersOlderConversions && {
        withOlderConversions: () => watched(afterCall, START_WITH_OLDER_CONVERSIONS),
      }),
    };
  };
  return { ...watched(), watched, slotsOf, lastCall: () => last };
}

function booted(
  ofService: readonly string[],
  start: string,
  ask: (line: string, random: () => number) => string,
): BootedService {
  const { beginCall, lineOf } = callLines();
  let state = {};
  const handler =
    (name: string) =>
    (...all: unknown[]) => {
      const env = all.pop() as Environment | ServiceEnvironment;
      const call = name === 'start' ? start : name;
      const line = lineOf([call, ...argumentsOf(name, all.slice(1), env)]);
      const step = checkedStep(parseReply(ask(line, env.random)));
      // The reply has only the fields that have changed.
      state = { ...state, ...step.state };
      return { state, effects: step.effects };
    };
  const [service, client] = [ofService, CLIENT].map((names) =>
    Object.fromEntries(names.map((name) => [name, handler(name)])),
  );
  // The node's host checks each field of a step, as it does for TypeScript.
  return { service, client, beginCall, endCall() {} } as unknown as BootedService;
}

function argumentsOf(
  name: string,
  inputs: readonly unknown[],
  env: Environment | ServiceEnvironment,
): readonly unknown[] {
  const { raft, limits } = env as Partial<ServiceEnvironment>;
  const status = raft ? [raft.role, raft.currentTerm, raft.leaderId, raft.commitIndex] : [];
  if (name === 'start') return [env.id, env.servers, ...status, ...(limits ? [limits] : [])];
  if (name !== 'receive') return [...status, ...inputs];
  const { from, body } = inputs[0] as Packet;
  return [...status, from, body];
}

function globalSizesIn(slots: Slots): GlobalSizes {
  const call = { line: '["globals"]', drawn: [], before: null };
  try {
    const { globals } = parseReply(slots.ask(NO_SLOT, call));
    if (!isRecord(globals)) throw protocolViolation('its reply needs an object `globals`');
    return Object.entries(globals).map(([name, size]) => {
      if (typeof size === 'number') return [name, size];
      throw protocolViolation('each field of `globals` must be a number');
    });
  } catch (error) {
    if (!(error instanceof Abort)) throw error;
    const text = `the module ${error.name} while its global variables are measured: ${error.message}`;
    throw new RunEnded('crashed', text);
  }
}
