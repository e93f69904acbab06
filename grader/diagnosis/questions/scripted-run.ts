/**
 * A run that a script directs step by step. Unlike a stored schedule, a script can react to the messages of a Raft, so
 * it fits any style. It ends early if the Raft does not do what the script needs.
 */
import type { Message, ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import type { SentMessage } from '../../run/in-flight.ts';
import type { Healing, Schedule, ScheduleStep } from '../../run/schedule.ts';
import { type Judged, Player } from '../../run/search/player.ts';
import type { RunInfo, StepEvent, TraceEvent } from '../../trace/event.ts';
import { canonical } from '../../trace/json.ts';

/** Ends a script whose Raft has taken another course. It is no fault of that Raft. */
class OffScript extends Error {}
/** There is only one, because most runs with a cut end this way, and a stack trace is slow. */
const OFF_SCRIPT = new OffScript();

/** No script needs more steps. The limit ends an endless exchange of messages. */
const STEPS_MAX = 150;

type UnnumberedStep<Step> = Step extends unknown ? Omit<Step, 'id'> : never;

/** Ends the script unless the condition holds. */
export function need(condition: unknown): asserts condition {
  if (!condition) throw OFF_SCRIPT;
}

/** Runs a script. Returns `null` if it has ended early. */
export function followScript<T>(script: () => T): T | null {
  try {
    return script();
  } catch (error) {
    if (error instanceof OffScript) return null;
    throw error;
  }
}

/** `s1` to `s3`, or `s1` to `s5`. */
export function serverNames(count: number): readonly ServerId[] {
  return Array.from({ length: count }, (_, at) => `s${at + 1}`);
}

export function stepsAmong(events: readonly TraceEvent[]): readonly StepEvent[] {
  return events.filter((event) => event.kind === 'step');
}

/** The steps of a run that have another result than the same steps of another run. */
export function differingSteps(
  steps: readonly StepEvent[],
  others: readonly StepEvent[],
): readonly StepEvent[] {
  const resultOf = (step: StepEvent | undefined): string =>
    canonical(step === undefined ? null : [step.state, step.effects]);
  return steps.filter((step, at) => resultOf(step) !== resultOf(others[at]));
}

export class ScriptedRun {
  readonly player: Player;
  readonly #run: RunInfo;
  readonly #steps: ScheduleStep[] = [];
  #healing: Healing | undefined;

  /** @param puppets - The servers for which the script itself speaks. */
  constructor(judged: Judged, servers: readonly ServerId[], puppets: readonly ServerId[] = []) {
    this.#run = { scenario: 'questions', seed: 1, attempt: 1, servers, puppets, initial: servers };
    this.player = new Player(this.#run, judged);
  }

  /** The run so far, which can be played on other code. */
  get schedule(): Schedule {
    const healing = this.#healing;
    return { ...this.#run, steps: [...this.#steps], ...(healing && { healing }) };
  }

  get stepCount(): number {
    return this.#steps.length;
  }

  /** Takes a step, and returns the messages that it sends. The script ends if the step is impossible. */
  take(step: UnnumberedStep<ScheduleStep>): readonly SentMessage[] {
    need(this.#steps.length < STEPS_MAX);
    const numbered = { ...step, id: this.#steps.length + 1 };
    need(this.player.take(numbered));
    this.#steps.push(numbered);
    return this.player.sent;
  }

  deliver({ origin }: SentMessage): readonly SentMessage[] {
    return this.take({ does: 'deliver', message: origin });
  }

  /** Lets a puppet send a message, which does not arrive yet. */
  say(message: Message): SentMessage {
    const [sent] = this.take({ does: 'say', message });
    need(sent);
    return sent;
  }

  /** Connects some servers, and lets time pass until they have made progress or count as stalled. */
  heal(healing: Healing): void {
    need(this.player.ended === null);
    this.#healing = healing;
    this.player.checkLiveness(healing);
  }

  /** The latest step of a server. */
  stepOf(server: ServerId): StepEvent {
    const step = this.player.events.findLast(
      (event): event is StepEvent => event.kind === 'step' && event.server === server,
    );
    need(step);
    return step;
  }

  stateOf(server: ServerId): ServerState {
    return this.stepOf(server).state;
  }
}
