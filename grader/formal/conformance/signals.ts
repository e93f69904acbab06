/**
 * Tracks the "signals" of a run of lab 2F or 2G: the messages PreVoteRequest, PreVoteResponse and TimeoutNow.
 *
 * `RaftSteady.tla` has rules such as "an election needs pre-votes from a majority". But the contract has no field in
 * which a server keeps its pre-votes. So the specification is told which signals have arrived at the server, and which
 * ones the step sends, and judges the step by those.
 */
import type { Bodies } from '../../../skeleton/contract/extensions.ts';
import type { Message } from '../../../skeleton/contract/index.ts';
import { perServer } from '../../checkers/servers.ts';
import type { StepEvent } from '../../trace/event.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import { actionOf } from './recorded-values.ts';
import { field, numberOf, record, set } from './values.ts';

/**
 * The custom messages that labs 2F and 2G reserve. A signal has the names of its body's fields. The administrator's two
 * requests have `null`, because they are inputs like a client's command, and not signals.
 */
const BODIES = new Map<string, readonly string[] | null>(
  Object.entries({
    PreVoteRequest: ['lastLogIndex', 'lastLogTerm'],
    PreVoteResponse: ['granted'],
    TimeoutNow: [],
    TransferLeadership: null,
    Reconfigure: null,
  } satisfies Record<keyof Bodies, unknown>),
);

/** The specification's action for a step of lab 2F or 2G; `null` for a custom message that is not in `BODIES`. */
export function extendedActionOf(event: StepEvent): string | null {
  const message = event.input.type === 'deliver' ? event.input.message : null;
  return message?.type === 'Custom' && BODIES.has(message.name) ? 'HandleCustom' : actionOf(event);
}

/** True if a step sends a `PreVoteRequest`. */
export function asksForPreVotes(event: StepEvent): boolean {
  return sentIn(event).some((m) => m.type === 'Custom' && m.name === 'PreVoteRequest');
}

export class Signals {
  /** The signals that each server has received. */
  readonly #arrivedAt = perServer(() => new Set<Value>());
  /**
   * Maps each sent signal to the signals that count as arrived when it is delivered. These are the signal itself and,
   * for the answer to a PreVoteRequest, a copy with the term of that request.
   */
  readonly #sent = new Map<Value, Set<Value>>();
  /** The signals that the last step has sent for the first time. The network could have duplicated the others. */
  #fresh: Value[] = [];

  /** Takes note of the next step. */
  see(event: StepEvent): void {
    const input = event.input.type === 'deliver' ? event.input.message : null;
    // First the signal that the step receives, if any.
    for (const value of input === null ? [] : signalValues(input)) {
      for (const form of this.#sent.get(value) ?? [value]) this.#arrivedAt(event.server).add(form);
    }
    // Then the signals that it sends.
    const request = input?.type === 'Custom' && input.name === 'PreVoteRequest' ? input : null;
    this.#fresh = [];
    for (const message of sentIn(event)) {
      for (const value of signalValues(message)) {
        const known = this.#sent.get(value);
        if (known === undefined) this.#fresh.push(value);
        // A server may grant a pre-vote without adopting the request's term. The grant still counts in that term.
        const answer = request === null ? [] : signalValues({ ...message, term: request.term });
        this.#sent.set(value, new Set([...(known ?? [value]), ...answer]));
      }
    }
  }

  /**
   * Builds `query.signals` for the step that was seen last: its action, the signals that have arrived at its server,
   * and the new ones that it sends. Signals from before the previous term are left out.
   */
  of(event: StepEvent): Value {
    const termBefore = (event.before ?? event.state).currentTerm;
    const oldest = termBefore - 1;
    // The rules look at arrived signals only if the step sends a signal or raises the term.
    const needsArrived = this.#fresh.length > 0 || event.state.currentTerm > termBefore;
    const arrived = needsArrived ? [...this.#arrivedAt(event.server)] : [];
    return record({
      action: internText(extendedActionOf(event) ?? ''),
      arrived: set(arrived.filter((m) => numberOf(field(m, 'term')) >= oldest)),
      sent: set(this.#fresh),
    });
  }
}

function sentIn({ effects }: StepEvent): readonly Message[] {
  return effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
}

/** Converts a signal to a list of one TLA+ record. The list is empty for any other message, or a malformed one. */
function signalValues(m: Message): readonly Value[] {
  const names = m.type === 'Custom' ? BODIES.get(m.name) : null;
  if (m.type !== 'Custom' || !names) return [];
  const [from, to] = [modelValueOf(m.from), modelValueOf(m.to)];
  const fields: Record<string, Value> = { type: internText(m.name), from, to, term: m.term };
  for (const name of names) {
    const value: unknown = Object(m.body)[name];
    if (typeof value !== 'number' && typeof value !== 'boolean') return [];
    fields[name] = value;
  }
  return [record(fields)];
}
