/**
 * Plays one path of the decision table: the list of inputs that brings a new server into one cell. The path becomes a
 * small scenario, in which puppets send the messages, so all rules of the lab judge it.
 */
import type { Message, PersistentState, ServerState } from '../../../skeleton/contract/index.ts';
import { type Excuse, withExcuse } from '../../checkers/property.ts';
import type { Input } from '../../trace/event.ts';
import { playOnce } from '../play.ts';
import type { Scenario, Setup, World } from '../scenario.ts';
import type { FindOptions } from '../scenario-search.ts';
import type { RunResult } from '../verdict.ts';
import { SERVER } from './situation.ts';

/** The four puppets. Three of them are a majority without the real server. */
export const PEERS: readonly string[] = ['s2', 's3', 's4', 's5'];

export const SETUP: Setup = {
  servers: Object.freeze([SERVER, ...PEERS]),
  puppets: PEERS,
  weather: { delay: [0, 0] },
  service: { machine: { initial: 0, apply: () => ({ state: 0, result: null }) } },
};

export interface PlayedPath {
  readonly result: RunResult;
  /** The server at the end, and all that it has sent; `null` if the run has failed. */
  readonly end: {
    readonly state: ServerState;
    readonly disk: PersistentState | null;
    readonly sent: readonly Message[];
  } | null;
}

/**
 * Gives a new server the inputs, one after another. The slow comparison with the specification (`sampledRule`) judges
 * only the last input, because each earlier one was the last of a shorter path.
 */
export function playPath(inputs: readonly Input[], options: FindOptions): PlayedPath {
  const { properties, sampledRule, excuse } = options;
  // The run sets these three while it goes on. The first two decide which steps the specification judges.
  let isLast = false;
  let hasBrokenHarmlessRule = false;
  let end: PlayedPath['end'] = null;
  const scenario: Scenario = {
    id: options.scenario.id,
    // A scenario must have these fields, but nobody sees or grades this one.
    name: 'table',
    title: '',
    story: '',
    kind: 'safety',
    points: 0,
    seeds: 1,
    sometimes: [],
    setup: () => SETUP,
    play(world) {
      for (const [at, input] of inputs.entries()) {
        isLast = at === inputs.length - 1;
        give(world, input);
      }
      const sent = PEERS.flatMap((id) => world.puppet(id).heard);
      end = { state: world.state(SERVER), disk: world.disk(SERVER), sent };
    },
  };
  // After an excused violation, the specification judges nothing more. It would charge the same mistake a second time.
  const noteAndExcuse: Excuse = (rule) => {
    hasBrokenHarmlessRule = true;
    return excuse?.(rule) ?? false;
  };
  const specification = sampledRule?.only(
    ({ kind }) => isLast && !hasBrokenHarmlessRule && kind === 'step',
  );
  const all = specification ? [...properties, specification] : properties;
  const result = playOnce({
    ...options,
    scenario,
    properties: excuse ? withExcuse(all, noteAndExcuse) : all,
  });
  return { result, end };
}

/** Gives the server one input, and waits until the puppets have received its messages. */
function give(world: World, input: Input): void {
  const { currentTerm } = world.state(SERVER);
  if (input.type === 'deliver') world.puppet(input.message.from).send(input.message);
  else if (input.type === 'clientRequest') world.propose(SERVER, input.command);
  else if (input.type === 'takeSnapshot') world.takeSnapshot(SERVER, input.index, input.data);
  else if (input.type === 'restart') world.restart(SERVER);
  else world.goesOff(SERVER, input.type === 'electionTimeout' ? 'election' : 'heartbeat');
  world.run(1); // A puppet's message takes one millisecond.
  // No election has begun. A Raft may start its elections from the heartbeat timer instead, so that one fires too.
  if (input.type === 'electionTimeout' && world.state(SERVER).currentTerm === currentTerm)
    world.goesOff(SERVER, 'heartbeat');
  world.run(0);
}
