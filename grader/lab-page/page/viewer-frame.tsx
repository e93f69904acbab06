/** The page in the iframe of `viewer-dialog.tsx`: the flight recorder, a story, or the playground on the student's code. */
import { signal } from '@preact/signals';
import { render } from 'preact';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import type { TraceLine } from '../../trace/lines.ts';
import type { FailureLocator } from '../../viewer/playground/faulty-code.tsx';
import {
  Playground,
  type PlaygroundView,
  viewOfStory,
} from '../../viewer/playground/playground-app.tsx';
import { newPlayground } from '../../viewer/playground/worker-runner.ts';
import { AnyRecorder } from '../../viewer/recorder/any-recorder.tsx';
import type { Flight } from '../../viewer/recorder/flight.ts';
import type { AnyStory } from '../../viewer/stories/record.ts';
import { IsolatedWorker } from '../engine/isolated-worker.ts';
import { LAB_FILES } from '../lab-site.ts';
import type { FrameContent } from './viewer-dialog.tsx';

const app = document.getElementById('app') as HTMLElement;
const playground = newPlayground(() => new IsolatedWorker(LAB_FILES.playgroundWorker));
const dialog = frameElement?.closest('dialog');

function showFlight({ traces, ...about }: Flight): void {
  const data = { about, shortest: linesOf(traces.shortest), whole: linesOf(traces.whole) };
  render(<AnyRecorder key={traces} data={data} />, app);
}

function linesOf(trace: string | null): readonly TraceLine[] | null {
  const lines = trace?.trimEnd().split('\n');
  return lines?.map((line): TraceLine => JSON.parse(line)) ?? null;
}

/** In the lab page, the viewer has no second Raft to show `beside` the first, and cannot `save`. */
const SHARED_PROPS = { beside: signal(null), loadStories, save: null };

function showPlayground(bundle: Bundle): void {
  playground.load(bundle);
  const title = 'Your Raft, step by step';
  const locate: FailureLocator = async (run) => {
    const { locateFailure } = await import('../engine/locate-failure.ts');
    return locateFailure(run, bundle);
  };
  render(<Playground {...{ title, playground, locate }} {...SHARED_PROPS} />, app);
}

async function showStory(title: string): Promise<void> {
  const stories = await loadStories();
  const story = stories.find((one) => one.title === title);
  const first: PlaygroundView = story ? viewOfStory(story) : { does: 'choose', stories };
  render(<Playground title={title} playground={null} first={first} {...SHARED_PROPS} />, app);
}

async function loadStories(): Promise<readonly AnyStory[]> {
  return await (await fetch(LAB_FILES.stories)).json();
}

addEventListener('message', ({ source, origin, data }: MessageEvent<FrameContent>) => {
  // A bundle is code, so only the lab page may send one.
  if (source !== parent || origin !== location.origin) return;
  if ('flight' in data) showFlight(data.flight);
  else if ('story' in data) void showStory(data.story);
  else showPlayground(data.bundle);
});

// Keys in an iframe do not reach the dialog around it. The viewer's own menus and dialogs close first.
addEventListener('keydown', ({ key, defaultPrevented }) => {
  const inner = document.querySelector('dialog[open], :popover-open, [role="menu"]');
  if (key === 'Escape' && !defaultPrevented && inner === null) dialog?.close();
});
dialog?.addEventListener('close', () => {
  playground.isRunning.value = false;
});
