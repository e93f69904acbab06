/** The playground's controls for the whole cluster. */
import { type PlaygroundState, SERVERS, scheduleFor } from './playground-state.ts';
import { Speed } from './speed.tsx';

export function Controls({
  playground,
  onSave,
  onStories,
  onHelp,
}: {
  readonly playground: PlaygroundState;
  readonly onSave: (() => void) | null;
  onStories(): void;
  onHelp(): void;
}) {
  const schedule = playground.schedule.value;
  const current = playground.runView.current.value;
  const isPast = current !== null && current !== playground.runView.selection.value.moments.at(-1);
  return (
    <div class="bar">
      <div class="choices">
        <button
          type="button"
          disabled={!playground.canUndo.value}
          onClick={() => playground.undo()}
        >
          ↶ Undo
        </button>
        <button
          type="button"
          disabled={!playground.canRedo.value}
          onClick={() => playground.redo()}
        >
          ↷ Redo
        </button>
        {isPast && (
          <button type="button" onClick={() => playground.returnTo(current.event.n)}>
            Go back to this event
          </button>
        )}
        <button
          type="button"
          class="main"
          disabled={playground.failure.value !== null}
          onClick={() => playground.toggleTime()}
        >
          {playground.isRunning.value ? 'Stop time' : 'Let time run'}
        </button>
        <Speed playground={playground} />
        <label>
          Servers{' '}
          <select
            value={schedule.servers.length}
            onChange={({ currentTarget }) =>
              playground.open(scheduleFor(Number(currentTarget.value)))
            }
          >
            {SERVERS.map((_, at) => (
              <option key={SERVERS[at]} value={at + 1}>
                {at + 1}
              </option>
            ))}
          </select>
        </label>
        <button
          type="button"
          disabled={schedule.servers.length >= SERVERS.length}
          title="Starts a server that the leader can add to the cluster"
          onClick={() => playground.addServer()}
        >
          New server
        </button>
      </div>
      <div class="choices">
        <output>{playground.message.value}</output>
        <button
          type="button"
          disabled={playground.isSearching.value}
          onClick={() => playground.search()}
        >
          {playground.isSearching.value ? 'Searching…' : 'Find a way to break it'}
        </button>
        {onSave !== null && (
          <button type="button" disabled={schedule.steps.length === 0} onClick={onSave}>
            Save as a test
          </button>
        )}
        <button type="button" onClick={onStories}>
          Stories
        </button>
        <button type="button" aria-label="Help" onClick={onHelp}>
          ?
        </button>
      </div>
    </div>
  );
}
