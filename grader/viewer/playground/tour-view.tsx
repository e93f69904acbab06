/** A guided tour: the text of the scene above the picture. */
import { useEffect } from 'preact/hooks';
import type { Schedule } from '../../run/schedule.ts';
import { everyFrame } from '../drawing/frames.ts';
import { moveByKey, onKey } from '../drawing/keys.ts';
import { Lanes } from '../drawing/lanes.tsx';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import type { Tour } from './tour.ts';

export function TourView({
  tour,
  onTakeOver,
  onEnd,
}: {
  readonly tour: Tour;
  /** Replays the steps so far on the page's Raft, for the user to continue; `null` if the page has no Raft. */
  readonly onTakeOver: ((schedule: Schedule) => void) | null;
  onEnd(): void;
}) {
  const { runView, story } = tour;
  useEffect(() => everyFrame((ms) => tour.pass(ms)), [tour]);
  useEffect(() => {
    return onKey((event) => {
      const key = event.key.toLowerCase();
      if (key === 'n') tour.next();
      else if (key === 'p') tour.toggle();
      else return moveByKey(runView, event);
      return true;
    });
  }, [tour]);
  return (
    <>
      <header class="fine">
        <p class="title">{story.paper}</p>
        <h1>{story.title}</h1>
        <p class="scene" aria-live="polite">
          {tour.scene.value.text}
        </p>
        <div class="bar">
          <div class="choices">
            <button type="button" disabled={tour.place.value === 0} onClick={() => tour.back()}>
              Back
            </button>
            <button
              type="button"
              class="main"
              onClick={() => (tour.isOver.value ? onEnd() : tour.next())}
            >
              {tour.isOver.value ? 'End' : 'Next'}
            </button>
            <button type="button" disabled={tour.isOver.value} onClick={() => tour.toggle()}>
              {tour.isPlaying.value && !tour.isOver.value ? 'Pause' : 'Play'}
            </button>
            <span>
              {tour.place.value + 1} of {story.scenes.length}
            </span>
          </div>
          <div class="choices">
            {onTakeOver !== null && (
              <button type="button" onClick={() => onTakeOver(tour.soFar())}>
                Continue by hand
              </button>
            )}
            <button type="button" onClick={onEnd}>
              All stories
            </button>
          </div>
        </div>
      </header>
      <main>
        <Lanes runView={runView} failure={null} />
        <div class="below">
          <Step runView={runView} />
          <Servers runView={runView} />
        </div>
      </main>
    </>
  );
}
