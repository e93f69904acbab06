/** The rules of lab 3, and the judge that applies them to the events of a run. */
import { HARMLESS } from '../../checkers/harmless.ts';
import { type Excuse, type Fault, isHarmless } from '../../checkers/property.ts';
import { RunEnded } from '../../run/verdict.ts';
import type { Rule } from '../../trace/event.ts';
import type {
  ClientStepEvent,
  ServiceEvent,
  ServiceRecording,
  ServiceStepEvent,
} from '../event.ts';
import { handlerName } from '../host/node-host.ts';
import type { ServiceRun } from '../schedule.ts';
import { givesUpOnlyIfEvicted, oneReturn } from './calls.ts';
import { linearizability } from './linearizability.ts';
import type { ServiceProperty, ServiceWatch } from './property.ts';
import { lastApplied, onlyTheLogWrites, replicasAgree } from './replicas.ts';

/** Every run of every lab must keep these. If one step breaks several, the first safety rule in this list counts. */
export const serviceProperties: readonly ServiceProperty[] = [
  lastApplied,
  onlyTheLogWrites,
  replicasAgree,
  oneReturn,
  givesUpOnlyIfEvicted,
  linearizability,
];

// These three rules hold only under conditions that a scenario sets up. So scenarios measure them.

export const BOUNDED: Rule = {
  id: 'bounded',
  sentence: 'The log, the state and each global variable stay within the limits of the handout.',
  paper: '§7; dissertation §6.3',
  ...HARMLESS.wastes,
};

export const READS_SKIP_THE_LOG: Rule = {
  id: 'reads-skip-the-log',
  sentence: 'A read adds no entry to the log, once the leader has committed one in its term.',
  paper: '§8; dissertation §6.4',
  ...HARMLESS.wastes,
};

export const MESSAGE_BUDGET: Rule = {
  id: 'message-budget',
  sentence:
    'Retries have a pause, and under a stable leader an operation costs only a few packets.',
  paper: 'dissertation §6.2',
  ...HARMLESS.wastes,
};

/** A verdict, and the last event that counts. */
export interface JudgedEnd {
  readonly ended: RunEnded;
  readonly event: ServiceEvent;
}

/** Checks all properties in one run. A violation of a rule for which `excuse` returns true is ignored. */
export class ServiceJudge {
  readonly #watches: readonly { readonly rule: ServiceProperty; readonly watch: ServiceWatch }[];
  readonly #excuse: Excuse;

  /** @param omitsZeros - True if the submission's JSON leaves out fields that are zero, as in Go. */
  constructor(run: ServiceRun, excuse: Excuse = () => false, omitsZeros = false) {
    this.#watches = serviceProperties.map((rule) => ({ rule, watch: rule.watch(run, omitsZeros) }));
    this.#excuse = excuse;
  }

  /** Judges the next event. If it breaks a rule, returns the verdict, and must get no further events. */
  see(event: ServiceEvent): RunEnded | null {
    if (event.kind !== 'service' && event.kind !== 'client') return null;
    let first: RunEnded | null = null;
    for (const { rule, watch } of this.#watches) {
      const fault = event.kind === 'service' ? watch.service?.(event) : watch.client?.(event);
      if (fault === undefined || fault === null) continue;
      // A harmless fault breaks only the harmless part of its rule.
      const broken = isHarmless(fault) && rule.harmless ? rule.harmless : rule;
      if (this.#excuse(broken)) continue;
      // A safety rule, which caps the points, counts before any other.
      if (broken.caps) return wrongVerdict(broken, event, fault);
      first ??= wrongVerdict(broken, event, fault);
    }
    return first;
  }

  /**
   * Runs the checks that need the whole run, such as linearizability. Call it even if the run has failed, because it
   * may find an earlier fault.
   */
  end(): JudgedEnd | null {
    for (const { rule, watch } of this.#watches) {
      const fault = watch.end?.() ?? null;
      if (fault === null || this.#excuse(rule)) continue;
      const { verdict, event, text } = fault;
      return {
        event,
        ended: verdict === 'wrong' ? wrongVerdict(rule, event, text) : new RunEnded(verdict, text),
      };
    }
    return null;
  }
}

/** Judges a recorded run without its submission. Returns `null` if it breaks no property. */
export function judgeRecording(
  { run, events }: Pick<ServiceRecording, 'run' | 'events'>,
  excuse?: Excuse,
): RunEnded | null {
  const judge = new ServiceJudge(run, excuse);
  let ended: RunEnded | null = null;
  for (const event of events) {
    ended = judge.see(event);
    if (ended !== null) break;
  }
  const late = judge.end()?.ended ?? null;
  // A violation that `end` finds has happened first. An inconclusive check counts only if nothing else has failed.
  return late?.verdict === 'wrong' ? late : (ended ?? late);
}

function wrongVerdict(
  rule: Rule,
  event: ServiceStepEvent | ClientStepEvent,
  fault: Fault,
): RunEnded {
  // A fault is a text, or an object that can also name the earlier event with which it began.
  const { text, since } = {
    since: event.n,
    ...(typeof fault === 'string' ? { text: fault } : fault),
  };
  return new RunEnded('wrong', text, {
    rule,
    server: event.node,
    handler: handlerName(event.kind, event.input),
    ...(since === event.n ? {} : { since }),
  });
}
