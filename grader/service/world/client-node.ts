/** The simulated machine of a client. */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { ClientEffect, Operation } from '../../../skeleton/contract/service.ts';
import { freezeJson } from '../../sim/json.ts';
import type { ClientInput } from '../event.ts';
import { type CallEnding, ClientHost } from '../host/client-host.ts';
import type { CallRecord, ClientView } from '../scenario.ts';
import { type NodeParts, SimulatedNode } from './node.ts';

type OpenCall = { -readonly [Field in keyof CallRecord]: CallRecord[Field] };

export class ClientNode extends SimulatedNode implements ClientView {
  open: OpenCall | null = null;
  readonly #host: ClientHost;

  constructor(id: string, parts: NodeParts) {
    super('client', id, parts);
    const booted = parts.options.subject.boot(id);
    this.booted = booted;
    this.#host = new ClientHost({ booted, env: this.newEnvironment(), outlet: this });
  }

  get state(): Json {
    return this.#host.state;
  }

  start(): void {
    this.isUp = true;
    this.take({ type: 'start' });
  }

  /** Adds the call to `calls`. */
  call(operation: Operation, calls: CallRecord[]): void {
    freezeJson(operation);
    const calledAt = this.parts.eventLog.at;
    this.open = {
      client: this.id,
      operation,
      calledAt,
      outcome: 'open',
      output: null,
      returnedAt: null,
    };
    calls.push(this.open);
    this.take({ type: 'call', operation });
  }

  end(ending: CallEnding): void {
    if (ending.type === 'return' && this.open !== null) {
      this.open.output = ending.output;
      this.open.returnedAt = this.parts.eventLog.at;
    }
    this.#close(ending.type === 'return' ? 'returned' : 'gave up');
  }

  override crash(): void {
    this.#close('crashed');
    super.crash();
  }

  stepped(input: ClientInput, effects: readonly ClientEffect[]): void {
    const { eventLog } = this.parts;
    const { state, turns } = this.#host;
    const n = this.numberStep(turns);
    const sentAt = this.sentAtOf(input);
    eventLog.add({
      kind: 'client',
      n,
      at: eventLog.at,
      node: this.id,
      input,
      sentAt,
      state,
      effects,
    });
  }

  protected take(input: ClientInput): void {
    this.#host.take(input);
  }

  protected get raft(): null {
    return null;
  }

  #close(outcome: CallRecord['outcome']): void {
    if (this.open !== null) this.open.outcome = outcome;
    this.open = null;
  }
}
