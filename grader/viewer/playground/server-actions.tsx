/** The playground's buttons for one server. */
import type { ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import { lastIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { leaderOf, type Picture, serverAt } from '../drawing/picture.ts';
import type { PlaygroundState } from './playground-state.ts';
import type { NewStep } from './protocol.ts';

export function ServerActions({
  playground,
  server,
  picture,
}: {
  readonly playground: PlaygroundState;
  readonly server: ServerId;
  readonly picture: Picture;
}) {
  const lane = picture.lanes.find((one) => one.server === server);
  if (lane === undefined) return null;
  const { state, armed } = serverAt(lane, Number.POSITIVE_INFINITY);
  const isIsolated = playground.isolated.value.has(server);
  const button = (name: string, onClick: () => void, isPossible: boolean) => (
    <button
      type="button"
      aria-label={`${name}: ${nameOf(server)}`}
      disabled={!isPossible || playground.failure.value !== null}
      onClick={onClick}
    >
      {name}
    </button>
  );
  const act = (name: string, step: NewStep, isPossible: boolean) =>
    button(name, () => playground.take(step), isPossible);
  const leader = leaderOf(
    picture.lanes.map((lane) => ({
      server: lane.server,
      ...serverAt(lane, Number.POSITIVE_INFINITY),
    })),
  );
  const members = leader === null ? [] : membersOf(leader.state, picture);
  const isMember = members.includes(server);
  const changed = isMember ? members.filter((one) => one !== server) : [...members, server];
  return (
    <span class="actions">
      {act('Time out', { does: 'electionTimeout', server }, armed.election !== undefined)}
      {act('Heartbeat', { does: 'heartbeatTimeout', server }, armed.heartbeat !== undefined)}
      {button('Propose', () => playground.propose(server), state !== null)}
      {act('Snapshot', { does: 'takeSnapshot', server, behind: 0 }, (state?.lastApplied ?? 0) > 0)}
      {state === null
        ? act('Restart', { does: 'restart', server }, true)
        : act('Crash', { does: 'crash', server }, true)}
      {act(
        isMember || leader === null ? 'Remove' : 'Add',
        { does: 'changeServers', server: leader?.server ?? server, servers: changed },
        leader !== null && changed.length > 0,
      )}
      <button
        type="button"
        aria-pressed={isIsolated}
        aria-label={`Partition: ${nameOf(server)}`}
        disabled={playground.failure.value !== null}
        onClick={() => playground.take({ does: 'partition', server })}
      >
        Partition
      </button>
    </span>
  );
}

/** The newest configuration of a server. */
function membersOf(state: ServerState, { run }: Picture): readonly ServerId[] {
  return configurationAt(state, lastIndex(state), run.initial).servers;
}
