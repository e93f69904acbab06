/**
 * Checks a recorded run against `Raft.tla`, step by step. Some action of the specification must allow each step.
 *
 * A step can also be "beyond" the specification: no action has it, but it is known to be safe. An example is a leader
 * that steps down by itself. Such steps are counted, and all others are "forbidden" (see `diagnosis.ts`).
 *
 * Each step is checked in isolation, against its server's previous state. So the first forbidden step is the one in
 * which a server made the mistake, and not the later one in which the mistake did harm.
 */
import type { Message } from '../../../skeleton/contract/index.ts';
import { hasFeature, type Lab } from '../../run/lab.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import { diagnose, explainingOverrides, type StepDiagnosis } from './diagnosis.ts';
import { type RecordedRun, RunReader } from './run-reader.ts';
import type { Override, Specification } from './spec-query.ts';
import type { RecordedStep, SpecDifference } from './step-match.ts';

/** A step that no action of the specification allows. */
export interface ForbiddenStep {
  readonly event: StepEvent;
  /** The action of its handler. */
  readonly action: string;
  readonly step: RecordedStep;
  /** How the step differs from the most similar allowed step. If no action is enabled, that step changes nothing. */
  readonly differences: readonly SpecDifference[];
  /** False if the handler's action has no step for this input, so that the server must change nothing. */
  readonly enabled: boolean;
  /** The operators of `Raft.tla` that the code may have got wrong. Overriding any one of them allows the step. */
  readonly overrides: readonly Override[];
  /** A persistence error in the middle of the step, in one sentence. */
  readonly disk: string | null;
}

/** Correct steps of one kind that the specification does not have. */
export interface BeyondCount {
  readonly count: number;
  /** The number of the first event. */
  readonly first: number;
}

export interface TraceFindings {
  readonly steps: number;
  /** The number of steps that each action allows. `DoNothing` means that a handler did nothing. */
  readonly actions: ReadonlyMap<string, number>;
  /** Correct steps that the specification does not have, by what they do. */
  readonly beyond: ReadonlyMap<string, BeyondCount>;
  readonly forbidden: ForbiddenStep | null;
  /** The last step, if it is correct but goes beyond the specification. */
  readonly last: LastBeyond | null;
}

/** The last step of a run, if it is beyond the specification. `what` has a phrase for each way in which it is. */
export interface LastBeyond {
  readonly event: StepEvent;
  readonly step: RecordedStep;
  readonly what: readonly string[];
  readonly overrides: readonly Override[];
}

/** The most entries that a snapshot may cover. In the specification, a snapshot holds a list of all of them. */
const SNAPSHOT_ENTRIES_MAX = 100_000;

/** False if an event carries a snapshot that is too large for the specification. */
function isSmallEnough(event: TraceEvent): boolean {
  let message: Message | null = null;
  if (event.kind === 'puppet') message = event.message;
  if (event.kind === 'step' && event.input.type === 'deliver') message = event.input.message;
  if (message?.type !== 'InstallSnapshotRequest') return true;
  return message.snapshot.lastIncludedIndex <= SNAPSHOT_ENTRIES_MAX;
}

/** The diagnosis of one step. */
interface CheckedStep {
  readonly event: StepEvent;
  readonly step: RecordedStep;
  readonly diagnosis: StepDiagnosis;
  readonly forbidden: ForbiddenStep | null;
}

/**
 * Checks the next event of a run. Returns `null` if the event is not a step. Checking stops once a message carries a
 * snapshot of more than `SNAPSHOT_ENTRIES_MAX` entries.
 */
export type StepWatch = (event: TraceEvent) => CheckedStep | null;

/**
 * Starts checking a run. Call the returned function with every event, in order.
 *
 * @param options - Steps for which `isChosen` is false are not checked.
 */
export function watchSteps(
  spec: Specification,
  recorded: RecordedRun,
  options: TraceCheckOptions & { isChosen?(event: TraceEvent): boolean },
): StepWatch {
  const { labs, isChosen } = options;
  const reader = new RunReader(recorded);
  // The disks do not matter in a lab without crashes. They do in a run that belongs to no lab.
  const lab = options.lab ?? labs.find(({ id }) => recorded.run.scenario.startsWith(`${id}.`));
  const checksDisks = lab === undefined || hasFeature(lab, 'crashes');
  let sawHugeSnapshot = false;
  return (event) => {
    sawHugeSnapshot ||= !isSmallEnough(event);
    if (sawHugeSnapshot) return null;
    if (isChosen?.(event) === false) {
      reader.skip(event);
      return null;
    }
    const read = reader.read(event);
    if (event.kind !== 'step' || read === null) return null;
    const { step, disk } = read;
    const diagnosis = diagnose(spec, step);
    let forbidden: ForbiddenStep | null = null;
    if (diagnosis.kind === 'forbidden') forbidden = { event, step, ...diagnosis, disk: null };
    else if (disk !== null && checksDisks) forbidden = unsafeWrite(event, step, disk);
    return { event, step, diagnosis, forbidden };
  };
}

export interface TraceCheckOptions {
  /** The labs to which the run may belong. */
  readonly labs: readonly Lab[];
  /** The lab of the run. By default, it is the one of the run's scenario. */
  readonly lab?: Lab | undefined;
  /** Called before each event, for a watchdog. */
  readonly alive?: (() => void) | undefined;
}

/** Checks a run up to the first forbidden step. */
export function checkTrace(
  spec: Specification,
  recorded: RecordedRun,
  { alive, ...options }: TraceCheckOptions,
): TraceFindings {
  const check = watchSteps(spec, recorded, options);
  const actions = new Map<string, number>();
  const beyond = new Map<string, BeyondCount>();
  let steps = 0;
  let last: Omit<LastBeyond, 'overrides'> | null = null;
  for (const each of recorded.events) {
    alive?.();
    const checked = check(each);
    if (checked === null) continue;
    const { event, step, diagnosis, forbidden } = checked;
    steps += 1;
    last = null;
    if (diagnosis.kind === 'allowed') {
      actions.set(diagnosis.action, (actions.get(diagnosis.action) ?? 0) + 1);
    }
    if (diagnosis.kind === 'beyond') {
      last = { event, step, what: diagnosis.what };
      for (const what of diagnosis.what) {
        const { count, first } = beyond.get(what) ?? { count: 0, first: event.n };
        beyond.set(what, { count: count + 1, first });
      }
    }
    if (forbidden !== null) return { steps, actions, beyond, forbidden, last: null };
  }
  const overrides = last === null ? [] : explainingOverrides(spec, last.step, 'exact');
  return {
    steps,
    actions,
    beyond,
    forbidden: null,
    last: last === null ? null : { ...last, overrides },
  };
}

/** Forbids a step whose result is correct, but whose writes to disk would not survive a crash in its middle. */
function unsafeWrite(event: StepEvent, step: RecordedStep, disk: string): ForbiddenStep {
  const overrides = [{ name: 'Disk', holds: true }];
  const action = step.action ?? 'handleCustom';
  return { event, step, action, differences: [], enabled: true, overrides, disk };
}
