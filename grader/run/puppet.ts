/**
 * A puppet: a server that the scenario controls. The scenario reads the messages that it has received, and sends
 * messages in its name.
 *
 * A puppet answers `Custom` messages by itself. Students may invent such messages, for example for a pre-vote of their
 * own, and a scenario cannot know them. Without an answer, such a Raft would never be elected. So the puppet borrows
 * the submission's code: it starts a fresh follower, gives it the message, and sends its answers.
 *
 * In labs 2F and 2G, the handout defines some `Custom` messages (`contract/extensions.ts`). Of these, a puppet answers
 * only the request for a pre-vote. The administrator answers nothing.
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

/**
 * The time for which a borrowed answer may explain a stall, in microseconds. It is twice the longest election timeout,
 * so a server that still waits for an answer has asked again by then.
 */
const RECENT = 2_000_000;
/** The most writes that the submission's code may wait for before it answers. */
const WRITES_MAX = 8;

export class PuppetServer implements ScriptedServer {
  readonly id: ServerId;
  readonly heard: Message[] = [];
  readonly #cluster: Cluster;
  readonly #subject: Subject;
  readonly #env: Environment;
  /** The scenario's listener. */
  #answer: (message: Message) => void = () => {};
  /** The highest term that the puppet has sent, or has received in a message other than `Custom`. */
  #term = 0;
  /** The last message that needed the submission's code, and the time of its arrival. */
  #borrowed: { readonly message: Custom; readonly at: number } | null = null;
  /** True once the submission's code has failed in `#responseOfSubmission`, which then does not call it again. */
  #hasCodeFailed = false;

  constructor(cluster: Cluster, env: Environment, subject: Subject) {
    this.id = env.id;
    this.#cluster = cluster;
    this.#env = env;
    this.#subject = subject;
  }

  /**
   * A sentence for the verdict "no progress", which tells the student that their own code has answered for the puppet.
   * It is `null` unless that happened recently, and for the last message that the puppet received.
   */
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
    // A Raft with the lease of lab 2F denies pre-votes just after a restart, and it may be handed in for the other labs
    // too. A puppet always runs it freshly restarted, so the puppet grants the pre-vote itself.
    const deservesPreVote = hasName(message, 'PreVoteRequest') && message.term >= this.#term;
    if (deservesPreVote && answers.every(isDenial)) {
      this.#answerPreVote(message);
      return;
    }
    this.#borrowed = { message, at: now };
    for (const answer of answers) this.send(answer);
  }

  /**
   * Answers a request for a pre-vote as a follower without a lease and without a log: it grants it unless the term is
   * old.
   *
   * A student may add fields to these messages, such as the number of a round, and expect them in the response. So the
   * puppet uses the body of the submission's own response, if that makes the same decision. Otherwise it builds a body
   * from the fields of the request and of that response.
   */
  #answerPreVote(request: Named<'PreVoteRequest'>): void {
    const granted = request.term >= this.#term;
    const asked: Bodies['PreVoteRequest'] = request.body;
    const { lastLogIndex: _index, lastLogTerm: _term, ...repeated } = asked;
    const borrowed = this.#responseOfSubmission(request);
    const given: Bodies['PreVoteResponse'] | undefined = borrowed?.body;
    const body = given?.granted === granted ? given : { ...repeated, ...given, granted };
    const term = Math.max(this.#term, request.term);
    this.send({
      ...borrowed,
      type: 'Custom',
      to: request.from,
      term,
      name: 'PreVoteResponse',
      body,
    });
  }

  /**
   * Returns the submission's response to a request for a pre-vote, if it gives one. An error of its code is no verdict,
   * because even correct code can fail here. For example, the made-up disk may lack a field that it always persists.
   */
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

  /**
   * Starts the submission with the puppet's term and an empty log, gives it a message, and returns the `Custom`
   * messages that it sends.
   */
  #answersOfSubmission(message: Custom): readonly Custom[] {
    const machine = new Machine(this.id, 0);
    machine.boot(this.#cluster.run, this.#subject);
    if (machine.booted?.raft.handleCustom === undefined) return [];
    if (this.#term > 0) machine.disk = { ...emptyDisk, currentTerm: this.#term };
    // The restart only sets up the state, so its messages are dropped.
    this.#giveInput(machine, { type: 'restart' });
    return this.#giveInput(machine, { type: 'deliver', message });
  }

  /**
   * Gives the submission an input, and returns the `Custom` messages that it sends.
   *
   * On a slow disk (lab 2H), a server may answer only after the notice `Stored` says that its write is done. Each such
   * notice is delivered at once, as a further input.
   */
  #giveInput(machine: Machine, first: Input): readonly Custom[] {
    const answers: Custom[] = [];
    const inputs = [first]; // Grows during the loop.
    for (const input of inputs) {
      for (const effect of machine.call(input, this.#env).effects) {
        if (effect.type !== 'send' || effect.message.type !== 'Custom') continue;
        const { message } = effect;
        const isNotice: boolean = machine.writes !== null && isStored(message);
        if (!isNotice) answers.push(message);
        else if (inputs.length <= WRITES_MAX) inputs.push({ type: 'deliver', message });
      }
    }
    return answers;
  }
}

function isDenial(answer: Custom): boolean {
  return hasName(answer, 'PreVoteResponse') && !answer.body.granted;
}
