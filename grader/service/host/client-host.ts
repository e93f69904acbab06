/**
 * The host of one client: it calls the student's client handlers, and passes their effects to an outlet. The outlet is
 * a simulated machine, or the HTTP interface of a real server.
 */
import type { Environment, Json } from '../../../skeleton/contract/index.ts';
import type { ClientEffect, ClientStep } from '../../../skeleton/contract/service.ts';
import type { ClientInput } from '../event.ts';
import type { BootedService } from '../subject.ts';
import { NodeHost, type NodeOutlet } from './node-host.ts';

/** The effect that ends an operation. */
export type CallEnding = Extract<ClientEffect, { readonly type: 'return' | 'giveUp' }>;

export interface ClientOutlet extends NodeOutlet<ClientInput, ClientEffect> {
  /** Reports that the client has returned or given up. A buggy client may do so although no operation is open. */
  end(ending: CallEnding): void;
}

interface ClientHostParts {
  readonly booted: BootedService;
  readonly env: Environment;
  readonly outlet: ClientOutlet;
}

/** The first input for `take` must be `start`, which creates the state. */
export class ClientHost extends NodeHost<Json, ClientInput, ClientEffect> {
  readonly #env: Environment;
  readonly #outlet: ClientOutlet;

  constructor({ booted, env, outlet }: ClientHostParts) {
    super('client', env.id, booted);
    this.#env = env;
    this.#outlet = outlet;
  }

  /** Handles an input, and carries out its effects. The data in the input must be frozen. */
  take(input: ClientInput): void {
    const outlet = this.#outlet;
    outlet.calling?.(input);
    const effects = this.call(input);
    outlet.stepped?.(input, effects);
    for (const effect of effects) {
      if (effect.type === 'send') outlet.send(effect.packet);
      else if (effect.type === 'setTimer') outlet.setTimer(effect.ms);
      else if (effect.type !== 'note') outlet.end(effect);
    }
  }

  protected dispatch(input: ClientInput): ClientStep<Json> {
    const { client } = this.booted;
    switch (input.type) {
      case 'start':
        return client.start(this.#env);
      case 'call':
        return client.call(this.state, input.operation, this.#env);
      case 'receive':
        return client.receive(this.state, input.packet, this.#env);
      case 'timeout':
        return client.timeout(this.state, this.#env);
    }
  }
}
