/** A server of lab 3 leads again. Nothing that is left from its earlier terms may block a call or answer one. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { take } from '../../clusters.ts';
import { type Caller, MOMENT_MS, put, type ServiceStage } from './stage.ts';

/** One term of the server that leads again and again. */
interface LostTerm {
  readonly old: ServerId;
  /** A server of the majority. */
  readonly next: ServerId;
  /** Goal: `next` is elected and commits writes. Then the partition ends. */
  replace(): void;
}

/** The ways in which a term ends while calls wait at the partitioned leader. */
const ENDINGS: readonly ((stage: ServiceStage, term: LostTerm) => void)[] = [
  // The next leader replaces its entries.
  (_, { replace }) => replace(),
  // The next leader commits them.
  (stage, { old, next, replace }) => {
    stage.isolate();
    stage.world.take({ does: 'copy', leader: old, follower: next });
    stage.isolate(old);
    replace();
  },
  // It steps down, and nobody else leads. Its entries stay uncommitted.
  (stage, { old }) => {
    const term = stage.world.server(old).log.currentTerm;
    stage.world.take({ does: 'learnTerm', server: old, term });
    stage.rejoin();
  },
  // Its service lags, so `env.raft.role` is "leader" in every call of a handler.
  (stage, { old, replace }) => {
    stage.world.take({ does: 'pause', server: old });
    replace();
  },
];

/** The actions of a scenario in each term. */
export interface SecondTime {
  /** The clients whose calls wait when the term ends. */
  callers(): readonly Caller[];
  readonly operation: Operation;
  /** The client that writes under the other leader. */
  readonly writer: Caller;
  /** The number of these writes. Default: 1. */
  readonly writes?: number;
  /** Called when the server leads again, before the callers reach it. It must leave that server in the lead. */
  first?(leader: ServerId): void;
  /** Called when all calls have returned. */
  last?(): void;
}

/** Goal: the leader loses its term in each way, leads again, and serves the calls that waited. It needs the ideal log. */
export function mustLeadAgain(stage: ServiceStage, plan: SecondTime): void {
  const { world } = stage;
  const { writer, writes = 1 } = plan;
  const old = stage.leader();
  const minority = [old, ...stage.others(old)].slice(0, Math.floor(world.servers.length / 2));
  const [next] = take(1, stage.others(...minority));
  const replace = (): void => {
    stage.elect(next);
    world.autopilot(true);
    writer.reaches(stage.others(...minority));
    for (let count = 0; count < writes; count++) writer.does(put('y', `${count}`));
    writer.reaches(world.servers);
    stage.rejoin();
  };
  for (const end of ENDINGS) {
    const callers = plan.callers();
    world.run(MOMENT_MS);
    world.autopilot(false);
    stage.isolate(...minority);
    for (const caller of callers) caller.asks(old, plan.operation);
    world.run(MOMENT_MS);
    for (const caller of callers) caller.reaches([]);
    end(stage, { old, next, replace });
    stage.elect(old);
    world.take({ does: 'resume', server: old });
    world.autopilot(true);
    plan.first?.(old);
    // One at a time, because the entry of another call could end a stall.
    for (const caller of world.random.shuffle(callers)) {
      caller.reaches(world.servers);
      caller.finishes().does(plan.operation);
    }
    plan.last?.();
  }
}
