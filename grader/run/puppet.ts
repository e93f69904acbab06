/**
 * A server that the scenario controls.
 *
 * Only the submission knows the meaning of its `Custom` messages. So a puppet answers them with the submission's code,
 * as a fresh follower. Otherwise puppets would never elect a Raft with a pre-vote phase. The administrator answers nothing.
 */

import type {
  Custom,
  Effect,
  Environment,
  Message,
  ServerId,
} from '../../skeleton/contract/index.ts';
import type { Cluster } from '../sim/cluster.ts';
import { freezeJson } from '../sim/json.ts';
import { type Booted, Machine } from '../sim/machine.ts';
import { checkMessage } from '../sim/shape.ts';
import { ADMINISTRATOR, hasAdministrator, isExtended } from '../trace/administrator.ts';
import { emptyDisk } from '../trace/log.ts';
import type { ScriptedServer, Unsent } from './scenario.ts';
import { runAs } from './unsafe-first.ts';

export class PuppetServer implements ScriptedServer {
  readonly id: ServerId;
  readonly heard: Message[] = [];
  readonly #cluster: Cluster;
  readonly #boot: () => Booted;
  readonly #env: Environment;
  #answer: (message: Message) => void = () => {};
  /** The highest term that the puppet has sent, or has received in a message other than `Custom`. */
  #term = 0;

  constructor(cluster: Cluster, env: Environment, boot: () => Booted) {
    this.id = env.id;
    this.#cluster = cluster;
    this.#env = env;
    this.#boot = boot;
  }

  send(message: Unsent): void {
    const whole = { ...message, from: this.id } as Message;
    checkMessage(whole, null);
    freezeJson(whole);
    this.#term = Math.max(this.#term, whole.term);
    this.#cluster.puppetSays(whole);
  }

  listen(answer: (message: Message) => void): void {
    this.#answer = answer;
  }

  hear(message: Message): void {
    this.heard.push(message);
    if (message.type === 'Custom') this.#answerCustom(message);
    else this.#term = Math.max(this.#term, message.term);
    runAs('scenario', () => this.#answer(message));
  }

  #answerCustom(message: Custom): void {
    if (
      this.id === ADMINISTRATOR &&
      isExtended(this.#cluster.run) &&
      hasAdministrator(this.#cluster.run)
    )
      return;
    const machine = new Machine(this.id, 0);
    machine.booted = this.#boot();
    if (machine.booted.raft.handleCustom === undefined) return;
    if (this.#term > 0) {
      machine.disk = { ...emptyDisk, currentTerm: this.#term };
    }
    machine.call({ type: 'restart' }, this.#env);
    for (const effect of machine.call({ type: 'deliver', message }, this.#env).effects) {
      if (isCustomSend(effect)) this.send(effect.message);
    }
  }
}

function isCustomSend(effect: Effect): effect is Effect & { type: 'send'; message: Custom } {
  return effect.type === 'send' && effect.message.type === 'Custom';
}
