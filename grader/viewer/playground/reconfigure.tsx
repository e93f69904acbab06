/** The button and the dialog in which the user chooses voters and learners. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import { hasAdministrator, requestTo } from '../../trace/administrator.ts';
import { emptyDisk, lastIndex } from '../../trace/log.ts';
import { votersOf } from '../../trace/voters.ts';
import { leaderOf } from '../drawing/picture.ts';
import { presentOf } from './play-actions.ts';
import { type PlaygroundState, realServersOf } from './playground-state.ts';

const PARTS = ['voter', 'learner', 'outside'] as const;
type ServerPart = (typeof PARTS)[number];

export function ReconfigureButton({ playground }: { readonly playground: PlaygroundState }) {
  /** The leader at the time when the dialog opened; `null` while it is closed. */
  const asked = useSignal<ServerId | null>(null);
  const { schedule, extensions, failure } = playground;
  if (!hasAdministrator(schedule.value) || !extensions.value.includes('joint')) return null;
  const leader = leaderOf(presentOf(playground).servers)?.server ?? null;
  const ask = (server: ServerId | null): void => {
    asked.value = server;
  };
  return (
    <>
      <button
        type="button"
        disabled={leader === null || failure.value !== null}
        onClick={() => ask(leader)}
      >
        Reconfigure
      </button>
      {asked.value !== null && (
        <Choice playground={playground} leader={asked.value} onClose={() => ask(null)} />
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
  const parts = useSignal(partsOf(playground));
  useLayoutEffect(() => {
    dialog.current?.showModal();
    return playground.suspend();
  }, [playground]);
  const servers = [...parts.value.keys()];
  const all = (part: ServerPart) => servers.filter((server) => parts.value.get(server) === part);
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
            {PARTS.map((part) => (
              <label key={part}>
                <input
                  type="radio"
                  name={server}
                  checked={parts.value.get(server) === part}
                  onChange={() => {
                    parts.value = new Map(parts.value).set(server, part);
                  }}
                />{' '}
                {part}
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

/** The part of each server in the leader's newest configuration. */
function partsOf(playground: PlaygroundState): ReadonlyMap<ServerId, ServerPart> {
  const schedule = playground.schedule.value;
  const log = leaderOf(presentOf(playground).servers)?.state ?? emptyDisk;
  const newest = configurationAt(log, lastIndex(log), schedule.initial);
  const partOf = (server: ServerId): ServerPart => {
    if (votersOf(newest, schedule).at(-1)?.includes(server)) return 'voter';
    return newest.servers.includes(server) ? 'learner' : 'outside';
  };
  return new Map(realServersOf(schedule).map((server) => [server, partOf(server)]));
}
