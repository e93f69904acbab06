/**
 * Tries all schedules of a small cluster, breadth first, as a model checker does. A "world" sets the limits, such as
 * three servers, two terms and one command.
 *
 * A state of the cluster has three parts:
 *
 * - The state, the disk and the timers of each server.
 * - All messages that were ever sent. They stay in the network, and can arrive at any time, any number of times. That
 *   covers all loss, delay, duplication and reordering.
 * - The facts that the rules remember of the run, such as "s1 was elected in term 2" (`remembered.ts`).
 *
 * A state "covers" another if they are equal, except that it has more messages. Every step of the other is possible in
 * it too, so the search skips covered states.
 *
 * To save memory, each server state, message, fact and input is stored once, and is then known by its number. `place`
 * is the position of a server in the list of servers.
 */

import type { Custom, ServerId } from '../../../skeleton/contract/index.ts';
import { judge } from '../../checkers/judge.ts';
import { handlerOf } from '../../sim/fault.ts';
import { withAdministrator } from '../../trace/administrator.ts';
import type { RunInfo } from '../../trace/event.ts';
import { verdictOfError } from '../verdict-of-error.ts';
import { isSubset, Numbered, pairOf, withMembers } from './numbered.ts';
import { CRASHES, isPast } from './past.ts';
import { type Path, stepsOf, transitionsOf } from './path.ts';
import { type Judged, playSchedule } from './player.ts';
import type { FailedSchedule } from './shrink.ts';
import { StateSpace, type Transition, type TriedAction, type TriedInput } from './state-space.ts';

/** The limits of the schedules. */
export interface SmallWorld {
  readonly servers: number;
  readonly terms: number;
  readonly commands: number;
  readonly restarts: number;
  /** The requests of an administrator, which are in the network from the start. By default, there is no administrator. */
  readonly requests?: readonly Custom[];
}

export interface ExhaustiveOptions extends Judged {
  /** The failures that the search ignores, by their names in `past.ts`. */
  readonly past?: readonly string[];
  /** Finds a shortest failure. This visits about ten times as many states. */
  readonly isShortest?: boolean;
}

/** A state of the cluster. Servers, messages and facts are identified by their numbers in the {@link StateSpace}. */
interface ClusterPoint {
  readonly servers: readonly number[];
  /** All messages that were ever sent. */
  messages: readonly number[];
  /** The number that identifies this state's set of facts. */
  readonly facts: number;
  /** The numbers of commands and restarts so far, which the world limits. */
  readonly commands: number;
  readonly restarts: number;
  /** The steps that lead to this state. */
  path: Path | null;
  /** True if an otherwise equal state has a superset of these messages, so this one need not be visited. */
  isCovered: boolean;
}

/**
 * The inputs that are neither messages nor commands. In the numbering of inputs, the commands of clients follow them,
 * and then all messages.
 */
const INPUTS: readonly TriedInput[] = [
  { type: 'restart' },
  { type: 'electionTimeout' },
  { type: 'heartbeatTimeout' },
];
/** The numbers of those inputs, and that of the first command. */
const [RESTART, ELECTION, HEARTBEAT, COMMANDS] = [0, 1, 2, 3] as const;

export class ExhaustiveSearch {
  readonly world: SmallWorld;
  /** The number of states of the cluster that were visited. */
  states = 0;
  /** Handlers that the student has not written yet. */
  readonly unwritten = new Set<string>();
  /** False if a failure could not be reproduced. Some handler then depends on more than its arguments. */
  isRepeatable = true;
  readonly #options: ExhaustiveOptions;
  readonly #run: RunInfo;
  readonly #space: StateSpace;
  /** The steps that are already computed, by the pair (server state, input); `null` for an impossible step. */
  readonly #transitions = new Map<number, Transition | null>();
  readonly #factSets = new Numbered<readonly number[]>();
  /** The pairs (step, facts before the step) that have already been judged. */
  readonly #judged = new Set<number>();
  /** The states that no other state covers, keyed by everything except their messages. */
  readonly #found = new Map<string, readonly ClusterPoint[]>();
  /** The current level of the search, in reverse order, and the next level. */
  #level: ClusterPoint[] = [];
  #next: ClusterPoint[] = [];
  #failed: FailedSchedule | null = null;

