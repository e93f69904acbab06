/** The playground of the site. Its address can name a story, as in `play.html#figure-8`, or the cluster of the home page. */
import { effect, signal } from '@preact/signals';
import { render, type VNode } from 'preact';
import type { Schedule } from '../../run/schedule.ts';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { prefersStill } from '../drawing/frames.ts';
import type { RecordedPrimer } from '../primer/primer.ts';
import { PrimerView } from '../primer/primer-view.tsx';
import { Reading } from '../primer/reading.ts';
import type { AnyStory } from '../stories/record.ts';
import { PlayView } from './play-view.tsx';
import { Playground, type PlaygroundView, viewOfStory } from './playground-app.tsx';
import type { PlaygroundState } from './playground-state.ts';
import { newPlayground } from './worker-runner.ts';

/** The data of the page. The stories have a file of their own, which the home page does not load. */
export interface SitePlay {
  /** The reference; `null` in a site for students. */
  readonly code: Bundle | null;
  /** The steps before the user takes over. */
  readonly opening: Schedule;
  /** The primers of the home page. */
  readonly primers: readonly RecordedPrimer[];
}

const TITLE = 'A Raft cluster';
/** Time stops after this many events, so that an unattended page does not compute for hours. */
const EVENTS_ALONE = 400;

const { code, opening, primers }: SitePlay = await (await fetch('assets/play.json')).json();
const wanted = location.hash.slice(1);

async function loadStories(): Promise<readonly AnyStory[]> {
  return (await fetch('assets/stories.json')).json();
}

async function app(): Promise<VNode> {
  const primer = primers.find(({ id }) => id === wanted);
  if (primer !== undefined) return <PrimerView reading={new Reading(primer)} exits={[]} />;
  const playground = code === null ? null : newPlayground('assets/worker.js');
  if (code !== null) playground?.load(code);
  if (wanted === 'home' && playground !== null) {
    start(playground);
    const absent = { beside: null, onSave: null, onStories: null };
    return (
      <main class="home-cluster" aria-label={TITLE}>
        <PlayView title={TITLE} playground={playground} compact {...absent} />
      </main>
    );
  }
  return (
    <Playground
      title={TITLE}
      playground={playground}
      beside={signal(null)}
      first={await firstView(playground)}
      loadStories={loadStories}
      openStory={self === top ? undefined : ({ id }) => top?.location.assign(pageOf(id))}
      openLab={() => top?.location.assign(new URL('lab.html', location.href))}
      save={null}
    />
  );
}

function pageOf(id: string): URL {
  return new URL(`stories/${id}.html`, location.href);
}

/** Shows the story that the URL names. Otherwise runs the cluster, or lists the stories if there is no Raft. */
async function firstView(playground: PlaygroundState | null): Promise<PlaygroundView> {
  const stories = await loadStories();
  const story = stories.find(({ id }) => id === wanted);
  if (story !== undefined) return viewOfStory(story);
  if (playground === null) return { does: 'choose', stories };
  start(playground);
  return { does: 'play' };
}

function start(playground: PlaygroundState): void {
  playground.open(opening);
  playground.isRunning.value = !prefersStill();
  restUntilUsed(playground);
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
render(await app(), document.getElementById('app') as HTMLElement);
