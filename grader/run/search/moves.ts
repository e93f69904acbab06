/**
 * A random walk in large steps, called moves. It reaches deep states sooner than `walk.ts`, which delivers one message
 * at a time. A story such as Figure 8 of the paper has fifty steps, but only eight moves.
 *
 * A move gives one server an input, and then delivers the resulting messages to some of the servers, for some hops. For
 * example: s1 times out, and its messages reach only s2 and s3, for two hops. So they get its requests, and it gets
 * their votes, but its first heartbeats do not arrive.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Stream } from '../../sim/random.ts';
import type { SentMessage } from '../in-flight.ts';
import { RandomInputs } from './inputs.ts';
import type { SearchRun } from './search-run.ts';
import { EFFECTS_MAX, type WalkProfile } from './walk-profile.ts';

/** With 0 hops nothing arrives. With 1, the requests arrive; with 2, their replies too; and so on. */
const FEW_HOPS = [0, 1, 1, 2, 3, 4];
/** Enough hops for an election and the repair of a log. */
const ALL_HOPS = 12;
/** The probability that a move is cut short even on a network without losses. */
const CUT_SHORT = 0.3;
/** The probability of an election timeout instead of the drawn input, so that leaders change often. */
const ELECTION = 0.1;
/**
 * The probability that a move reaches a server is drawn from this list. A profile with many partitions leaves out the
 * first values, so that its moves reach fewer servers.
 */
const SHARES = [1, 1, 0.7, 0.4];
/** A move has about this many steps. It turns the profile's probability of a crash per step into one per move. */
const STEPS_PER_MOVE = 10;
/** A late message is drawn from the newest 4, 12 or 100 messages of the run. */
const AGES = [4, 12, 100];
/** The most messages of one hop. The others are lost. */
const HOP_MAX = 50;

/** Continues a run with random moves. */
export function makeMoves(run: SearchRun, profile: WalkProfile, random: Stream): void {
  const inputs = new RandomInputs(run, profile, random);
  const { servers } = run;
  const shares = SHARES.slice(Math.ceil((SHARES.length - 1) * profile.partition));
  // `hurry` says how often inputs overtake messages. The higher it is, the more moves begin with a late message.
  const late = profile.hurry / 2;
  /** Takes the first step of a move, and returns the messages that it caused. */
  const start = (): readonly SentMessage[] => {
    if (run.sent.length > 0 && random.chance(late)) {
      const { origin } = random.pick(run.sent.slice(-random.pick(AGES)));
      run.take({ does: 'deliver', message: origin });
      return run.fresh();
    }
    // Moves have no lasting partition, so all servers count as linked.
    if (!random.chance(ELECTION)) return inputs.give(inputs.draw(() => true));
    return inputs.give({ does: 'electionTimeout', server: random.pick(servers) });
  };

  let stepsLeft = profile.length;
  // The first move spreads the messages that the run has just sent. Each later one begins with `start`.
  let messages: readonly SentMessage[] = run.fresh();
  while (!run.hasFailed) {
    const share = random.pick(shares);
    const sender = messages[0]?.origin.from;
    const reach = servers.filter((server) => server === sender || random.chance(share));
    const hops = random.chance(CUT_SHORT + profile.loss) ? random.pick(FEW_HOPS) : ALL_HOPS;
    const crashAfter = random.chance(STEPS_PER_MOVE * profile.crash)
      ? random.int(0, EFFECTS_MAX)
      : undefined;
    const deliveries = spread(run, messages, { reach, hops, crashAfter });
    stepsLeft -= 1 + deliveries;
    if (stepsLeft <= 0) return;
    messages = start();
  }
}

interface Move {
  /** The servers that get messages. */
  readonly reach: readonly ServerId[];
  readonly hops: number;
  /** The first receiver of the last hop crashes after this number of effects. */
  readonly crashAfter: number | undefined;
}

/** Delivers messages and the messages that they cause, hop by hop. Returns the number of deliveries. */
function spread(run: SearchRun, first: readonly SentMessage[], move: Move): number {
  const { reach, hops, crashAfter } = move;
  const before = run.steps.length;
  for (let hop = 1, messages = first; hop <= hops && messages.length > 0; hop++) {
    const arriving = messages.filter(({ origin }) => reach.includes(origin.to)).slice(0, HOP_MAX);
    for (const [place, { origin }] of arriving.entries()) {
      const step = { does: 'deliver', message: origin } as const;
      const crashes = hop === hops && place === 0 && crashAfter !== undefined;
      run.take(crashes ? { ...step, crashAfter } : step);
    }
    messages = run.fresh();
  }
  return run.steps.length - before;
}
