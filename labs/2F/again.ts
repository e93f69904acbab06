/** A server leads again. Nothing that is left from its earlier terms may change what it does. */
import { hasName, type World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { aLeader, QUIET } from '../clusters.ts';
import { scenarios } from '../scenarios.ts';
import { administered, real, settled } from '../shared/extended/admin.ts';
import {
  askForTransfer,
  defaults,
  keepsLeading,
  leads,
  loseRequestsOf,
  mustStepDown,
  mustTransfer,
  THREE_HEARTBEATS,
  THREE_TIMEOUTS,
} from '../shared/extended/steady.ts';
import { mustAccept, mustApply } from '../shared/raft/changes.ts';
import { heldTimeoutNow, mustAbort, mustHandOver, SLOW_ACK_MS } from './transfer.ts';

/** The ways in which the term of the leader `a` ends. `b` is the target of its transfer. */
const ENDINGS: Readonly<Record<string, (world: World, a: ServerId, b: ServerId) => void>> = {
  'hands over late'(world, a, b) {
    const held = heldTimeoutNow(world, a, b);
    keepsLeading(world, a, 250);
    held.release();
    world.expect(`the target ${b} becomes leader`, () => leads(world, b), THREE_TIMEOUTS);
  },
  'misses the election of its target'(world, a, b) {
    const repair = world.network.lose((m) => m.to === a && m.type === 'RequestVoteRequest');
    mustHandOver(world, a, b);
    repair();
  },
  'aborts a transfer, and is partitioned'(world, a, b) {
    const held = heldTimeoutNow(world, a, b);
    mustAbort(world, a, THREE_TIMEOUTS);
    held.drop();
    const repair = loseRequestsOf(world, ...othersThan(world, a));
    world.network.isolate(a);
    mustStepDown(world, a);
    world.network.heal();
    world.expect(`${a} becomes leader again`, () => leads(world, a));
    repair();
  },
  'loses its majority during a transfer'(world, a, b) {
    const held = world.network.hold((m) => hasName(m, 'TimeoutNow'));
    world.network.partition([a, b], othersThan(world, a, b));
    mustStepDown(world, a, () => askForTransfer(world, a, b));
    held.drop();
    // The grants of its earlier pre-votes and that of `b` are no majority.
    world.run(QUIET);
    world.network.heal();
  },
};

export const again = scenarios(defaults, {
  '2F.33': {
    name: 'second-time',
    title: 'A server that leads again keeps nothing from its earlier terms',
    story: `The same server leads again and again. Its terms end with a transfer that succeeds, is aborted or is
      unfinished. Each time it must win a new pre-vote, accept a command at once, deny pre-votes, and hand over to another
      target. That target's acknowledgement takes ${SLOW_ACK_MS} ms, and one request must be enough. At last, it must accept
      a configuration. Before all that, a target wins with late votes, and must step down without a majority.`,
    setup: administered(5),
    play(world) {
      const [a, b, c] = settled(world);
      mustCheckQuorumAfterSlowWin(world, a, b);
      mustLeadAgain(world, a);
      mustApply(world, real(world), 'at first');
      for (const [ending, end] of Object.entries(ENDINGS)) {
        world.record(`${a} ${ending}`);
        end(world, a, b);
        mustLeadAgain(world, a);
        mustBeSteady(world, a);
        mustHandOver(world, a, c);
        mustApply(world, real(world), `under ${c}`);
        mustTransfer(world, c, a);
        mustBeSteady(world, a);
      }
      mustAccept(world, a, othersThan(world, b));
    },
  },
});

function othersThan(world: World, ...servers: readonly ServerId[]): readonly ServerId[] {
  return real(world).filter((server) => !servers.includes(server));
}

/** Rule: a leader checks its quorum, also if the lease of its time as a follower has ended while it was a candidate. */
function mustCheckQuorumAfterSlowWin(world: World, leader: ServerId, target: ServerId): void {
  const repair = world.network.lose((m) => m.to === target && m.type === 'AppendEntriesRequest');
  world.run(50);
  const votes = world.network.hold((m) => m.type === 'RequestVoteResponse');
  askForTransfer(world, leader, target);
  world.run(12);
  repair();
  world.reach(`${target} gets a vote`, () => votes.messages[0]);
  world.run(110);
  votes.release();
  const winner = aLeader(world);
  world.network.isolate(winner);
  mustStepDown(world, winner);
  world.network.heal();
}

/** Goal: a server wins an election, unless it leads already. */
function mustLeadAgain(world: World, server: ServerId): void {
  if (world.leader() === server) return;
  mustApply(world, real(world), 'in between');
  const leader = aLeader(world);
  if (leader === server) return;
  const repair = loseRequestsOf(world, ...othersThan(world, server));
  world.restart(leader);
  world.expect(`${server} becomes leader again`, () => leads(world, server));
  repair();
}

/** Goal: a new leader accepts a command at once. Rule: it stays, although its former targets miss its heartbeats. */
function mustBeSteady(world: World, leader: ServerId): void {
  const what = `${leader} accepts a command, because its transfer ended with its term`;
  world.expect(what, () => world.propose(leader, 'at once'), 0);
  keepsLeading(world, leader, THREE_HEARTBEATS);
  const deaf = othersThan(world, leader).slice(0, 2);
  world.record(`the network loses all AppendEntries requests to ${deaf.join(' and ')}`);
  const repair = world.network.lose(
    (m) => deaf.includes(m.to) && m.type === 'AppendEntriesRequest',
  );
  keepsLeading(world, leader, QUIET);
  repair();
  keepsLeading(world, leader, THREE_HEARTBEATS);
}
