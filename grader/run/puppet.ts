/**
 * A server that the scenario controls.
 *
 * In labs 2F and 2G, it handles the messages of `contract/extensions.ts` as the handout says. Only the submission knows
 * the meaning of any other `Custom` message, so its code answers these, as a fresh follower. Otherwise puppets would never
 * elect a Raft with a pre-vote of its own. The administrator answers nothing.
 */

import type { Bodies, Named } from '../../skeleton/contract/extensions.ts';
import type { Custom, Environment, Message, ServerId } from '../../skeleton/contract/index.ts';
import { hasName, isReserved } from '../checkers/extensions/bodies.ts';
import type { Cluster } from '../sim/cluster.ts';
import { BadStep, HandlerThrew } from '../sim/fault.ts';
import { freezeJson } from '../sim/json.ts';
import { Machine } from '../sim/machine.ts';
import { checkMessage } from '../sim/shape.ts';
import { ADMINISTRATOR, hasAdministrator, isExtended } from '../trace/administrator.ts';
import { isStored } from '../trace/disks.ts';
import type { Input } from '../trace/event.ts';
import { emptyDisk } from '../trace/log.ts';
import { nameOf } from '../trace/server-name.ts';
import { runAs } from './past-failures.ts';
import type { ScriptedServer, Unsent } from './scenario.ts';
import type { Subject } from './subject.ts';

/** Twice the longest election timeout, in microseconds. A server that waits for an answer asks again in this time. */
const RECENT = 2_000_000;
/** The most writes that the submission's code may wait for before it answers. */
const WRITES_MAX = 8;

export class PuppetServer implements ScriptedServer {
  readonly id: ServerId;
  readonly heard: Message[] = [];
  readonly #cluster: Cluster;
  readonly #subject: Subject;
  readonly #env: Environment;
  #answer: (message: Message) => void = () => {};
  /** The highest term that the puppet has sent, or has received in a message other than `Custom`. */
  #term = 0;
  /** The last message that needed the submission's code, and the time of its arrival. */
  #borrowed: { readonly message: Custom; readonly at: number } | null = null;
  #hasCodeFailed = false;

  constructor(cluster: Cluster, env: Environment, subject: Subject) {
    this.id = env.id;
    this.#cluster = cluster;
    this.#env = env;
    this.#subject = subject;
  }

  /** For the verdict of a stalled run: says whose code has answered, if the puppet's last input needed the submission. */
  get borrowedText(): string | null {
    if (this.#borrowed === null) return null;
    const { message, at } = this.#borrowed;
    if (message !== this.heard.at(-1) || this.#cluster.now > at + RECENT) return null;
    return `The test plays ${nameOf(this.id)}, but your own code handles ${message.name} there, just restarted and with an empty log`;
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
    const { run, now } = this.#cluster;
    if (isExtended(run) && this.id === ADMINISTRATOR && hasAdministrator(run)) return;
    if (isExtended(run) && isReserved(message)) {
      if (hasName(message, 'PreVoteRequest')) this.#answerPreVote(message);
      return;
    }
    const answers = this.#answersOfSubmission(message);
    // One Raft can serve all labs, as in Go. Its lease after a restart must not deny a pre-vote in the others either.
    const isDue = hasName(message, 'PreVoteRequest') && message.term >= this.#term;
    if (isDue && answers.every(isDenial)) {
      this.#answerPreVote(message);
      return;
    }
    this.#borrowed = { message, at: now };
    for (const answer of answers) this.send(answer);
  }

  /**
   * Answers as a follower without a lease and without a log. A body may have further fields, such as the number of a
   * round. They come from the submission's response. If that is missing or decides otherwise, the request fills the gaps.
   */
  #answerPreVote(request: Named<'PreVoteRequest'>): void {
    const granted = request.term >= this.#term;
    const asked: Bodies['PreVoteRequest'] = request.body;
    const { lastLogIndex: _index, lastLogTerm: _term, ...repeated } = asked;
    const own = this.#responseOfSubmission(request);
    const given: Bodies['PreVoteResponse'] | undefined = own?.body;
    const body = given?.granted === granted ? given : { ...repeated, ...given, granted };
    const term = Math.max(this.#term, request.term);
    this.send({ ...own, type: 'Custom', to: request.from, term, name: 'PreVoteResponse', body });
  }

  /** Correct code can fail here, for example because the disk lacks a field that it always persists. */
  #responseOfSubmission(request: Custom): Named<'PreVoteResponse'> | undefined {
    try {
      const answers = this.#hasCodeFailed ? [] : this.#answersOfSubmission(request);
      return answers.find((answer) => hasName(answer, 'PreVoteResponse'));
    } catch (error) {
      if (!(error instanceof HandlerThrew || error instanceof BadStep)) throw error;
      this.#hasCodeFailed = true;
      return undefined;
    }
  }

  /** The `Custom` messages with which the submission answers after a restart. On a slow disk, its writes end at once. */
  #answersOfSubmission(message: Custom): readonly Custom[] {
    const machine = new Machine(this.id, 0);
    machine.boot(this.#cluster.run, this.#subject);
    if (machine.booted?.raft.handleCustom === undefined) return [];
    if (this.#term > 0) machine.disk = { ...emptyDisk, currentTerm: this.#term };
    const answersTo = (first: Input): readonly Custom[] => {
      const [inputs, answers]: [Input[], Custom[]] = [[first], []];
      for (const input of inputs) {
        for (const effect of machine.call(input, this.#env).effects) {
          if (effect.type !== 'send' || effect.message.type !== 'Custom') continue;
          if (machine.writes === null || !isStored(effect.message)) answers.push(effect.message);
          else if (inputs.length <= WRITES_MAX)
            inputs.push({ type: 'deliver', message: effect.message });
        }
      }
      return answers;
    };
    answersTo({ type: 'restart' });
    return answersTo({ type: 'deliver', message });
  }
}

function isDenial(answer: Custom): boolean {
  return hasName(answer, 'PreVoteResponse') && !answer.body.granted;
}
