/** The common part of the hosts of a service and of a client: one checked call of a handler. */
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

/** The machine of a node, simulated or real. None of its functions may give the node an input before it returns. */
export interface NodeOutlet<I, E> {
  send(packet: Packet): void;
  /** Replaces the earlier setting. When it fires, give the host a `timeout`. */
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
    // The host keeps a copy. `slice` is slow for a frozen array.
    const effects: readonly E[] = [...step.effects];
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
