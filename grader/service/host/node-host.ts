/**
 * The base class of the hosts of a service and of a client.
 *
 * A host keeps the state of one node, calls the student's handlers, and checks their results. It passes the effects to
 * an outlet, which has the node's network and timer. So the simulator and a real server use the same hosts, with
 * different outlets.
 */
import type { Packet } from '../../../skeleton/contract/service.ts';
import { BadStep, HandlerThrew } from '../../sim/fault.ts';
import { WrongShape } from '../../sim/field.ts';
import type { ClientInput, ServiceInput } from '../event.ts';
import type { BootedService } from '../subject.ts';
import {
  checkNodeEffect,
  checkNodeState,
  type NodeEffect,
  type NodeKind,
  problemOf,
} from './checked-step.ts';

/** Carries out a node's effects. None of these functions may give the node another input before it returns. */
export interface NodeOutlet<I, E> {
  send(packet: Packet): void;
  /** Sets the node's only timer. When it fires, the outlet must give the host the input `timeout`. */
  setTimer(ms: number): void;
  /** Called before each handler call. */
  calling?(input: I): void;
  /** Called after each step, before its effects are carried out. */
  stepped?(input: I, effects: readonly E[]): void;
}

interface NodeStep<S, E> {
  readonly state: S;
  readonly effects: readonly E[];
}

/** The name of a handler in verdicts: `service.apply`. */
export function handlerName(kind: NodeKind, { type }: ServiceInput | ClientInput): string {
  return `${kind}.${type}`;
}

export abstract class NodeHost<S, I extends ServiceInput | ClientInput, E extends NodeEffect> {
  readonly kind: NodeKind;
  readonly id: string;
  /** The state after the last step. It exists from `start` on. */
  state = undefined as S;
  /** The loop turns and function calls of all handlers so far. */
  turns = 0;
  protected readonly booted: BootedService;

  constructor(kind: NodeKind, id: string, booted: BootedService) {
    this.kind = kind;
    this.id = id;
    this.booted = booted;
  }

  /** Calls the student's handler for this type of input. */
  protected abstract dispatch(input: I): NodeStep<S, E>;

  /**
   * Calls the handler, keeps its state and returns its effects.
   *
   * @throws `HandlerThrew` or `BadStep`
   */
  protected call(input: I): readonly E[] {
    this.turns += this.booted.beginCall();
    let step: NodeStep<S, E>;
    try {
      step = this.dispatch(input);
      this.booted.endCall();
    } catch (thrown) {
      throw new HandlerThrew(this.id, handlerName(this.kind, input), thrown);
    }
    if (typeof step !== 'object' || step === null || !Array.isArray(step.effects)) {
      const problem = 'must return { state, effects: [...] }';
      throw new BadStep(this.id, handlerName(this.kind, input), problem);
    }
    const { state } = step;
    // Copy the list, so that the submission cannot change it later. `slice` would be slow for a frozen array.
    const effects: readonly E[] = [...step.effects];
    // The index of the effect that is being checked; -1 while the state is checked.
    let at = -1;
    try {
      checkNodeState(this.kind, state, this.state);
      this.state = state;
      for (at = 0; at < effects.length; at++) checkNodeEffect(effects[at] as E, this);
    } catch (error) {
      if (!(error instanceof WrongShape)) throw error;
      const handler = handlerName(this.kind, input);
      throw new BadStep(this.id, handler, problemOf(error, at), error.pathInStep(at));
    }
    return effects;
  }
}
