/** The playground of the site. Its address can name a story: `play.html#figure-8`. */
import { effect, signal } from '@preact/signals';
import { render } from 'preact';
import type { Bundle } from '../../sandbox/bundle.ts';
import type { RecordedStory } from '../stories/record.ts';
import { Playground, type PlaygroundView } from './playground-app.tsx';
import type { PlaygroundState } from './playground-state.ts';
import { Tour } from './tour.ts';
import { newPlayground } from './worker-runner.ts';

/** The data of the page. */
export interface SitePlay {
  readonly stories: readonly RecordedStory[];
  /** The reference; `null` in a site for students. */
  readonly code: Bundle | null;
}

const { stories, code }: SitePlay = await (await fetch('assets/play.json')).json();
const playground = code === null ? null : newPlayground('assets/worker.js');
if (code !== null) playground?.load(code);

/** The story that comes before the user takes over, so that the cluster has a leader and a log. */
const BEGINNING = 'log-replication';
/** Time stops after this many events, so that an unattended page does not compute for hours. */
const EVENTS_ALONE = 400;

/** Shows the story that the URL names. Otherwise runs the cluster, or lists the stories if there is no Raft. */
function firstView(): PlaygroundView {
  const story = stories.find(({ id }) => id === location.hash.slice(1));
  if (story !== undefined) return { does: 'tell', tour: new Tour(story) };
  if (playground === null) return { does: 'choose', stories };
  const beginning = stories.find(({ id }) => id === BEGINNING);
  if (beginning !== undefined) playground.open(beginning.schedule);
  playground.isRunning.value = true;
  restUntilUsed(playground);
  return { does: 'play' };
}

/** Stops time after a while. The next step of the user starts it again. */
function restUntilUsed(playground: PlaygroundState): void {
  let stoppedAt: number | null = null;
  const dispose = effect(() => {
    const { length } = playground.schedule.value.steps;
    if (stoppedAt === null) {
      if (playground.events.value.length < EVENTS_ALONE || !playground.isRunning.peek()) return;
      stoppedAt = length;
      playground.isRunning.value = false;
    } else if (length > stoppedAt) {
      playground.isRunning.value = true;
      queueMicrotask(() => dispose());
    }
  });
}

document.body.classList.toggle('framed', self !== top);
render(
  <Playground
    title="A Raft cluster"
    playground={playground}
    beside={signal(null)}
    first={firstView()}
    loadStories={async () => stories}
    save={null}
  />,
  document.getElementById('app') as HTMLElement,
);
