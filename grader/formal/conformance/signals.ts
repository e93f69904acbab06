/** The messages of `RaftSteady.tla` in a run of lab 2F or 2G. They stand in for state that the contract does not show. */
import type { Bodies } from '../../../skeleton/contract/extensions.ts';
import type { Message } from '../../../skeleton/contract/index.ts';
import { perServer } from '../../checkers/servers.ts';
import type { StepEvent } from '../../trace/event.ts';
import { internText, modelValueOf } from '../tla/values/table.ts';
import type { Value } from '../tla/values/value.ts';
import { actionOf } from './recorded-values.ts';
import { field, numberOf, record, set } from './values.ts';

/** The fields of each message's body; `null` for a request of the administrator, which is the argument of an action. */
const BODIES = new Map<string, readonly string[] | null>(
  Object.entries({
    PreVoteRequest: ['lastLogIndex', 'lastLogTerm'],
    PreVoteResponse: ['granted'],
    TimeoutNow: [],
    TransferLeadership: null,
    Reconfigure: null,
  } satisfies Record<keyof Bodies, unknown>),
);

/** The action of a step's handler; `null` for a custom message whose name is not reserved. */
export function extendedActionOf(event: StepEvent): string | null {
  const message = event.input.type === 'deliver' ? event.input.message : null;
  return message?.type === 'Custom' && BODIES.has(message.name) ? 'HandleCustom' : actionOf(event);
}

/** True if a step sends a `PreVoteRequest`. */
export function asksForPreVotes(event: StepEvent): boolean {
  return sentIn(event).some((m) => m.type === 'Custom' && m.name === 'PreVoteRequest');
}

export class Signals {
  readonly #arrivedAt = perServer(() => new Set<Value>());
  /** Each message that was sent, with the forms in which it counts on arrival. */
  readonly #sent = new Map<Value, Set<Value>>();
  /** The messages of the last step that no earlier step has sent. The network could have duplicated the others. */
  #fresh: Value[] = [];

  /** Takes note of the next step. */
  see(event: StepEvent): void {
    const input = event.input.type === 'deliver' ? event.input.message : null;
    for (const value of input === null ? [] : signalValues(input)) {
      for (const form of this.#sent.get(value) ?? [value]) this.#arrivedAt(event.server).add(form);
    }
    const request = input?.type === 'Custom' && input.name === 'PreVoteRequest' ? input : null;
    this.#fresh = [];
    for (const message of sentIn(event)) {
      for (const value of signalValues(message)) {
        const known = this.#sent.get(value);
        if (known === undefined) this.#fresh.push(value);
        // A server may grant a pre-vote without adopting its term. The grant then counts in the term of the request.
        const answer = request === null ? [] : signalValues({ ...message, term: request.term });
        this.#sent.set(value, new Set([...(known ?? [value]), ...answer]));
      }
    }
  }

  /** `query.signals` for the step that was seen last. No message counts that is more than a term old. */
  of(event: StepEvent): Value {
    const oldest = (event.before ?? event.state).currentTerm - 1;
    const matters = this.#fresh.length > 0 || event.state.currentTerm > oldest + 1;
    const arrived = matters ? [...this.#arrivedAt(event.server)] : [];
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

/** A message in the form of `RaftSteady.tla`; none for any other message, or a malformed one. */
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
