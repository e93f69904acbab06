/** The playground of the site. Its address can name a story: `play.html#figure-8`. */
import { effect, signal } from '@preact/signals';
import { render } from 'preact';
import type { Bundle } from '../../sandbox/bundle.ts';
import type { RecordedStory } from '../stories/record.ts';
import { Playground, type PlaygroundView } from './playground-app.tsx';
import type { Game } from './playground-state.ts';
import { Tour } from './tour.ts';
import { newGame } from './worker-runner.ts';

/** The data of the page. */
export interface SitePlay {
  readonly stories: readonly RecordedStory[];
  /** The reference; `null` in a site for students. */
  readonly code: Bundle | null;
}

const { stories, code }: SitePlay = await (await fetch('assets/play.json')).json();
const game = code === null ? null : newGame('assets/worker.js');
if (code !== null) game?.load(code);

/** The story that comes before the reader takes over, so that the cluster has a leader and a log. */
const BEGINNING = 'log-replication';
/** Time stops after this many events, so that an unattended page does not compute for hours. */
const EVENTS_ALONE = 400;

/** Shows the story that the URL names. Otherwise runs the cluster, or lists the stories if there is no Raft. */
function firstView(): PlaygroundView {
  const story = stories.find(({ id }) => id === location.hash.slice(1));
  if (story !== undefined) return { does: 'tell', tour: new Tour(story) };
  if (game === null) return { does: 'choose', stories };
  const beginning = stories.find(({ id }) => id === BEGINNING);
  if (beginning !== undefined) game.open(beginning.schedule);
  game.isRunning.value = true;
  restUntilUsed(game);
  return { does: 'play' };
}

/** Stops time after a while. The next step of the reader starts it again. */
function restUntilUsed(game: Game): void {
  let stoppedAt: number | null = null;
  const dispose = effect(() => {
    const { length } = game.schedule.value.steps;
    if (stoppedAt === null) {
      if (game.events.value.length < EVENTS_ALONE || !game.isRunning.peek()) return;
      stoppedAt = length;
      game.isRunning.value = false;
    } else if (length > stoppedAt) {
      game.isRunning.value = true;
      queueMicrotask(() => dispose());
    }
  });
}

document.body.classList.toggle('framed', self !== top);
render(
  <Playground
    title="A Raft cluster"
    game={game}
    beside={signal(null)}
    first={firstView()}
    loadStories={async () => stories}
    save={null}
  />,
  document.getElementById('app') as HTMLElement,
);
