/**
 * Turns a recorded run into a schedule: the same inputs in the same order, but without times. Steps can be left out of
 * a schedule, so this is how a failed run of a scenario gets shortened.
 */
import type { Message, ServerId } from '../../../skeleton/contract/index.ts';
import type { FaultEvent, PuppetEvent, StepEvent, TraceEvent } from '../../trace/event.ts';
import { canonical } from '../../trace/json.ts';
import { keyOf, withOrigins } from '../in-flight.ts';
import type { MessageOrigin, Schedule, ScheduleStep } from '../schedule.ts';
import type { Recording } from '../verdict.ts';

/** The schedule of a run. Each step's id is the number of its event. */
export function scheduleOf({ run, events }: Recording): Schedule {
  const reader = new ScheduleReader();
  const steps = events.flatMap((event) => reader.stepOf(event) ?? []);
  return { ...run, steps: withoutLostCopies(steps) };
}

/**
 * Leaves out the loss of a message that arrives later or is lost again: the network duplicated it, and only a copy was
 * lost. In a schedule, a lost message never arrives.
 */
function withoutLostCopies(steps: readonly ScheduleStep[]): readonly ScheduleStep[] {
  // The steps are visited from the last to the first, so this has the messages of all later ones.
  const later = new Set<string>();
  const kept = steps.toReversed().filter((step) => {
    if ('server' in step || step.does === 'say') return true;
    const key = keyOf(step.message);
    const isCopy = step.does === 'lose' && later.has(key);
    later.add(key);
    return !isCopy;
  });
  return kept.reverse();
}

/** Turns events into steps. It must get all events of a run, in order. */
class ScheduleReader {
  readonly #sent = new SentMessages();
  /** The last index that the state machine of each server has applied. */
  readonly #applied = new Map<ServerId, number>();
  /** The last step in which each puppet received a message. */
  readonly #heard = new Map<ServerId, number>();
  /** True after a step in which a server crashed. The next event only repeats this crash. */
  #crashed = false;

  /** Returns `null` for an event that is not a step of its own. */
  stepOf(event: TraceEvent): ScheduleStep | null {
    if (event.kind === 'lost') {
      return { id: event.n, does: 'lose', message: this.#sent.originOf(event.message) };
    }
    const isRepeated = this.#crashed;
    this.#crashed = event.kind === 'step' && event.crashed;
    switch (event.kind) {
      case 'world':
        return null;
      case 'crash':
        return isRepeated ? null : { id: event.n, does: 'crash', server: event.server };
      case 'puppet':
        return event.direction === 'says' ? this.#puppetSends(event) : this.#puppetReceives(event);
      default:
        return this.#serverStep(event);
    }
  }

  #puppetSends(event: PuppetEvent): ScheduleStep {
    const { n: id, server, message } = event;
    this.#sent.add(id, [event]);
    const after = this.#heard.get(server);
    return { id, does: 'say', message, ...(after === undefined ? {} : { after }) };
  }

  #puppetReceives({ n: id, server, message }: PuppetEvent): ScheduleStep {
    this.#heard.set(server, id);
    return { id, does: 'deliver', message: this.#sent.originOf(message) };
  }

  #serverStep(event: StepEvent | FaultEvent): ScheduleStep | null {
    const applied = this.#applied.get(event.server);
    // A server's first event is its boot, which is no step of a schedule. Messages from a boot have the step id 0.
    const step = applied === undefined ? null : this.#inputOf(event, applied);
    if (event.kind === 'fault') return step;
    this.#sent.add(
      step?.id ?? 0,
      event.effects.filter((effect) => effect.type === 'send'),
    );
    this.#applied.set(event.server, appliedAfter(event, applied ?? 0));
    return step === null || !event.crashed ? step : { ...step, crashAfter: event.effects.length };
  }

  #inputOf({ n: id, server, input }: StepEvent | FaultEvent, applied: number): RealServerStep {
    switch (input.type) {
      case 'deliver':
        return { id, does: 'deliver', message: this.#sent.originOf(input.message) };
      case 'clientRequest':
        return { id, does: input.type, server, command: input.command };
      case 'takeSnapshot':
        return { id, does: input.type, server, behind: applied - input.index };
      case 'changeServers':
        return { id, does: input.type, server, servers: input.servers };
      default:
        return { id, does: input.type, server };
    }
  }
}

type RealServerStep = Exclude<ScheduleStep, { readonly does: 'say' }>;

/** The last index that the state machine has applied after a step. */
function appliedAfter({ input, effects }: StepEvent, appliedBefore: number): number {
  let applied = input.type === 'restart' ? 0 : appliedBefore;
  for (const effect of effects) {
    if (effect.type === 'apply') applied = effect.index;
    if (effect.type === 'restore') applied = effect.snapshot.lastIncludedIndex;
  }
  return applied;
}

/**
 * Finds the origin of a message by its content. Messages with the same content are interchangeable, so the oldest one that
 * has not arrived is as good as any.
 */
class SentMessages {
  readonly #origins = new Map<string, MessageOrigin[]>();

  add(sentIn: number, all: readonly { readonly message: Message }[]): void {
    for (const { origin, message } of withOrigins(sentIn, all)) {
      const content = canonical(message);
      const same = this.#origins.get(content);
      if (same === undefined) this.#origins.set(content, [origin]);
      else same.push(origin);
    }
  }

  originOf(message: Message): MessageOrigin {
    const same = this.#origins.get(canonical(message)) ?? [];
    const [origin] = same;
    if (origin === undefined) throw new Error(`nobody sent ${canonical(message)}`);
    // The last one stays, because it can arrive again.
    if (same.length > 1) same.shift();
    return origin;
  }
}