  constructor(world: SmallWorld, options: ExhaustiveOptions) {
    const servers = Array.from({ length: world.servers }, (_, place): ServerId => `s${place + 1}`);
    this.world = world;
    this.#options = options;

    const run = { scenario: 'search', seed: 1, attempt: 1, servers, puppets: [], initial: servers };
    this.#run = world.requests === undefined ? run : withAdministrator(run);
    this.#space = new StateSpace(this.#run, options);
    const requests = (world.requests ?? []).filter((request) => this.#space.canArrive(request));
    this.#next.push({
      servers: servers.map((id) => this.#space.blank(id)),
      messages: requests.map((request) => this.#space.messages.numberOf(request)),
      facts: this.#factSets.numberOf([]),
      commands: 0,
      restarts: 0,
      path: null,
      isCovered: false,
    });
    for (const place of servers.keys()) this.#boot(place);
  }

  /** True when all states were visited. */
  get isDone(): boolean {
    return this.#level.length + this.#next.length === 0;
  }

  /** Visits one more state. Returns the failure that was found, if any. */
  advance(): FailedSchedule | null {
    if (this.#level.length === 0) {
      this.#level = this.#next.reverse();
      this.#next = [];
    }
    const at = this.#level.pop();
    if (at !== undefined && !at.isCovered && this.#failed === null) this.#visit(at);
    return this.#failed;
  }

  /** Starts a server in the initial state, which is the only one in `#next` at that time. */
  #boot(place: number): void {
    const at = this.#next.pop();
    if (at === undefined) return; // An earlier server could not start.
    const transition = this.#transition(at, place, RESTART);
    if (transition !== null) this.#follow(at, place, transition);
  }

  /** Tries every input in a state. */
  #visit(at: ClusterPoint): void {
    this.states++;
    for (let place = 0; place < at.servers.length; place++) {
      this.#take(at, place, RESTART);
      this.#take(at, place, ELECTION);
      this.#take(at, place, HEARTBEAT);
      if (at.commands < this.world.commands) this.#take(at, place, COMMANDS + at.commands);
    }
    for (const message of at.messages) {
      this.#take(at, this.#receiverOf(message), this.#arrivalOf(message));
    }
  }

