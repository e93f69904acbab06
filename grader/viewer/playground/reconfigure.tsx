/** The button and the dialog in which the user chooses voters and learners. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import { hasAdministrator, requestTo } from '../../trace/administrator.ts';
import { emptyDisk, lastIndex } from '../../trace/log.ts';
import { votersOf } from '../../trace/voters.ts';
import { leaderOf } from '../drawing/picture.ts';
import { realServersOf } from './clusters.ts';
import { canAct, presentOf } from './play-actions.ts';
import type { PlaygroundState } from './playground-state.ts';

const STANDINGS = ['voter', 'learner', 'outside'] as const;
type ServerStanding = (typeof STANDINGS)[number];

export function ReconfigureButton({ playground }: { readonly playground: PlaygroundState }) {
  /** The leader at the time when the dialog opened; `null` while it is closed. */
  const askedLeader = useSignal<ServerId | null>(null);
  const { schedule, extensions } = playground;
  if (!hasAdministrator(schedule.value) || !extensions.value.includes('joint')) return null;
  const leader = leaderOf(presentOf(playground).servers)?.server ?? null;
  const ask = (server: ServerId | null): void => {
    askedLeader.value = server;
  };
  return (
    <>
      <button
        type="button"
        disabled={leader === null || !canAct(playground)}
        onClick={() => ask(leader)}
      >
        Reconfigure
      </button>
      {askedLeader.value !== null && (
        <Choice playground={playground} leader={askedLeader.value} onClose={() => ask(null)} />
      )}
    </>
  );
}

interface ChoiceProps {
  readonly playground: PlaygroundState;
  readonly leader: ServerId;
  onClose(): void;
}

function Choice({ playground, leader, onClose }: ChoiceProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const standings = useSignal(standingsOf(playground));
  useLayoutEffect(() => {
    dialog.current?.showModal();
    return playground.suspend();
  }, [playground]);
  const servers = [...standings.value.keys()];
  const all = (standing: ServerStanding) =>
    servers.filter((server) => standings.value.get(server) === standing);
  const body = { voters: all('voter'), learners: all('learner') };
  const send = (): void =>
    playground.take({ does: 'say', message: requestTo(leader, { name: 'Reconfigure', body }) });
  return (
    <dialog
      ref={dialog}
      class="reconfigure"
      aria-labelledby="reconfigure"
      onClose={onClose}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <h2 id="reconfigure">Voters and learners</h2>
      <p>
        Choose at least one voter. While time runs, the administrator repeats its request until the
        change is complete.
      </p>
      <form method="dialog" onSubmit={send}>
        {servers.map((server) => (
          <div key={server} role="radiogroup" aria-label={server}>
            <b>{server}</b>
            {STANDINGS.map((standing) => (
              <label key={standing}>
                <input
                  type="radio"
                  name={server}
                  checked={standings.value.get(server) === standing}
                  onChange={() => {
                    standings.value = new Map(standings.value).set(server, standing);
                  }}
                />{' '}
                {standing}
              </label>
            ))}
          </div>
        ))}
        <button type="submit" class="main" disabled={body.voters.length === 0}>
          Ask {leader}
        </button>{' '}
        <button type="button" onClick={() => dialog.current?.close()}>
          Cancel
        </button>
      </form>
    </dialog>
  );
}

/** Whether each server is a voter, a learner or outside, in the leader's newest configuration. */
function standingsOf(playground: PlaygroundState): ReadonlyMap<ServerId, ServerStanding> {
  const schedule = playground.schedule.value;
  const log = leaderOf(presentOf(playground).servers)?.state ?? emptyDisk;
  const newest = configurationAt(log, lastIndex(log), schedule.initial);
  const standingOf = (server: ServerId): ServerStanding => {
    // A joint configuration has two lists of voters. The last one is the new one.
    if (votersOf(newest, schedule).at(-1)?.includes(server)) return 'voter';
    return newest.servers.includes(server) ? 'learner' : 'outside';
  };
  return new Map(realServersOf(schedule).map((server) => [server, standingOf(server)]));
}
