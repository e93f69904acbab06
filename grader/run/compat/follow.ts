/** Plays a schedule in the form that it had in version 0.1.0. New scenarios use `World.follow`. */
import type { Json, Message, ServerId } from '../../../skeleton/contract/index.ts';
import type { HeldMessages, World } from '../scenario.ts';
import type { ScheduleStep } from '../schedule.ts';

/** A step of version 0.1.0. It names a message by its content. */
export type OldStep =
  | {
      readonly does: 'electionTimeout' | 'heartbeatTimeout' | 'restart';
      readonly server: ServerId;
    }
  | { readonly does: 'clientRequest'; readonly server: ServerId; readonly command: Json }
  | { readonly does: 'takeSnapshot'; readonly server: ServerId; readonly index: number }
  | {
      readonly does: 'changeServers';
      readonly server: ServerId;
      readonly servers: readonly ServerId[];
    }
  /** With `copy`, the message also stays in the network. */
  | { readonly does: 'deliver'; readonly message: Message; readonly copy?: true };

export interface OldSchedule {
  readonly name: string;
  readonly story: string;
  /** The kit's own `schedules` have the steps of today. */
  readonly steps: readonly OldStep[] | readonly ScheduleStep[];
}

/** Plays the steps, and returns how many took place. The run must have just started, and have no delays. */
export function follow(world: World, { name, story, steps }: OldSchedule): number {
  world.record(`${name}: ${story}`);
  const took = areCurrent(steps) ? world.follow(steps) : followOld(world, steps);
  world.record(`${took} of ${steps.length} steps took place`);
  return took;
}

/** True if the steps have today's form, which names a message by its id. */
function areCurrent(steps: OldSchedule['steps']): steps is readonly ScheduleStep[] {
  return steps.some((step) => 'id' in step);
}

/** Holds back all messages of Raft, so that only the steps deliver them. Returns how many steps took place. */
function followOld(world: World, steps: readonly OldStep[]): number {
  const held = world.network.hold(({ type }) => type !== 'Custom');
  let took = 0;
  for (const step of steps) {
    if (tryStep(world, held, step)) took += 1;
    world.run(0); // Handles the events that are due now.
  }
  held.drop();
  return took;
}

/** Carries out a step. Returns false if that was not possible in the current state. */
function tryStep(world: World, held: HeldMessages, step: OldStep): boolean {
  switch (step.does) {
    case 'electionTimeout':
      return world.goesOff(step.server, 'election');
    case 'heartbeatTimeout':
      return world.goesOff(step.server, 'heartbeat');
    case 'restart':
      world.restart(step.server);
      return true;
    case 'clientRequest':
      return world.propose(step.server, step.command) !== null;
    case 'changeServers':
      return world.changeServers(step.server, step.servers) !== null;
    case 'takeSnapshot':
      return tryTakeSnapshot(world, step.server, step.index);
    case 'deliver':
      return tryDeliver(world, held, step);
  }
}

/** Offers a snapshot of applied entries, or an invalid one of uncommitted entries. True if the server then has it. */
function tryTakeSnapshot(world: World, server: ServerId, index: number): boolean {
  const { lastApplied, commitIndex } = world.state(server);
  const invalidData = 'not committed';
  if (index <= lastApplied) world.takeSnapshot(server, index);
  else if (index > commitIndex) world.takeSnapshot(server, index, invalidData);
  return world.state(server).snapshot?.lastIncludedIndex === index;
}

/**
 * Delivers the held message that is most like the step's. If a leader has not sent such a request yet, its heartbeat
 * timer fires first.
 */
function tryDeliver(
  world: World,
  held: HeldMessages,
  { message, copy }: Extract<OldStep, { does: 'deliver' }>,
): boolean {
  let found = closest(held.messages, message);
  if (found === undefined && SENT_WITH_HEARTBEATS.includes(message.type)) {
    world.goesOff(message.from, 'heartbeat');
    world.run(0);
    found = closest(held.messages, message);
  }
  if (found === undefined) return false;
  held.deliver(found, copy);
  return true;
}

const SENT_WITH_HEARTBEATS: readonly Message['type'][] = [
  'AppendEntriesRequest',
  'InstallSnapshotRequest',
];

/**
 * Among the messages with the same type, servers and term as the wanted one, returns the one that agrees with it in
 * most fields.
 */
function closest(messages: readonly Message[], wanted: Message): Message | undefined {
  const wantedFields = fieldTexts(wanted);
  let best: { readonly message: Message; readonly score: number } | undefined;
  for (const message of messages) {
    const { type, from, to, term } = message;
    if (type !== wanted.type || from !== wanted.from || to !== wanted.to || term !== wanted.term) {
      continue;
    }
    const score = fieldTexts(message).filter((field) => wantedFields.includes(field)).length;
    if (best === undefined || score > best.score) best = { message, score };
  }
  return best?.message;
}

/** Each field of a message as a text, such as `term 3`. Of a snapshot, only the index counts. */
function fieldTexts(message: Message): readonly string[] {
  const { lastIncludedIndex } = message.type === 'InstallSnapshotRequest' ? message.snapshot : {};
  const all = { ...message, snapshot: lastIncludedIndex };
  return Object.entries(all).map(([name, value]) => `${name} ${JSON.stringify(value)}`);
}
