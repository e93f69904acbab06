/**
 * The items of the playground's menus: what the user can do to a server, to a message in flight, and as the client.
 * Most items add one step to the playground's schedule.
 */

import type { ServerId } from '../../../skeleton/contract/index.ts';
import { keyOf } from '../../run/in-flight.ts';
import { hasAdministrator, isExtended, requestTo } from '../../trace/administrator.ts';
import { nameOf } from '../../trace/server-name.ts';
import { leaderOf } from '../drawing/picture.ts';
import {
  type ClickedMessage,
  isSameMessage,
  type RingAction,
  type RingActions,
} from '../ring/actions.ts';
import { type ClusterAtEvent, clusterAt } from '../ring/cluster-at.ts';
import type { Expected } from '../ring/traffic.ts';
import type { PlaygroundState } from './playground-state.ts';
import type { NewStep, TimedMessage } from './protocol.ts';

/**
 * Builds the menus for the cluster after its newest event. After a failure, all items are disabled. While the user looks
 * at the past, a server only offers to continue from there.
 */
export function actionsOf(playground: PlaygroundState): RingActions {
  const past = pastEventOf(playground);
  if (past !== null) {
    return { server: () => [{ name: 'Continue from here', run: () => playground.returnTo(past) }] };
  }
  const cluster = presentOf(playground);
  const unlessFailed = (actions: readonly RingAction[]): readonly RingAction[] =>
    playground.failure.value === null
      ? actions
      : actions.map((one) => ({ ...one, isPossible: false }));
  return {
    server: (server) => unlessFailed(serverActions(playground, cluster, server)),
    message: (clicked) => unlessFailed(messageActions(playground, cluster, clicked)),
    client: () => unlessFailed(clientActions(playground, cluster)),
    whileOpen: () => playground.suspend(),
  };
}

/** The cluster after the newest event. */
export function presentOf({ runView }: PlaygroundState): ClusterAtEvent {
  return clusterAt(runView.selection.value.picture, Number.POSITIVE_INFINITY);
}

/** The number of the event that the user looks at; `null` if it is the newest. */
export function pastEventOf({ runView: { current, selection } }: PlaygroundState): number | null {
  const moment = current.value;
  return moment === null || moment === selection.value.moments.at(-1) ? null : moment.event.n;
}

/** True if the user can add a step. A step follows the newest event, so that event must be the one on the screen. */
export function canAct(playground: PlaygroundState): boolean {
  return playground.failure.value === null && pastEventOf(playground) === null;
}

/** Lists the messages in flight for the ring, each with its time of arrival and whether the user holds it back. */
export function timetableOf({
  waiting,
  held,
}: PlaygroundState): readonly (TimedMessage & Expected)[] {
  return waiting.value.map((sent) => ({
    ...sent,
    nth: sent.origin.nth ?? 1,
    isHeld: held.value.has(keyOf(sent.origin)),
  }));
}

/** Returns a function that makes a menu item. The item takes one step when it is clicked, if `isPossible`. */
function stepAction(playground: PlaygroundState) {
  return (name: string, step: NewStep, isPossible = true): RingAction => ({
    name,
    isPossible,
    run: () => playground.take(step),
  });
}

function serverActions(
  playground: PlaygroundState,
  { servers, members }: ClusterAtEvent,
  server: ServerId,
): readonly RingAction[] {
  const schedule = playground.schedule.value;
  if (schedule.puppets.includes(server)) return [];
  const { state = null, armed = {} } = servers.find((one) => one.server === server) ?? {};
  const act = stepAction(playground);
  const leader = leaderOf(servers);
  const isMember = members.includes(server);
  const toggledMembers = isMember ? members.filter((one) => one !== server) : [...members, server];
  const isIsolated = playground.isolated.value.has(server);
  // In the extended Raft (lab 2F), a follower's heartbeat timer measures its lease: the time for which it trusts its
  // leader and denies pre-votes.
  const hasLease = isExtended(schedule) && state?.role === 'follower';
  // Requests go to the leader. Without one, `receiver` is only a placeholder, and their items are disabled.
  const receiver = leader?.server ?? server;
  const message = requestTo(receiver, {
    name: 'TransferLeadership',
    body: { to: server },
  });
  const canTransfer = receiver !== server;
  const transfer = act('Make leader', { does: 'say', message }, canTransfer);
  const hasApplied = (state?.lastApplied ?? 0) > 0;
  return [
    state === null
      ? act('Restart', { does: 'restart', server })
      : act('Crash', { does: 'crash', server }),
    act(isIsolated ? 'Reconnect' : 'Partition', { does: 'partition', server }, servers.length > 1),
    {
      name: 'Propose',
      isPossible: state !== null,
      run: () => playground.propose(server),
    },
    act('Time out', { does: 'electionTimeout', server }, armed.election !== undefined),
    act(
      hasLease ? 'End lease' : 'Heartbeat',
      { does: 'heartbeatTimeout', server },
      armed.heartbeat !== undefined,
    ),
    act('Snapshot', { does: 'takeSnapshot', server, behind: 0 }, hasApplied),
    act(
      isMember ? 'Remove' : 'Add',
      { does: 'changeServers', server: receiver, servers: toggledMembers },
      leader !== null && toggledMembers.length > 0,
    ),
    ...(hasAdministrator(schedule) ? [transfer] : []),
  ];
}

function messageActions(
  playground: PlaygroundState,
  { servers }: ClusterAtEvent,
  clicked: ClickedMessage,
): readonly RingAction[] {
  const message = timetableOf(playground).find((one) => isSameMessage(one, clicked))?.origin;
  if (message === undefined) return [];
  const act = stepAction(playground);
  const key = keyOf(message);
  const isUp = servers.some(({ server, state }) => server === message.to && state !== null);
  return [
    act('Deliver', { does: 'deliver', message }, isUp),
    act('Lose', { does: 'lose', message }),
    {
      name: playground.held.value.has(key) ? 'Release' : 'Hold',
      run: () => playground.toggleHold(key),
    },
    act(
      `Crash ${nameOf(message.to)} after its first effect`,
      { does: 'deliver', message, crashAfter: 1 },
      isUp,
    ),
  ];
}

/** Offers to send a command to each server. The leader comes first. */
function clientActions(
  playground: PlaygroundState,
  { servers }: ClusterAtEvent,
): readonly RingAction[] {
  const leads = ({ state }: (typeof servers)[number]): number => Number(state?.role === 'leader');
  return servers
    .filter(({ isPuppet }) => !isPuppet)
    .toSorted((one, other) => leads(other) - leads(one))
    .map(({ server, state }) => ({
      name: `Send a command to ${nameOf(server)}${state?.role === 'leader' ? ', a leader' : ''}`,
      isPossible: state !== null,
      run: () => playground.propose(server),
    }));
}