  /** Gives a server an input. Also tries crashes in the middle of the step. */
  #take(at: ClusterPoint, place: number, input: number): void {
    const transition = this.#transition(at, place, input);
    if (transition === null) return;
    this.#follow(at, place, transition);
    for (const crash of transition.crashes) this.#follow(at, place, crash);
  }

  #receiverOf(message: number): number {
    return this.#run.servers.indexOf(this.#space.messages.valueOf(message).to);
  }

  /** The input that delivers a message. */
  #arrivalOf(message: number): number {
    return COMMANDS + this.world.commands + message;
  }

  #inputOf(input: number): TriedInput {
    const message = input - this.#arrivalOf(0);
    if (message >= 0) return { type: 'deliver', message: this.#space.messages.valueOf(message) };
    return INPUTS[input] ?? { type: 'clientRequest', command: `c${input - COMMANDS + 1}` };
  }

  /** Returns the step that a server takes for an input, or `null` if it takes none. Each is computed only once. */
  #transition(at: ClusterPoint, place: number, input: number): Transition | null {
    const from = at.servers[place] as number;
    const key = pairOf(from, input);
    const known = this.#transitions.get(key);
    if (known !== undefined) return known;
    const isPossible = this.#isPossible(from, input);
    const transition = isPossible ? this.#call(at, from, this.#inputOf(input)) : null;
    this.#transitions.set(key, transition);
    return transition;
  }

  /** A server that is down can only restart. A timer must be set to fire, and elections end with the last term. */
  #isPossible(from: number, input: number): boolean {
    const { state, timers } = this.#space.points.valueOf(from);
    if (input === RESTART) return true;
    if (state === null) return false;
    if (input === HEARTBEAT) return timers.includes('heartbeat');
    if (input === ELECTION)
      return timers.includes('election') && state.currentTerm < this.world.terms;
    return true;
  }

  /** Calls the handler. If it fails, this notes the failure and returns `null`. */
  #call(at: ClusterPoint, from: number, input: TriedInput): Transition | null {
    try {
      return this.#space.step(from, input);
    } catch (error) {
      const ended = verdictOfError(error, (thrown) => this.#options.subject.explain(thrown));
      const { server } = this.#space.points.valueOf(from);
      if (ended.verdict === 'not written yet') this.unwritten.add(handlerOf(input));
      else if (!isPast(ended, this.#options.past)) this.#fail(at.path, { server, input });
      return null;
    }
  }

  /** Judges the step `last` from the state `at`, and queues the state that it leads to, if that is new. */
  #follow(at: ClusterPoint, place: number, last: Transition): void {
    if (at.restarts + last.restarts > this.world.restarts) return;
    const path = { last, before: at.path };
    this.#judge(at, path);
    if (this.#isTooLate(last)) return;
    const messages = withMembers(at.messages, last.messages);
    const facts = this.#factsAfter(at, last);
    const changesNothing =
      last.to === at.servers[place] && messages === at.messages && facts === at.facts;
    if (changesNothing) return;
    const next: ClusterPoint = {
      servers: at.servers.with(place, last.to),
      messages,
      facts,
      commands: at.commands + (last.action.input.type === 'clientRequest' ? 1 : 0),
      restarts: at.restarts + last.restarts,
      path,
      isCovered: false,
    };
    // Saturation makes paths longer. It also must wait until all servers have booted, which is before the first visit.
    if (!this.#options.isShortest && this.states > 0) this.#saturate(next, place, at.messages);
    if (this.#isNew(next)) this.#next.push(next);
  }

  /**
   * True if a step goes beyond the world's last term. `#isPossible` prevents that for timeouts, but a leadership
   * transfer starts an election without one.
   */
  #isTooLate({ events }: Transition): boolean {
    const { requests, terms } = this.world;
    return (
      requests !== undefined &&
      events.some((one) => one.kind === 'step' && one.state.currentTerm > terms)
    );
  }

  #factsAfter({ facts }: ClusterPoint, last: Transition): number {
    const before = this.#factSets.valueOf(facts);
    const after = withMembers(before, last.facts);
    return after === before ? facts : this.#factSets.numberOf(after);
  }

  /**
   * Checks the last step of a path against the rules, by judging the events of the whole path.
   *
   * That is slow, so it is done once for each step and set of facts. Nothing else can change the verdict, because a
   * step includes the past of its server. The facts matter only to a step that adds some.
   */
  #judge({ facts }: ClusterPoint, path: Path): void {
    const addsFacts = path.last.facts.length > 0;
    const key = pairOf(path.last.number, addsFacts ? facts : 0);
    if (this.#judged.has(key)) return;
    this.#judged.add(key);
    const events = transitionsOf(path).flatMap((transition) => transition.events);
    const isWrong = judge(this.#run, events, this.#options.properties) !== null;
    // A message to an unknown server counts as a crash of the handler, unless the search ignores those.
    const isAddressed = path.last.sent.every(({ to }) => this.#run.servers.includes(to));
    const isExcused = [CRASHES, handlerOf(path.last.action.input)].some((name) =>
      this.#options.past?.includes(name),
    );
    const hasCrashed = !isAddressed && !isExcused;
    if (isWrong || hasCrashed) this.#fail(path);
  }

  /**
   * Changes a new state by taking all steps that only add messages, such as a heartbeat. The result covers the states
   * on the way, so the search need not visit them.
   *
   * @param place - The server that took the last step.
   * @param before - The messages before that step.
   */
  #saturate(at: ClusterPoint, place: number, before: readonly number[]): void {
    // Only these messages can have a new effect: those for the server that has changed, and the new ones.
    const waiting = at.messages.filter(
      (message) => this.#receiverOf(message) === place || !before.includes(message),
    );
    const take = (server: number, input: number): void => {
      const last = this.#transition(at, server, input);
      if (last === null || last.to !== at.servers[server]) return;
      const path = { last, before: at.path };
      this.#judge(at, path);
      const more = last.messages.filter((message) => !at.messages.includes(message));
      if (more.length === 0 || this.#factsAfter(at, last) !== at.facts) return;
      at.messages = withMembers(at.messages, more);
      at.path = path;
      waiting.push(...more);
    };
    take(place, HEARTBEAT);
    // `take` appends the new messages to `waiting`, so this loop delivers them too.
    for (const message of waiting) take(this.#receiverOf(message), this.#arrivalOf(message));
  }

  /**
   * Adds a state to `#found`, and marks the states that it covers. Returns false instead if another state covers it.
   */
  #isNew(point: ClusterPoint): boolean {
    const { servers, facts, commands, restarts, messages } = point;
    const key = `${servers.join()},${facts},${commands},${restarts}`;
    const others = this.#found.get(key) ?? [];
    if (others.some((other) => isSubset(messages, other.messages))) return false;
    // A search for the shortest failure must still visit the states that this one covers, since their paths may be
    // shorter.
    if (!this.#options.isShortest) {
      for (const other of others) other.isCovered = isSubset(other.messages, messages);
    }
    this.#found.set(key, [...others.filter(({ isCovered }) => !isCovered), point]);
    return true;
  }

  /** Plays the schedule that was found, to get its events and its verdict. */
  #fail(path: Path | null, last?: TriedAction): void {
    if (this.#failed !== null) return;
    const schedule = { ...this.#run, steps: stepsOf(path, this.world, last) };
    const { steps, events, ended } = playSchedule(schedule, this.#options);
    if (ended === null) this.isRepeatable = false;
    else this.#failed = { schedule: { ...schedule, steps }, events, ended };
  }
}
