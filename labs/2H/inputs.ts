/** Each kind of input arrives during each kind of write. One run plays most of a table, so a server does everything many times. */
import type { Setup } from '../../grader/index.ts';
import { aLeader, cluster, inTurns, oneAmongPuppets, take, without } from '../clusters.ts';
import type { Puppet, Unaddressed } from '../puppet.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { mustAccept } from '../shared/raft/changes.ts';
import { amongPuppets, type RealServer } from '../stage.ts';
import { Peers } from './peers.ts';
import { SETTLE_MS, stall } from './stage.ts';

/** Steps by their names in the trace. */
type Steps = Readonly<Record<string, () => unknown>>;
/** Each write is a preparation, and the step that begins it. */
type Writes = Readonly<Record<string, readonly [prepare: () => unknown, begin: () => unknown]>>;

/** Messages and writes take 1 ms, so that few timers fire by themselves. The state machine has no state. */
const QUICK: Partial<Setup> = {
  weather: { delay: [1, 1] },
  service: { machine: { initial: null, apply: () => ({ state: null, result: null }) } },
};

/** Any three seeds in a row play each pair of a write and an input twice: once with a crash, and once without. */
const ENDINGS = ['crash', 'no crash', 'skipped'] as const;

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 3,
  sometimes: ['applied'],
  setup: cluster(2),
};

export const inputs = scenarios(defaults, {
  '2H.12': {
    name: 'each-input-during-each-write',
    title: 'Any input can arrive during any write',
    story: `A server writes a term, a vote, entries or a snapshot, as follower, candidate and leader. During each write,
      it gets each kind of input, also late and repeated ones. Then it crashes, or its disk goes on. It leads many
      times, also after its stored log has become shorter.`,
    points: 8,
    setup: (random) => ({ ...oneAmongPuppets(5)(random), ...QUICK }),
    play(world) {
      const peers = new Peers(world);
      peers.mustFollow();
      playTable(peers.server, writesAmong(peers), inputsFrom(peers), () => {
        if (peers.server.role === 'leader') peers.reply(true);
        mustCommit(peers.server);
        peers.mustFollow();
      });
    },
  },
  '2H.13': {
    name: 'alone-and-disturbed',
    title: 'A server that is alone leads and commits, whatever arrives during its write',
    story: `A server has removed the only other one. It writes its vote or an entry, and gets timeouts, proposals and
      messages of the removed server. Then it crashes, or its disk goes on.`,
    seeds: 6,
    setup: (random) => ({ ...oneAmongPuppets(2)(random), ...QUICK }),
    play: amongPuppets((world, server, removed) => {
      const { id } = server;
      server.leadsWithEqualLogs();
      mustAccept(world, id, [id]);
      removed.replyTo({ votes: false, acks: false });
      world.agree('alone', { count: 1 });
      world.run(SETTLE_MS);
      const { timeout, proposal } = stepsOf(server);
      const refuse = (): void => {
        removed.enterTerm(server.newTerm());
        removed.deliver(rejection(removed.currentTerm));
      };
      const writes: Writes = {
        'its vote after a restart': [() => world.restart(id), timeout],
        'its vote after it has stepped down': [refuse, timeout],
        'an entry': [() => {}, proposal],
      };
      const inputs: Steps = {
        ...localInputs(server),
        'a request for a vote in its term': () => asks(removed, server.currentTerm),
        'a request for a vote in a new term': () => asks(removed, server.newTerm()),
        'a rejection in a new term': refuse,
      };
      playTable(server, writes, inputs, () => {
        world.expect(`${id} leads`, () => server.role === 'leader');
        mustCommit(server);
      });
    }),
  },
  '2H.14': {
    name: 'alone-with-a-rival',
    title: 'A server that is alone votes for itself, and so for nobody else',
    story: `A server is alone, adds another one, and loses that entry in a crash. Then both start an election in the
      same term.`,
    play(world) {
      world.agree('first');
      const rival = aLeader(world);
      const [alone] = take(1, without(world, rival));
      mustAccept(world, rival, [alone]);
      world.reach(`${alone} leads`, () => world.state(alone).role === 'leader');
      world.agree('alone', { count: 1 });
      world.run(200);
      const lost = stall(world, alone);
      mustAccept(world, alone, [alone, rival]);
      world.run(300);
      world.restart(alone);
      lost.drop();
      const disk = stall(world, alone);
      for (const server of [alone, rival]) world.goesOff(server, 'election');
      world.run(60);
      disk.release();
      world.run(200);
    },
  },
});

/** Plays the inputs during the writes, in random order. Half of the time, one write is then done, and two more inputs follow. */
function playTable(server: RealServer, writes: Writes, inputs: Steps, recover: () => void): void {
  const { world, id } = server;
  const all = Object.entries(inputs);
  const cells = Object.entries(writes)
    .flatMap((write) => all.map((input) => ({ write, input })))
    .map((cell, at) => ({ ...cell, ending: inTurns(ENDINGS, world.seed + at) }))
    .filter(({ ending }) => ending !== 'skipped');
  const give = ([name, step]: [string, () => unknown]): void => {
    world.record(`${id} gets ${name}`);
    step();
    world.run(3);
  };
  for (const { write, input, ending } of world.random.shuffle(cells)) {
    const [name, [prepare, begin]] = write;
    prepare();
    world.run(SETTLE_MS);
    const disk = stall(world, id);
    world.record(`${id} has to write ${name}`);
    begin();
    give(input);
    if (world.random.chance(0.5)) {
      for (const notice of disk.messages.slice(0, 1)) disk.deliver(notice);
      stepsOf(server).proposal();
      world.run(3);
      give(world.random.pick(all));
    }
    if (ending === 'crash') world.restart(id);
    disk.release();
    world.run(SETTLE_MS);
    recover();
  }
}

