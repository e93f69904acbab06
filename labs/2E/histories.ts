/** Logs in which the latest configuration is hard to find: far from the end, among many, or in place of another. */
import type { ServerId } from '../../skeleton/contract/index.ts';
import { inTurns, take } from '../clusters.ts';
import type { Puppet } from '../puppet.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { MANY } from '../shared/extremes.ts';
import { amongPuppets, applies, type RealServer } from '../stage.ts';
import { mustCountBy } from './snapshot-table.ts';
import { config, oneInClusterOf, withService } from './stage.ts';

/** The first N servers. The cluster starts with five. */
function firstServers({ world }: RealServer, count: number): readonly ServerId[] {
  return world.servers.slice(0, count);
}

/** Set-up: the real server gets a leader's whole log, and applies it. */
function getsLog(server: RealServer, leader: Puppet): void {
  const { lastIndex } = leader;
  applies(server, leader, { prevLogIndex: 0, count: lastIndex, leaderCommit: lastIndex });
}

/** Set-up: a leader adds the sixth server, and then appends this many commands. */
function getsCommandsAfterChange(server: RealServer, leader: Puppet, commands: number): void {
  leader.lead({ term: server.newTerm(), entries: 1 });
  leader.add(config(...firstServers(server, 6)));
  leader.addEntries(commands);
  getsLog(server, leader);
}

/** Set-up: a leader removes and adds the fifth server twenty times, and then adds the sixth. */
function getsManyChanges(server: RealServer, leader: Puppet): void {
  leader.lead({ term: server.newTerm(), entries: 1 });
  for (let times = 1; times <= 20; times += 1) {
    leader.add(config(...firstServers(server, 4)));
    leader.add(config(...firstServers(server, 5)));
  }
  leader.add(config(...firstServers(server, 6)));
  getsLog(server, leader);
}

/**
 * Set-up: an old leader removes the fifth server at index 5. The next leader replaces that entry, and adds the sixth
 * server at `index`.
 */
function getsAnotherChange(server: RealServer, leader: Puppet, index: number): void {
  const [, old] = take(2, server.peers);
  old.lead({ term: server.newTerm(), entries: 4 });
  old.add(config(...firstServers(server, 4)));
  old.appendEntries({ prevLogIndex: 0, count: old.lastIndex, leaderCommit: 1 });
  leader.lead({ term: server.newTerm(), log: old.log.slice(0, index - 2), entries: 1 });
  leader.add(config(...firstServers(server, 6)));
  leader.appendEntries({ prevLogIndex: index - 2, count: 2, leaderCommit: index - 1 });
}

/** A way to a log whose latest configuration has six servers. */
interface ConfigurationHistory {
  readonly remark: string;
  readonly restarts: boolean;
  arrange(server: RealServer, leader: Puppet): void;
}

const HISTORIES: readonly ConfigurationHistory[] = [
  // After a restart, no entry is known to be committed, and a simple Raft looks up the configuration for each of them.
  // So the longest log has no restart.
  ...[
    { commands: MANY, restarts: false },
    { commands: 300, restarts: false },
    { commands: 300, restarts: true },
  ].map(({ commands, restarts }) => ({
    remark: `${commands} commands follow the configuration.`,
    restarts,
    arrange: (server: RealServer, leader: Puppet) =>
      getsCommandsAfterChange(server, leader, commands),
  })),
  ...[false, true].map((restarts) => ({
    remark: 'The log has 41 configurations.',
    restarts,
    arrange: getsManyChanges,
  })),
  ...[3, 4, 5, 6].map((index) => ({
    remark: `A configuration at index ${index} replaces one at index 5.`,
    restarts: false,
    arrange: (server: RealServer, leader: Puppet) => getsAnotherChange(server, leader, index),
  })),
];

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 1,
  seeds: HISTORIES.length,
  sometimes: ['elected', 'committed'],
  setup: withService(oneInClusterOf(5, 2)),
};

export const histories = scenarios(defaults, {
  '2E.52': {
    name: 'long-histories',
    title: 'A server counts by its latest configuration, wherever that is in its log',
    story: `A cluster of five adds a sixth server. The seed chooses the rest of the log. Up to 1,030 commands follow the
      change, or forty changes come before it, or it replaces another change at a higher, the same or a lower index. The
      server may restart. Then it must win an election and commit a command with four of the six servers, and not with
      three.`,
    play: amongPuppets((world, server, leader) => {
      const { remark, restarts, arrange } = inTurns(HISTORIES, world.seed);
      world.record(remark);
      arrange(server, leader);
      if (restarts) world.restart(server.id);
      for (const peer of server.peers) peer.adoptLog(leader.log);
      mustCountBy(server, firstServers(server, 6));
    }),
  },
});
