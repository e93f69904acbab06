/** Clients that never pause, clients that ask the wrong server, and followers that keep a leader busy. */

import type { Proposal, World } from '../../grader/index.ts';
import { showValue } from '../../grader/index.ts';
import type { Json } from '../../skeleton/contract/index.ts';
import { aLeader, allAgree, cluster, oneAmongPuppets } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { LIKE_PAYLOADS, MEDIUM_TEXT } from '../shared/extremes.ts';
import { heartbeatsAreRegular } from '../shared/raft/rules.ts';
import { amongPuppets, expectWhileSending, OFTEN } from '../stage.ts';
import { commandsAreData, loadDeposesNobody } from './rules.ts';

/** The command with this number. Some look like the content of an entry, some are equal, and some are long. */
function commandOf(number: number): Json {
  const odd: readonly Json[] = [...LIKE_PAYLOADS, 'again', 'again', MEDIUM_TEXT];
  return odd[number % 50] ?? number;
}

/** Rule: a leader gives each command a new index. This is checked at once, because a later stall would hide it. */
function mustHaveOwnIndex(world: World, proposal: Proposal, earlier: readonly Proposal[]): void {
  const { server, index, term, command } = proposal;
  if (!earlier.some((one) => one.index === index && one.term === term)) return;
  world.wrong(
    commandsAreData,
    `${server} accepted ${brief(command)} at index ${index}, which it had given to an earlier command`,
    server,
  );
}

/** Rule: each accepted command is applied at its index, unchanged, unless a later leader has replaced it. */
function mustApplyAsProposed(world: World, proposals: readonly Proposal[]): void {
  for (const { server, index, term, command } of proposals) {
    const entry = world.applied(server)[index - 1];
    if (world.state(server).currentTerm > term && entry?.term !== term) continue;
    const payload = entry?.payload;
    const found = payload?.kind === 'command' ? payload.command : payload;
    const isRight = payload?.kind === 'command' && isEqual(payload.command, command);
    if (!isRight) {
      const seen = `${server} accepted ${brief(command)} at index ${index}, and applied ${brief(found ?? null)} there`;
      world.wrong(commandsAreData, seen, server);
    }
  }
}

function isEqual(one: Json, other: Json): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function brief(command: Json): string {
  const text = showValue(command);
  return text.length <= 60 ? text : `${text.slice(0, 59)}…`;
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 1,
  seeds: 3,
  sometimes: [],
  setup: oneAmongPuppets(3, 5),
};

export const load = scenarios(defaults, {
  '2B.61': {
    name: 'steady-load',
    title: 'A leader remains leader while a command arrives every ten milliseconds',
    story: `For two and a half seconds the next command arrives before the followers have acknowledged the last one, so
      they always lack some entries. Some leaders treat each command as a heartbeat, but send it only to followers that
      have all earlier entries. Then the other followers hear nothing, and depose the leader. The commands are arbitrary
      JSON: some look like the content of a log entry, some are equal, and some are long. Raft must treat them all as
      opaque data.`,
    sometimes: ['elected', 'committed', 'applied'],
    setup: cluster(3),
    play(world) {
      world.agree('first');
      world.run(300);
      const leader = aLeader(world);
      const { currentTerm } = world.state(leader);
      const proposals: Proposal[] = [];
      for (let number = 0; number < 250; number += 1) {
        const proposal = world.propose(leader, commandOf(number));
        if (proposal !== null) mustHaveOwnIndex(world, proposal, proposals);
        if (proposal !== null) proposals.push(proposal);
        world.watch(10, loadDeposesNobody, () => {
          const newer = world.servers.find((one) => world.state(one).currentTerm > currentTerm);
          return newer === undefined
            ? null
            : `${newer} starts an election in term ${world.state(newer).currentTerm}, although ${leader} leads and no message is lost`;
        });
      }
      allAgree(world);
      mustApplyAsProposed(world, proposals);
    },
  },
  '2B.62': {
    name: 'clients-keep-asking',
    title: 'A server without a leader starts an election, even if clients keep sending it commands',
    story: `There is no leader, and a client sends a command every 40 milliseconds. The server rejects each one, and its
      election timer must keep running. Otherwise clients that are waiting for a leader prevent the servers from
      electing one. This also holds for a candidate whose election has failed.`,
    play: amongPuppets((world, server, leader) => {
      const asks = (): unknown => world.propose(server.id, 'is anybody there?');
      const what = `${server.id} starts an election, although a client asks it every ${OFTEN} ms`;
      expectWhileSending(world, what, () => server.currentTerm > 0, asks);
      leader.lead({ term: server.newTerm(3), entries: 1 });
      leader.appendEntries({ prevLogIndex: 0, count: 1 });
      expectWhileSending(world, what, () => server.currentTerm > leader.currentTerm, asks);
      const term = server.currentTerm;
      const again = `${server.id}, a candidate, starts another election, although a client asks it every ${OFTEN} ms`;
      expectWhileSending(world, again, () => server.currentTerm > term, asks);
    }),
  },
  '2B.68': {
    name: 'heartbeats-during-a-repair',
    title: 'A leader sends heartbeats to all followers while it repairs one follower’s log',
    story: `One follower lacks six hundred entries, and messages to it take 30 milliseconds. Its first rejections carry
      no conflict hints, but the later ones do. The other follower has all entries, and still needs heartbeats. A leader
      that restarts its heartbeat timer with each retry or each batch sends that follower no heartbeats, and is
      deposed.`,
    sometimes: ['elected'],
    setup: oneAmongPuppets(3),
    play: amongPuppets((world, server, other, behind) => {
      other.lead({ term: server.newTerm(), entries: 600 });
      other.appendEntries({ prevLogIndex: 0, count: 600 });
      const term = server.becomesLeader([other]);
      world.network.linkWeather(server.id, behind.id, { delay: [30, 30] });
      for (let round = 1; round <= 8; round += 1) {
        behind.replyTo({ acks: true, hints: round > 3 });
        const before = other.heard().length;
        world.run(120);
        if (server.role !== 'leader' || server.currentTerm !== term) {
          world.notReached(`${server.id} remains leader`);
        }
        if (other.heard().length > before) continue;
        const seen = `${other.id} gets no message for 120 ms while ${server.id} repairs the log of ${behind.id}`;
        world.breach(heartbeatsAreRegular, seen);
      }
    }),
  },
});