function writesAmong(peers: Peers): Writes {
  const { world, server } = peers;
  const { timeout, proposal, snapshot } = stepsOf(server);
  const nothing = (): void => {};
  const newTerm = (): void => {
    peers.newLeader();
    peers.append(0, 0);
  };
  const longLog = (): void => peers.append(6);
  /** The disk has a longer log than the new leader, and knows its term. */
  const outdated = (): void => {
    longLog();
    world.run(SETTLE_MS);
    newTerm();
  };
  const leadsAgain = (): void => {
    peers.electServer();
    peers.reply(false);
    for (let n = 0; n < 3; n += 1) proposal();
    world.run(SETTLE_MS);
    peers.mustFollow();
    peers.electServer();
  };
  const leadsAfterSnapshot = (): void => {
    outdated();
    peers.install();
    peers.mustFollow();
    peers.electServer();
    peers.reply(false);
  };
  const hasCommitted = (): void => {
    peers.electServer();
    proposal();
  };
  return {
    'a new term': [longLog, newTerm],
    'a vote in a new term': [timeout, () => peers.ask()],
    'a vote in a stored term': [() => peers.refuse(rejection), () => peers.ask({ isRival: true })],
    'its own vote': [nothing, timeout],
    'new entries': [nothing, () => peers.append(2)],
    'entries that replace a longer log': [outdated, () => peers.append(1)],
    'a snapshot beyond its log': [nothing, () => peers.install(3)],
    'a snapshot that replaces a longer log': [outdated, () => peers.install(2)],
    'its own snapshot': [nothing, snapshot],
    'an entry as leader, after its own entries were replaced': [leadsAgain, proposal],
    'an entry as leader, after a snapshot replaced a longer log': [leadsAfterSnapshot, proposal],
    'a configuration as leader': [hasCommitted, () => peers.changeServers()],
  };
}

function inputsFrom(peers: Peers): Steps {
  const { world, server } = peers;
  const ofNewLeader = (send: () => void) => (): void => {
    peers.newLeader();
    send();
  };
  return {
    ...localInputs(server),
    'a configuration': () => peers.changeServers(),
    'the last messages again': () => peers.repeat(4),
    'a heartbeat that commits': () => peers.commit(),
    'a late request with one entry': () => peers.append(0, 1),
    'more entries': () => peers.append(2),
    'a late snapshot': () => peers.install(0, 1),
    'a snapshot of the whole log': () => peers.install(),
    'a newer snapshot': () => peers.install(2),
    'entries of a new leader': ofNewLeader(() => peers.append()),
    'a snapshot of a new leader': ofNewLeader(() => peers.install()),
    'a request for a vote in its term': () => peers.ask({ isRival: true }),
    'a request for a vote in a new term': () => peers.ask(),
    'votes or acknowledgements': () => {
      peers.reply(true);
      world.goesOff(server.id, 'heartbeat');
    },
    'a denied vote in a new term': () =>
      peers.refuse((term) => ({ type: 'RequestVoteResponse', term, voteGranted: false })),
    'a rejection in a new term': () => peers.refuse(rejection),
    'a refused snapshot in a new term': () =>
      peers.refuse((term) => ({ type: 'InstallSnapshotResponse', term, matchIndex: 0 })),
  };
}

/** The inputs that are not messages. */
function localInputs(server: RealServer): Steps {
  const { timeout, proposal, snapshot } = stepsOf(server);
  return { 'a timeout': timeout, 'a proposal': proposal, 'a snapshot of its service': snapshot };
}

function stepsOf(server: RealServer): Record<'timeout' | 'proposal' | 'snapshot', () => unknown> {
  const { world, id } = server;
  return {
    timeout: () => world.goesOff(id, 'election') || world.goesOff(id, 'heartbeat'),
    proposal: () => world.propose(id, `at ${world.now} ms`),
    snapshot: () => server.state.lastApplied > 0 && world.takeSnapshot(id),
  };
}

function rejection(term: number): Unaddressed {
  return { type: 'AppendEntriesResponse', term, success: false, matchIndex: 0 };
}

function asks(candidate: Puppet, term: number): void {
  candidate.becomeCandidate(Math.max(term, candidate.currentTerm + 1));
  candidate.deliver(candidate.voteRequest());
}

/** Goal: a leader applies the entries of its term without another command, unless it steps down. */
function mustCommit(server: RealServer): void {
  const { world, id, lastIndex } = server;
  const term = world.lastTerm(id);
  const leads = (): boolean => server.role === 'leader' && server.currentTerm === term;
  world.expect(
    `${id} applies index ${lastIndex}`,
    () => !leads() || server.state.lastApplied >= lastIndex,
  );
}
