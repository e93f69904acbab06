/**
 * Runs the exhaustive search (`exhaustive.ts`) on larger and larger "worlds". A world is a set of limits, such as three
 * servers, two terms and one command. If no schedule within these limits fails, the Raft is proved correct for that
 * world.
 */

import { counted } from '../../base/text/words.ts';
import { requestTo } from '../../trace/administrator.ts';
import type { Feature } from '../lab.ts';
import { ExhaustiveSearch, type SmallWorld } from './exhaustive.ts';
import type { BugSearchOptions, Search } from './search.ts';
import { type FailedSchedule, shrink } from './shrink.ts';

/** All worlds, from one that takes no time to one that no machine finishes. */
const WORLDS: readonly SmallWorld[] = [
  { servers: 1, terms: 2, commands: 2, restarts: 1 },
  { servers: 2, terms: 2, commands: 2, restarts: 1 },
  { servers: 3, terms: 1, commands: 1, restarts: 1 },
  { servers: 3, terms: 2, commands: 0, restarts: 0 },
  { servers: 4, terms: 1, commands: 1, restarts: 0 },
  { servers: 3, terms: 2, commands: 1, restarts: 0 },
  { servers: 3, terms: 2, commands: 1, restarts: 1 },
  { servers: 5, terms: 5, commands: 5, restarts: 5 },
];

const transfer = requestTo('s1', { name: 'TransferLeadership', body: { to: 's2' } });
const demotion = requestTo('s1', {
  name: 'Reconfigure',
  body: { voters: ['s2'], learners: ['s1'] },
});

/** The worlds of labs 2F and 2G. They are smaller, because pre-votes and leases multiply the states. */
const EXTENDED_WORLDS: readonly SmallWorld[] = [
  { servers: 1, terms: 2, commands: 2, restarts: 1, requests: [transfer] },
  { servers: 2, terms: 1, commands: 1, restarts: 0, requests: [transfer] },
  { servers: 2, terms: 1, commands: 1, restarts: 1, requests: [demotion] },
  { servers: 2, terms: 2, commands: 0, restarts: 0, requests: [transfer] },
  { servers: 3, terms: 1, commands: 0, restarts: 0, requests: [] },
  { servers: 2, terms: 2, commands: 1, restarts: 0, requests: [transfer] },
  { servers: 2, terms: 2, commands: 0, restarts: 0, requests: [demotion] },
  { servers: 3, terms: 1, commands: 0, restarts: 0, requests: [demotion] },
  { servers: 3, terms: 2, commands: 1, restarts: 1, requests: [transfer] },
];

/** The maximum number of states. A search with more states needs more memory than most machines have. */
const STATES_MAX = 1_000_000;
/** The number of states after which the search for the shortest run ends. */
const SHORTEST_STATES_MAX = 100_000;

/** Searches each world until a failure is found or all states are visited. */
export class WorldSearch implements Search {
  /** This search has no random runs, so it counts neither them nor their steps. */
  readonly runs = 0;
  readonly steps = 0;
  readonly proved: string[] = [];
  readonly unwritten = new Set<string>();
  readonly #options: BugSearchOptions;
  readonly #worlds: SmallWorld[];
  #search: ExhaustiveSearch | null = null;
  /** A failure found in this world. Once it is set, the search looks for the shortest failing run. */
  #failed: FailedSchedule | null = null;

  constructor(options: BugSearchOptions) {
    this.#options = options;
    this.#worlds = worldsOf(options.features);
    this.#beginNextWorld();
  }

  get progress(): string {
    if (this.#search === null) return 'all worlds are done';
    const { world, states } = this.#search;
    return `${counted(states, 'state')} with ${limitsOf(world)}`;
  }

  get isDone(): boolean {
    return this.#search === null || this.#search.states >= STATES_MAX;
  }

  advance(): FailedSchedule | null {
    const search = this.#search;
    if (search === null) return null;
    const failed = search.advance();
    // The second search of this world is under way. If it gives up, the failure of the first one is the result.
    if (this.#failed !== null) {
      const isOver = search.isDone || search.states > SHORTEST_STATES_MAX;
      return failed ?? (isOver ? this.#failed : null);
    }
    if (failed !== null) {
      this.#failed = shrink(failed.schedule, this.#options) ?? failed;
      this.#search = new ExhaustiveSearch(search.world, { ...this.#options, isShortest: true });
    } else if (search.isDone) {
      this.#recordProof(search);
      this.#beginNextWorld();
    }
    return null;
  }

  #beginNextWorld(): void {
    const world = this.#worlds.shift();
    this.#search = world === undefined ? null : new ExhaustiveSearch(world, this.#options);
  }

  /** Adds a sentence to `proved` about a world that was searched to its end without a failure. */
  #recordProof({ world, states, unwritten, isRepeatable }: ExhaustiveSearch): void {
    for (const handler of unwritten) this.unwritten.add(handler);
    if (states === 0) return; // No server can start.
    const limits = limitsOf(world);
    const harms = this.#options.harmOnly
      ? 'elects two leaders in one term or loses a committed entry'
      : 'breaks this Raft';
    const { past = [] } = this.#options;
    const except = past.length === 0 ? '' : `, apart from ${past.join(', ')}`;
    this.proved.push(
      isRepeatable
        ? `No schedule with ${limits} ${harms}${except}: ${counted(states, 'state')}.`
        : `Nothing is proved for ${limits}: a handler depends on random numbers or on variables outside its state.`,
    );
  }
}

/** Returns the worlds for a Raft with these features. For example, they have no restarts before lab 2C. */
function worldsOf(features: readonly Feature[]): SmallWorld[] {
  if (features.includes('joint')) return [...EXTENDED_WORLDS];
  if (features.includes('steady'))
    return EXTENDED_WORLDS.filter(({ requests }) => !requests?.includes(demotion));
  const worlds = WORLDS.map((world) => ({
    ...world,
    commands: features.includes('replication') ? world.commands : 0,
    restarts: features.includes('crashes') ? world.restarts : 0,
  }));
  // Some worlds are now equal, and each is needed only once.
  return [...new Map(worlds.map((world) => [limitsOf(world), world])).values()];
}

/** `3 servers, 2 terms, 1 command and 0 restarts` */
function limitsOf({ servers, terms, commands, restarts, requests = [] }: SmallWorld): string {
  const others = [
    counted(servers, 'server'),
    counted(terms, 'term'),
    counted(commands, 'command'),
    ...requests.map(({ name }) => `1 ${name}`),
  ];
  return `${others.join(', ')} and ${counted(restarts, 'restart')}`;
}
