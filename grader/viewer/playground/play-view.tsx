/** A cluster of the user's own Raft, driven by hand. */
import { useEffect, useRef } from 'preact/hooks';
import { everyFrame } from '../drawing/frames.ts';
import { Help } from '../drawing/help.tsx';
import { moveByKey, onKey, RUN_KEYS } from '../drawing/keys.ts';
import { Lanes } from '../drawing/lanes.tsx';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import { Controls } from './controls.tsx';
import { Messages } from './messages.tsx';
import type { PlaygroundState } from './playground-state.ts';
import type { TimedSchedule } from './protocol.ts';
import { ServerActions } from './server-actions.tsx';
import { changeSpeed } from './speed.tsx';

export function PlayView({
  title,
  playground,
  beside,
  onSave,
  onStories,
}: {
  /** The heading while no rule is broken. */
  readonly title: string;
  readonly playground: PlaygroundState;
  /** Another Raft that gets the same steps. */
  readonly beside: PlaygroundState | null;
  /** Saves a schedule as a test, and returns what happened. */
  readonly onSave: ((schedule: TimedSchedule) => Promise<string>) | null;
  onStories(): void;
}) {
  const { runView } = playground;
  const help = useRef<HTMLDialogElement>(null);
  const showHelp = (): void => help.current?.showModal();
  useEffect(() => onKey((event) => playByKey(playground, event, showHelp)), [playground]);
  useEffect(() => everyFrame((ms) => playground.pass(ms)), [playground]);
  const { picture } = runView.selection.value;
  const failure = playground.failedMoment.value;
  const isFine = failure === null && playground.problem.value === null;
  return (
    <>
      <header class={isFine ? 'fine' : undefined}>
        <Heading title={title} playground={playground} />
        <Controls
          playground={playground}
          onStories={onStories}
          onHelp={showHelp}
          onSave={
            onSave === null
              ? null
              : async () => {
                  playground.message.value = await onSave(playground.schedule.value);
                }
          }
        />
      </header>
      <main>
        <Lanes runView={runView} failure={failure} changed={playground.changed.value} />
        {beside !== null && (
          <section aria-label="The other Raft">
            <h2 class="beside">The other Raft, with the same steps</h2>
            <Lanes runView={beside.runView} failure={beside.failedMoment.value} />
          </section>
        )}
        <Messages playground={playground} />
        <div class="below play">
          <Servers
            runView={runView}
            now={playground.now}
            entriesMax={6}
            actions={(server) => (
              <ServerActions playground={playground} server={server} picture={picture} />
            )}
          />
          <Step runView={runView} failure={failure} />
        </div>
      </main>
      <Help dialog={help} keys={KEYS} />
    </>
  );
}

function Heading({
  title,
  playground,
}: {
  readonly title: string;
  readonly playground: PlaygroundState;
}) {
  const problem = playground.problem.value;
  const failure = playground.failure.value;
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

function playByKey(
  playground: PlaygroundState,
  event: KeyboardEvent,
  showHelp: () => void,
): boolean {
  switch (event.key.toLowerCase()) {
    case 'z':
      playground.undo();
      return true;
    case 'y':
      playground.redo();
      return true;
    case 'p':
      playground.toggleTime();
      return true;
    case '+':
    case '-':
      changeSpeed(playground, event.key === '+' ? 1 : -1);
      return true;
    case '?':
      showHelp();
      return true;
    default:
      return moveByKey(playground.runView, event);
  }
}
