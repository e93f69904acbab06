/** The situations of lab 3D in which a server could answer a read from an old store. */
import type { ServiceWorld } from '../../grader/service/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { take } from '../clusters.ts';
import { LIMITS } from '../shared/service/scenarios.ts';
import { type Caller, get, MOMENT_MS, put, type ServiceStage } from '../shared/service/stage.ts';
import { READS_IN_A_ROW } from './quick.ts';

/** Goal: the client reads `x` until a read adds no entry. A read through the log would pass every scenario here. */
function readQuickly(stage: ServiceStage, reader: Caller): void {
  const lastIndex = (): number => stage.world.server(stage.leader()).log.lastIndex;
  for (let count = 0; count < READS_IN_A_ROW; count++) {
    const before = lastIndex();
    reader.does(get('x'));
    if (lastIndex() === before) return;
  }
  stage.world.stalled(`one of ${READS_IN_A_ROW} reads should have skipped the log, but none did`);
}

/** Writes and reads `x`, and returns the leader and two clients. */
export function prepare(stage: ServiceStage): { old: ServerId; reader: Caller; writer: Caller } {
  const writer = stage.client().does(put('x', 'old'));
  const reader = stage.regular();
  readQuickly(stage, reader);
  return { old: take(1, stage.byRank())[0], reader, writer };
}

/** Goal: the others overwrite `x`. The old leader can still hear them, but none of its packets arrives. */
export function overwriteBehind(stage: ServiceStage, writer: Caller, old: ServerId): void {
  const others = stage.others(old);
  for (const to of others) stage.world.take({ does: 'link', from: old, to, state: 'cut' });
  writer.reaches(others);
  writer.does(put('x', 'new'));
}

/** Goal: these servers are partitioned, and the others overwrite `x`. */
export function overwriteWithout(
  stage: ServiceStage,
  writer: Caller,
  apart: readonly ServerId[],
): void {
  stage.isolate(...apart);
  writer.reaches(stage.others(...apart));
  writer.does(put('x', 'new'));
}

/**
 * A replaced leader begins a round, and is elected again. It has the newest write, but does not know that it is committed.
 *
 * @param lags - True if its service learns of these changes only after the client has asked again.
 */
export function leadsAgainDuringRead(
  stage: ServiceStage,
  reader: Caller,
  writer: Caller,
  lags: boolean,
): void {
  const { world } = stage;
  writer.does(put('x', 'last'));
  const old = stage.leader();
  overwriteWithout(stage, writer, [old]);
  const leader = stage.leader();
  const since = stage.sentBy(reader).length;
  reader.asks(old, get('x'));
  reconnectServices(world);
  if (lags) world.take({ does: 'pause', server: old });
  world.take({ does: 'copy', leader, follower: old });
  stage.elect(old);
  stage.echoTo([old], stage.sentBy(reader).slice(since));
  reader.waits();
  world.take({ does: 'resume', server: old });
  reader.waits(2_000);
  stage.heal();
}

/** More rounds than the followers have begun as leaders earlier in the run. */
const MANY_ROUNDS = 20;

/**
 * A leader has many rounds confirmed. The leader of the next term is replaced without knowing it, and then gets a read.
 *
 * @param successor - The server that leads the next term. Another one first has a round of its own confirmed.
 */
export function readAfterManyRounds(
  stage: ServiceStage,
  reader: Caller,
  writer: Caller,
  successor: 'another' | 'the same',
): void {
  for (let left = MANY_ROUNDS; left > 0; left--) reader.does(get('x'));
  const [leader, follower] = take(2, stage.byRank());
  const next = successor === 'another' ? follower : leader;
  stage.elect(next);
  writer.does(put('x', 'last'));
  if (next !== leader) reader.does(get('x'));
  stage.world.run(MOMENT_MS);
  overwriteWithout(stage, writer, [next]);
  reader.asks(next, get('x'));
  reader.waits();
  stage.heal();
}

/** Lets the packets of the other servers to this one wait. */
function holdPacketsTo(world: ServiceWorld, to: ServerId): void {
  for (const from of world.servers) {
    if (from !== to) world.take({ does: 'link', from, to, state: 'held' });
  }
}

/** Ends the partition for the packets of the services only: the log stands still, so nobody learns a new term. */
export function reconnectServices(world: ServiceWorld): void {
  world.run(MOMENT_MS);
  world.autopilot(false);
  world.take({ does: 'partition', groups: [world.servers] });
}

