/** A fine walk: random steps, one message at a time. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Stream } from '../../sim/random.ts';
import type { SentMessage } from '../in-flight.ts';
import { type NextInput, RandomInputs } from './inputs.ts';
import type { NextStep, SearchRun } from './search-run.ts';
import { EFFECTS_MAX, type WalkProfile } from './walk-profile.ts';

/** The next delivery is drawn from this many of the newest messages, because those help the cluster make progress. */
const NEWEST = 6;
/** The probability that a late message arrives before the next input. */
const LATE = 0.1;
/** The probability that a partition change heals the network. */
const HEALED = 0.3;

/** Continues a run with random steps. */
export function walk(run: SearchRun, profile: WalkProfile, random: Stream): void {
  const inputs = new RandomInputs(run, profile, random);
  /** Messages that arrive soon. */
  const waiting: SentMessage[] = [];
  /** Messages that seem lost. They can still arrive much later. */
  const late: SentMessage[] = [];
  /** One side of the partition. The other servers are on the other side. */
  let side: readonly ServerId[] = [];

  const areLinked = (one: ServerId, other: ServerId): boolean =>
    side.includes(one) === side.includes(other);
  const withCrash = <Step extends NextStep | NextInput>(step: Step): Step =>
    random.chance(profile.crash) ? { ...step, crashAfter: random.int(0, EFFECTS_MAX) } : step;
  /** Removes one of the newest messages from a list, and returns it. */
  const takeRecent = (messages: SentMessage[]): SentMessage | undefined => {
    const place = random.int(Math.max(0, messages.length - NEWEST), messages.length - 1);
    return messages.splice(place, 1)[0];
  };
  /** Draws the message that arrives next. Returns `undefined` if a server gets another input instead. */
  const arrival = (): SentMessage | undefined => {
    if (waiting.length > 0 && !random.chance(profile.hurry)) return takeRecent(waiting);
    if (late.length > 0 && random.chance(LATE)) return takeRecent(late);
    return run.sent.length > 0 && random.chance(profile.echo) ? random.pick(run.sent) : undefined;
  };
  /** Takes a step, and returns the messages that it caused. */
  const step = (): readonly SentMessage[] => {
    const sent = arrival();
    if (sent !== undefined) {
      run.take(withCrash({ does: 'deliver', message: sent.origin }));
      if (random.chance(profile.echo)) waiting.push(sent);
      return run.fresh();
    }
    if (random.chance(profile.partition)) {
      side = random.chance(HEALED) ? [] : run.servers.filter(() => random.chance(0.5));
    }
    return inputs.give(withCrash(inputs.draw(areLinked)));
  };
  const send = (messages: readonly SentMessage[]): void => {
    for (const sent of messages) {
      const isLost = !areLinked(sent.origin.from, sent.origin.to) || random.chance(profile.loss);
      if (isLost) late.push(sent);
      else waiting.push(sent);
    }
  };

  if (!run.hasFailed) send(run.fresh());
  for (let count = 0; count < profile.length && !run.hasFailed; count++) send(step());
}
