/** Plays the inputs that lead to one cell of the decision table, under all rules of the lab. */
import type { Message, PersistentState, ServerState } from '../../../skeleton/contract/index.ts';
import { type Excuse, withExcuse } from '../../checkers/property.ts';
import type { Input } from '../../trace/event.ts';
import { playOnce } from '../play.ts';
import type { Scenario, Setup, World } from '../scenario.ts';
import type { FindOptions } from '../scenario-search.ts';
import type { RunResult } from '../verdict.ts';
import { SERVER } from './situation.ts';

/** Three of them are a majority without the server. */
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

/** The specification judges only the last input, because shorter paths have had the others. */
export function playPath(inputs: readonly Input[], options: FindOptions): PlayedPath {
  const { properties, sampledRule, excuse } = options;
  let [isLast, hasHabit] = [false, false];
  let end: PlayedPath['end'] = null;
  const scenario: Scenario = {
    ...{ id: options.scenario.id, name: 'table', title: '', story: '', kind: 'safety' },
    ...{ points: 0, seeds: 1, sometimes: [], setup: () => SETUP },
    play(world) {
      for (const [at, input] of inputs.entries()) {
        isLast = at === inputs.length - 1;
        give(world, input);
      }
      const sent = PEERS.flatMap((id) => world.puppet(id).heard);
      end = { state: world.state(SERVER), disk: world.disk(SERVER), sent };
    },
  };
  // A habit that has a rule of its own is not charged again.
  const noting: Excuse = (rule) => {
    hasHabit = true;
    return excuse?.(rule) ?? false;
  };
  const specification = sampledRule?.only(({ kind }) => isLast && !hasHabit && kind === 'step');
  const all = specification ? [...properties, specification] : properties;
  const result = playOnce({
    ...options,
    scenario,
    properties: excuse ? withExcuse(all, noting) : all,
  });
  return { result, end };
}

function give(world: World, input: Input): void {
  const { currentTerm } = world.state(SERVER);
  if (input.type === 'deliver') world.puppet(input.message.from).send(input.message);
  else if (input.type === 'clientRequest') world.propose(SERVER, input.command);
  else if (input.type === 'takeSnapshot') world.takeSnapshot(SERVER, input.index, input.data);
  else if (input.type === 'restart') world.restart(SERVER);
  else world.goesOff(SERVER, input.type === 'electionTimeout' ? 'election' : 'heartbeat');
  world.run(1);
  // A Raft may count the time of its elections with the other timer.
  if (input.type === 'electionTimeout' && world.state(SERVER).currentTerm === currentTerm)
    world.goesOff(SERVER, 'heartbeat');
  world.run(0);
}
