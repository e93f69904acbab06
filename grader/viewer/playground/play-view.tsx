/** A cluster of the reader's own Raft, driven by hand. */
import { useEffect, useRef } from 'preact/hooks';
import { everyFrame } from '../drawing/frames.ts';
import { Help } from '../drawing/help.tsx';
import { moveByKey, onKey, RUN_KEYS } from '../drawing/keys.ts';
import { Lanes } from '../drawing/lanes.tsx';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import { Controls } from './controls.tsx';
import { Messages } from './messages.tsx';
import type { Game } from './playground-state.ts';
import type { TimedSchedule } from './protocol.ts';
import { ServerActions } from './server-actions.tsx';
import { changeSpeed } from './speed.tsx';

export function PlayView({
  title,
  game,
  beside,
  onSave,
  onStories,
}: {
  /** The heading while no rule is broken. */
  readonly title: string;
  readonly game: Game;
  /** Another Raft that gets the same steps. */
  readonly beside: Game | null;
  /** Saves a schedule as a test, and returns what happened. */
  readonly onSave: ((schedule: TimedSchedule) => Promise<string>) | null;
  onStories(): void;
}) {
  const { runView } = game;
  const help = useRef<HTMLDialogElement>(null);
  const showHelp = (): void => help.current?.showModal();
  useEffect(() => onKey((event) => playByKey(game, event, showHelp)), [game]);
  useEffect(() => everyFrame((ms) => game.pass(ms)), [game]);
  const { picture } = runView.selection.value;
  const failure = game.failedMoment.value;
  const isFine = failure === null && game.problem.value === null;
  return (
    <>
      <header class={isFine ? 'fine' : undefined}>
        <Heading title={title} game={game} />
        <Controls
          game={game}
          onStories={onStories}
          onHelp={showHelp}
          onSave={
            onSave === null
              ? null
              : async () => {
                  game.message.value = await onSave(game.schedule.value);
                }
          }
        />
      </header>
      <main>
        <Lanes runView={runView} failure={failure} changed={game.changed.value} />
        {beside !== null && (
          <section aria-label="The other Raft">
            <h2 class="beside">The other Raft, with the same steps</h2>
            <Lanes runView={beside.runView} failure={beside.failedMoment.value} />
          </section>
        )}
        <Messages game={game} />
        <div class="below play">
          <Servers
            runView={runView}
            now={game.now}
            entriesMax={6}
            actions={(server) => <ServerActions game={game} server={server} picture={picture} />}
          />
          <Step runView={runView} failure={failure} />
        </div>
      </main>
      <Help dialog={help} keys={KEYS} />
    </>
  );
}

function Heading({ title, game }: { readonly title: string; readonly game: Game }) {
  const problem = game.problem.value;
  const failure = game.failure.value;
  if (problem !== null) return <h1>✗ {problem}</h1>;
  if (failure === null) return <h1>{title}</h1>;
  if (failure.verdict === 'not written yet') return <h1>Not written yet: {failure.text}</h1>;
  return (
    <>
      <h1>✗ {failure.text}</h1>
      {failure.rule !== null && (
        <p class="seen">
          Rule: {failure.rule.sentence} <small>{failure.rule.paper}</small>
        </p>
      )}
    </>
  );
}

const KEYS = [
  ...RUN_KEYS,
  ['Z, Y', 'undo and redo'],
  ['P', 'start and stop time'],
  ['+ −', 'make time faster or slower'],
  ['?', 'this help'],
] as const;

function playByKey(game: Game, event: KeyboardEvent, showHelp: () => void): boolean {
  switch (event.key.toLowerCase()) {
    case 'z':
      game.undo();
      return true;
    case 'y':
      game.redo();
      return true;
    case 'p':
      game.toggleTime();
      return true;
    case '+':
    case '-':
      changeSpeed(game, event.key === '+' ? 1 : -1);
      return true;
    case '?':
      showHelp();
      return true;
    default:
      return moveByKey(game.runView, event);
  }
}
