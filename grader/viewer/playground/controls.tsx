/** The playground's controls for the whole cluster. */
import { type Game, SERVERS, scheduleFor } from './playground-state.ts';
import { Speed } from './speed.tsx';

export function Controls({
  game,
  onSave,
  onStories,
  onHelp,
}: {
  readonly game: Game;
  readonly onSave: (() => void) | null;
  onStories(): void;
  onHelp(): void;
}) {
  const schedule = game.schedule.value;
  const current = game.runView.current.value;
  const isPast = current !== null && current !== game.runView.selection.value.moments.at(-1);
  return (
    <div class="bar">
      <div class="choices">
        <button type="button" disabled={!game.canUndo.value} onClick={() => game.undo()}>
          ↶ Undo
        </button>
        <button type="button" disabled={!game.canRedo.value} onClick={() => game.redo()}>
          ↷ Redo
        </button>
        {isPast && (
          <button type="button" onClick={() => game.returnTo(current.event.n)}>
            Go back to this event
          </button>
        )}
        <button
          type="button"
          class="main"
          disabled={game.failure.value !== null}
          onClick={() => game.toggleTime()}
        >
          {game.isRunning.value ? 'Stop time' : 'Let time run'}
        </button>
        <Speed game={game} />
        <label>
          Servers{' '}
          <select
            value={schedule.servers.length}
            onChange={({ currentTarget }) => game.open(scheduleFor(Number(currentTarget.value)))}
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
          onClick={() => game.addServer()}
        >
          New server
        </button>
      </div>
      <div class="choices">
        <output>{game.message.value}</output>
        <button type="button" disabled={game.isSearching.value} onClick={() => game.search()}>
          {game.isSearching.value ? 'Searching…' : 'Find a way to break it'}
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
