/** The page in the iframe of `viewer-dialog.tsx`: the flight recorder, or the playground on the student's code. */
import { signal } from '@preact/signals';
import { render } from 'preact';
import type { Bundle } from '../../sandbox/bundle.ts';
import type { TraceLine } from '../../trace/lines.ts';
import { Playground } from '../../viewer/playground/playground-app.tsx';
import { newPlayground } from '../../viewer/playground/worker-runner.ts';
import type { Flight } from '../../viewer/recorder/flight.ts';
import { Recorder } from '../../viewer/recorder/recorder-view.tsx';
import { LAB_FILES } from '../lab-site.ts';
import type { FrameContent } from './viewer-dialog.tsx';

const app = document.getElementById('app') as HTMLElement;
const playground = newPlayground(LAB_FILES.playgroundWorker);
const dialog = frameElement?.closest('dialog');

function showFlight({ traces, ...about }: Flight): void {
  const data = { about, shortest: linesOf(traces.shortest), whole: linesOf(traces.whole) };
  render(<Recorder key={traces} data={data} />, app);
}

function linesOf(trace: string | null): readonly TraceLine[] | null {
  return trace === null
    ? null
    : trace
        .trimEnd()
        .split('\n')
        .map((line): TraceLine => JSON.parse(line));
}

function showPlayground(bundle: Bundle): void {
  playground.load(bundle);
  render(
    <Playground
      title="Your Raft, step by step"
      playground={playground}
      beside={signal(null)}
      loadStories={async () => (await fetch(LAB_FILES.stories)).json()}
      save={null}
    />,
    app,
  );
}

addEventListener('message', ({ source, origin, data }: MessageEvent<FrameContent>) => {
  // A bundle is code, so only the lab page may send one.
  if (source !== parent || origin !== location.origin) return;
  if ('flight' in data) showFlight(data.flight);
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