/** Takes steps of the ideal log and of the network until the call has ended, or for a few rounds. No time passes. */
function rush(stage: ServiceStage, client: Caller, leader: ServerId): void {
  const { world } = stage;
  for (let round = 1; round <= 40 && client.isWaiting; round++) {
    const flying = world.packets.filter(({ fate }) => fate === 'flying');
    stage.echoTo([...world.servers, client.id], flying);
    for (const follower of stage.others(leader)) world.take({ does: 'copy', leader, follower });
    world.take({ does: 'commit', leader });
    if (round % 4 === 0) world.take({ does: 'timeout', node: client.id });
  }
}

/** A read, an election, a write and a second read at the old leader happen at one moment, so no lease can end. */
export function outrunLease(stage: ServiceStage): void {
  const { old, reader, writer } = prepare(stage);
  const [next] = take(1, stage.others(old));
  reader.calls(get('x'));
  rush(stage, reader, old);
  stage.isolate(old);
  stage.elect(next);
  writer.calls(put('x', 'new'));
  rush(stage, writer, next);
  reader.calls(get('x'));
  rush(stage, reader, old);
}

/** One follower of five servers confirms a read. After a write behind the leader, another confirms the next read. */
export function confirmTwoReadsByHalf(stage: ServiceStage, reader: Caller, writer: Caller): void {
  const { world } = stage;
  const [old, first, second] = take(3, stage.byRank());
  const majority = stage.others(old, second);
  const cut = (from: string, to: string): boolean =>
    world.take({ does: 'link', from, to, state: 'cut' });
  for (const from of stage.others(old, first)) cut(from, old);
  reader.asks(old, get('x'));
  world.run(30);
  world.take({ does: 'mend' });
  stage.isolate(old, second);
  cut(second, old);
  reader.reaches(majority);
  reader.finishes();
  writer.reaches(majority);
  writer.does(put('x', 'newest'));
  world.take({ does: 'link', from: second, to: old, state: 'open' });
  reader.asks(old, get('x'));
  reader.waits();
}

/**
 * The followers confirm a read, but their answers are delayed until another leader has overwritten `x`.
 *
 * @param readLate - Sends further reads to the old leader, just before the answers arrive.
 */
export function delayConfirmations(stage: ServiceStage, readLate: (old: ServerId) => void): void {
  const { world } = stage;
  const { old, reader, writer } = prepare(stage);
  holdPacketsTo(world, old);
  reader.asks(old, get('x'));
  world.run(30);
  reader.reaches([]);
  const answers = world.packets.filter(({ origin }) => world.servers.includes(origin.from));
  overwriteBehind(stage, writer, old);
  readLate(old);
  stage.echoTo([old], answers);
  world.run(MOMENT_MS);
}

/** One read is in an open round, and another waits for the next. Then the leader lags behind a write, and a third comes. */
export function readBehindOthers(stage: ServiceStage, reader: Caller, writer: Caller): void {
  const { world } = stage;
  const earlier = stage.regulars(2);
  const [leader] = take(1, stage.byRank());
  world.take({ does: 'pause', server: leader });
  holdPacketsTo(world, leader);
  for (const client of earlier) client.asks(leader, get('x'));
  writer.asks(leader, put('x', 'newer'));
  writer.reaches(world.servers);
  writer.waits();
  reader.asks(leader, get('x'));
  world.take({ does: 'mend' });
  reader.waits();
}

/** A follower gets a snapshot and the later entries, but not their commit. It is elected before its service has the snapshot. */
export function leadFromSnapshot(stage: ServiceStage, reader: Caller, writer: Caller): void {
  const { world } = stage;
  const [leader, follower] = take(2, stage.byRank());
  const { lastIndex } = world.server(follower).log;
  const hasWriteAfterSnapshot = (): boolean => {
    const { snapshotIndex } = world.server(leader).log;
    return lastIndex < snapshotIndex && snapshotIndex < world.committed;
  };
  stage.isolate(follower);
  for (let count = 0; count <= 2 * LIMITS.logEntries && !hasWriteAfterSnapshot(); count++) {
    writer.does(put('x', `${count}`));
  }
  reconnectServices(world);
  world.take({ does: 'pause', server: follower });
  world.take({ does: 'install', leader, follower });
  world.take({ does: 'copy', leader, follower });
  stage.elect(follower);
  world.take({ does: 'resume', server: follower });
  reader.asks(follower, get('x'));
  reader.waits();
}
