/** The actions of a server as a row of buttons, for the table below the lanes. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { RingActions } from './actions.ts';

export function ActionButtons({
  server,
  actions,
}: {
  readonly server: ServerId;
  readonly actions: RingActions;
}) {
  return (
    <span class="actions">
      {actions.server?.(server).map(({ name, isPossible = true, run }) => (
        <button
          key={name}
          type="button"
          aria-label={`${name}: ${nameOf(server)}`}
          disabled={!isPossible}
          onClick={run}
        >
          {name}
        </button>
      ))}
    </span>
  );
}
