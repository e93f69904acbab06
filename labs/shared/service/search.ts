/** The last scenario of each part of lab 3 looks for bugs that no other scenario was written for. */
import {
  Operations,
  type ServiceFeature,
  type ServiceScenario,
  serviceSearchOf,
} from '../../../grader/service/index.ts';
import { CONFUSABLE_KEYS, MISLEADING_STRINGS } from '../extremes.ts';
import { LIMITS, type ServiceDefaults, serviceCluster, serviceScenarios } from './scenarios.ts';
import { type Caller, put, type ServiceStage } from './stage.ts';

/** The budget of the search for each seed, in handler calls. */
const STEPS = { alone: 1_500, replicated: 3_000 };
const FAULTS = 4;

const FAULT_WORDS: Readonly<Record<ServiceFeature, string>> = {
  replication: 'One to five servers are partitioned, crash and change their leader.',
  limits: 'The limits are as low as 2 sessions and 1 entry.',
  reads: 'Reads go to old and new leaders.',
};

const LAZY_WORDS = `In further runs nothing happens unless the open call needs it, and calls go to the servers that know
  the least. These runs demand no progress.`;

/** Returns a lab's `search` scenario. It uses only the lab's features. */
export function serviceSearch(
  id: string,
  features: readonly ServiceFeature[],
): readonly ServiceScenario[] {
  const isReplicated = features.includes('replication');
  const limits = features.includes('limits') ? { limits: LIMITS } : {};
  const defaults: ServiceDefaults = {
    kind: 'safety',
    points: 20,
    seeds: 6,
    setup: (random) => {
      const hasNoops = isReplicated && random.chance(0.5);
      return serviceCluster(isReplicated ? [3, 5] : [1], { hasNoops, ...limits })(random);
    },
  };
  return serviceScenarios(defaults, {
    [id]: {
      name: 'search',
      title: 'A search finds no run that breaks a rule or leaves a call open',
      story: `The grader tries many short random runs. Packets are lost, late and repeated, timers fire at any moment,
        and apply lags. ${features.map((feature) => FAULT_WORDS[feature]).join(' ')} After each run the faults end,
        every call must return, and a new client reads each key. ${isReplicated ? LAZY_WORDS : ''} A random run with real
        timeouts follows.`,
      search: serviceSearchOf(features, isReplicated ? STEPS.replicated : STEPS.alone, {
        keyPairs: CONFUSABLE_KEYS,
        values: MISLEADING_STRINGS,
      }),
      play: (stage) => playStorm(stage, features),
    },
  });
}

/** A timed run. It takes no step of the ideal log, so it also runs on a student's Raft. */
function playStorm(stage: ServiceStage, features: readonly ServiceFeature[]): void {
  const { world } = stage;
  const { random } = world;
  const reads = features.includes('reads') ? 0.6 : 0.3;
  const operations = new Operations(random, { keys: ['x', 'y', 'z'], reads });
  const clients = [stage.client(), stage.client(), stage.client(), stage.client()];
  world.weather({ loss: 0.1, duplicate: 0.1, late: 0.05, delay: [1, 25] });
  for (let left = FAULTS; left > 0; left--) {
    stage.bustle(clients, operations, random.int(200, 1_200));
    if (features.includes('replication')) disturb(stage, random.pick(clients));
    if (!features.includes('limits')) continue;
    // Newcomers push the sessions of others out.
    stage.client().calls(put(`newcomer${left}`, 'a'));
  }
}

function disturb(stage: ServiceStage, client: Caller): void {
  const { world } = stage;
  const { random, servers } = world;
  const victim = world.leader() ?? random.pick(servers);
  const minority = [victim, ...random.shuffle(stage.others(victim))].slice(0, servers.length >> 1);
  stage.restart(servers.filter((server) => !world.server(server).isUp));
  random.pick([
    () => stage.isolate(...minority),
    () => stage.isolate(...minority),
    () => client.reaches(minority),
    () => world.take({ does: 'mend' }),
    () => world.take({ does: 'crash', node: victim }),
    () => stage.restart(),
  ])();
}
