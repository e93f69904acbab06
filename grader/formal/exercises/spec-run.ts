/**
 * Plays a script on the specification, and keeps the states. A script is a list of moves, such as "s1 times out" or "s2
 * handles the newest message from s1" (see `moves.ts`). A move that is impossible is skipped.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Recording } from '../../run/verdict.ts';
import { traceOf } from '../conformance/counterexample.ts';
import { NIL, serversValue } from '../conformance/messages.ts';
import { specStates } from '../conformance/spec-state.ts';
import { field, items, nameOf, record } from '../conformance/values.ts';
import { compare } from '../tla/values/order.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import { type MoveScript, type ScriptedMove, SERVERS } from './moves.ts';
import type { Replacements, SpecStage, StageState } from './stage.ts';

/** The default limit on the entries in a request. It is more than any log of a script has. */
const ALL = 1000;

export class SpecRun implements MoveScript {
  readonly initial: readonly ServerId[];
  /** The moves that were possible. */
  readonly moves: ScriptedMove[] = [];
  /** The initial state, and the state after each move. */
  readonly states: StageState[];
  readonly #stage: SpecStage;
  readonly #replaced: Replacements;
  /** The messages in the network, newest first. A set of the specification has no order. */
  #network: readonly Value[] = [];
  #commands = 0;

  /**
   * @param initial - The first configuration.
   * @param replaced - Functions that take the place of operators of `Raft.tla` in this run, such as a student's rule.
   */
  constructor(stage: SpecStage, initial: readonly ServerId[], replaced: Replacements = {}) {
    this.initial = initial;
    this.states = [stage.start(serversValue(initial))];
    this.#stage = stage;
    this.#replaced = replaced;
  }

  get network(): readonly Value[] {
    return this.#network;
  }

  /** The servers that have a part in the run. */
  get cast(): readonly ServerId[] {
    const named = this.moves.flatMap(({ server, peer = server, changed = [] }) => [
      server,
      peer,
      ...changed,
    ]);
    return SERVERS.filter((id) => this.initial.includes(id) || named.includes(id));
  }

  /** The value of a variable in the last state. */
  variable(name: string): Value {
    return this.states.at(-1)?.[this.#stage.variables.indexOf(name)] ?? NIL;
  }

  play(moves: readonly ScriptedMove[]): this {
    for (const move of moves) this.#take(move);
    return this;
  }

  /** The run as a trace of its {@link cast}. */
  recording(name: string): Recording {
    const states = specStates(
      this.states.map((values) => ({ values })),
      this.#stage.variables,
    );
    return traceOf(name, states, this.cast);
  }

  /** Takes one move if it is possible, and updates the order of the messages in the network. */
  #take(move: ScriptedMove): void {
    const { action, server, isCopy = false, hasNoop = false, batch = ALL } = move;
    const input = this.#inputOf(move);
    if (input === undefined) return;
    const head = { action: internText(action), server: modelValueOf(server) };
    const value = record({ ...head, input, isCopy, hasNoop, batch });
    const state = this.#stage.step(this.states.at(-1) ?? [], value, this.#replaced);
    if (state === null) return;
    this.moves.push(move);
    this.states.push(state);
    if (action === 'ClientRequest') this.#commands += 1;
    const messages = items(this.variable('messages'));
    const sent = messages.filter((message) => !this.#network.includes(message)).sort(compare);
    this.#network = [...sent, ...this.#network.filter((message) => messages.includes(message))];
  }

  /**
   * The argument of a move, as `Scripted.tla` expects it; `undefined` if the move needs a message that is not there.
   */
  #inputOf({
    action,
    server,
    peer = server,
    age = 0,
    changed = [],
  }: ScriptedMove): Value | undefined {
    if (action === 'ChangeServers') return serversValue(changed);
    if (action === 'ClientRequest') return modelValueOf(`v${this.#commands + 1}`);
    if (action === 'TakeSnapshot') return age;
    if (action !== 'Handle' && action !== 'Lose') return modelValueOf(peer);
    return this.#network.filter(
      (message) =>
        nameOf(field(message, 'from')) === peer && nameOf(field(message, 'to')) === server,
    )[age];
  }
}

/**
 * Shortens a script, as far as `shows` stays true for it. It tries to remove blocks of moves: first half of the script,
 * then ever smaller blocks, and from a size of 4 on, a block at every position.
 */
export function shrunk(script: MoveScript, shows: (script: MoveScript) => boolean): MoveScript {
  const { initial } = script;
  let { moves } = script;
  let size = Math.ceil(moves.length / 2);
  while (size > 0) {
    const isLarge = size > 4;
    const stride = isLarge ? size : 1;
    for (let from = moves.length - size; from >= 0; from -= stride) {
      const fewer = moves.toSpliced(from, size);
      if (fewer.length < moves.length && shows({ initial, moves: fewer })) moves = fewer;
    }
    size = isLarge ? Math.floor(size / 2) : size - 1;
  }
  return { initial, moves };
}
