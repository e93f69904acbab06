/**
 * Runs the services of lab 3 on a simulated Raft, in place of the ideal log. Proposals become inputs of the Raft, and
 * its effects become inputs of the services.
 *
 * The safety rules of lab 2 judge the Raft meanwhile. If it fails, the run ends with `RaftFailed`, so that the service
 * is not blamed.
 */
import type { ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import type { RaftStatus } from '../../../skeleton/contract/service.ts';
import { durability, safetyProperties, type Violation, watchAll } from '../../checkers/index.ts';
import { type Property, safetyRulesOf } from '../../checkers/property.ts';
import type { Subject } from '../../run/subject.ts';
import { type Recording, RunEnded } from '../../run/verdict.ts';
import { verdictOfError, verdictOfViolation } from '../../run/verdict-of-error.ts';
import { Cluster } from '../../sim/cluster.ts';
import type { Machine } from '../../sim/machine.ts';
import { CALM } from '../../sim/network.ts';
import type { Stream } from '../../sim/random.ts';
import type { RunInfo, StepEvent, TraceEvent, Weather } from '../../trace/event.ts';
import { snapshotIndex } from '../../trace/log.ts';
import type { LogSummary, ServerLog } from '../event.ts';
import { outputsOf, type ReplicatedLog, statusOf } from '../host/log.ts';
import type { ServiceOptions } from '../scenario.ts';
import type { LayerParts, LogLayer } from './layer.ts';

/**
 * Only the safety rules. A harmless mistake of the Raft would end the run early, and could hide a bug of the service.
 */
export const RAFT_RULES: readonly Property[] = safetyRulesOf([...safetyProperties, durability]);

/** A Raft that applies nothing for this many microseconds after it has accepted a command is stuck. */
const STUCK_AFTER = 2_000_000;
const BEFORE_START: RaftStatus = {
  role: 'follower',
  currentTerm: 0,
  leaderId: null,
  commitIndex: 0,
};

/** Names the layer in the text of a Raft's verdict. */
export function inTheRaft(text: string): string {
  return `in the Raft, not in the service: ${text}`;
}

/** Ends a run for which the Raft is to blame. */
export class RaftFailed extends RunEnded {
  /** The run of the Raft. It has no events unless they are recorded. */
  readonly recording: Recording;

  constructor({ verdict, message, blame }: RunEnded, recording: Recording) {
    // For "not written yet", the message is only the name of the stub, so it gets no prefix.
    super(verdict, verdict === 'not written yet' ? message : inTheRaft(message), blame);
    this.recording = recording;
  }
}

export class RaftLayer implements LogLayer {
  readonly isIdeal = false;
  readonly #parts: LayerParts;
  readonly #raft: Subject;
  readonly #cluster: Cluster;
  readonly #run: RunInfo;
  readonly #events: TraceEvent[] = [];
  readonly #judge: (event: TraceEvent) => Violation | null;
  /** Since when an accepted command has waited for a leader to apply any entry; infinite if none waits. */
  #waitingSince = Number.POSITIVE_INFINITY;
  /** True if a leader neither accepted nor rejected the last command. That is safe, but can stall a service. */
  #owesAnswer = false;

  constructor(parts: LayerParts, raft: Subject, { record, calling }: ServiceOptions) {
    const { scenario, seed, attempt, servers } = parts.run;
    this.#parts = parts;
    this.#raft = raft;
    this.#run = { scenario, seed, attempt, servers, puppets: [], initial: servers };
    this.#judge = watchAll(RAFT_RULES, this.#run);
    this.#cluster = new Cluster({
      run: this.#run,
      weather: CALM,
      service: null,
      boot: (server) => raft.boot(server),
      observe: (event) => {
        if (record === true) this.#events.push(event);
        const violation = this.#judge(event);
        if (violation !== null) throw verdictOfViolation(violation);
        if (event.kind === 'step') this.#passOn(event);
      },
      ...(calling === undefined ? {} : { calling }),
    });
  }

  logOf(server: ServerId): ReplicatedLog {
    const machine = this.#machine(server);
    let status: RaftStatus | null = null;
    return {
      status: () => {
        status = statusOf(machine.state ?? BEFORE_START, status);
        return status;
      },
      propose: (command) =>
        this.#act((cluster) => cluster.input(machine, { type: 'clientRequest', command })),
      snapshot: (index, data) =>
        this.#act((cluster) => cluster.input(machine, { type: 'takeSnapshot', index, data })),
    };
  }

  stateOf(server: ServerId): ServerLog {
    const { state } = this.#machine(server);
    if (state === null) return { ...BEFORE_START, snapshotIndex: 0, entries: [] };
    return { ...statusOf(state, null), snapshotIndex: snapshotIndex(state), entries: state.log };
  }

  summaryOf(server: ServerId): LogSummary {
    const { entries, ...rest } = this.stateOf(server);
    return { ...rest, lastIndex: rest.snapshotIndex + entries.length };
  }

  restart(server: ServerId): void {
    this.#act((cluster) => cluster.restart(this.#machine(server)));
  }

  crash(server: ServerId): void {
    this.#act((cluster) => cluster.crash(this.#machine(server)));
  }

  linksChanged(): void {
    const { machines, network } = this.#cluster;
    for (const from of machines) {
      for (const to of machines)
        network.setCut(from.index, to.index, this.#parts.isCut(from.id, to.id));
    }
    this.#act((cluster) =>
      cluster.record('the links change', { type: 'links', cut: network.cutLinks() }),
    );
  }

  setWeather(weather: Weather): void {
    this.#cluster.network.weather = weather;
  }

  take(): never {
    throw new RunEnded(
      'not judged',
      'this scenario steers the ideal log, so it cannot run on a Raft',
    );
  }

  /** A Raft always acts by itself. A scenario that turns this off is refused, like one that calls `take`. */
  setAutopilot(random: Stream | null): void {
    if (random === null) this.take();
  }

  advance(until: number): boolean {
    const hasRun = this.#act((cluster) => cluster.advance(until));
    if (hasRun) this.#parts.clock.now = this.#cluster.now;
    return hasRun;
  }

  requireProgress(hasLeader: boolean): void {
    const stall = (lack: string): RaftFailed =>
      this.#failed(new RunEnded('no progress', `a majority is connected, but ${lack}`));
    if (!hasLeader) throw stall('it has no leader');
    if (this.#owesAnswer) throw stall('its leader neither accepts nor rejects a command');
    if (this.#parts.clock.now - this.#waitingSince >= STUCK_AFTER)
      throw stall('its leader does not apply the commands that it accepts');
  }

  /** Runs an action on the Raft's cluster at the present time. No service runs in here, so any error is the Raft's. */
  #act<T>(action: (cluster: Cluster) => T): T {
    this.#cluster.now = this.#parts.clock.now;
    try {
      return action(this.#cluster);
    } catch (error) {
      throw this.#failed(verdictOfError(error, (thrown) => this.#raft.explain(thrown)));
    }
  }

  #failed(ended: RunEnded): RaftFailed {
    return new RaftFailed(ended, { run: this.#run, events: this.#events });
  }

  /**
   * Queues the outputs of a Raft's step for its service, notes whether the Raft makes progress, and reports changes.
   */
  #passOn(event: StepEvent): void {
    const { server, before, state } = event;
    const { now } = this.#cluster;
    this.#parts.clock.now = now;
    const outputs = outputsOf(event);
    if (event.input.type === 'clientRequest' && state.role === 'leader' && !event.crashed)
      this.#owesAnswer = !outputs.some(({ type }) => type === 'proposed');
    for (const output of outputs) {
      if (output.type === 'proposed' && output.result.accepted) {
        this.#waitingSince = Math.min(this.#waitingSince, now);
      } else if (output.type === 'apply' && state.role === 'leader') {
        this.#waitingSince = Number.POSITIVE_INFINITY;
      }
      this.#parts.output(server, output);
    }
    const hasChangedEntries = event.changedFrom !== null;
    if (before === null) this.#parts.changed(server, { does: 'restart' });
    else if (hasChangedEntries || differInStatusOrSnapshot(before, state))
      this.#parts.changed(server, { does: 'raft' });
  }

  #machine(server: ServerId): Machine {
    return this.#cluster.machines[this.#cluster.place(server)] as Machine;
  }
}

function differInStatusOrSnapshot(before: ServerState, state: ServerState): boolean {
  return statusOf(state, before) !== before || snapshotIndex(state) !== snapshotIndex(before);
}
