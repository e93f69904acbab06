/** A guided tour: the text of the scene above the picture. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Schedule } from '../../run/schedule.ts';
import { everyFrame } from '../drawing/frames.ts';
import { moveByKey, onKey } from '../drawing/keys.ts';
import { Lanes } from '../drawing/lanes.tsx';
import { Servers } from '../drawing/servers.tsx';
import { Step } from '../drawing/step.tsx';
import { Cited } from '../paper.tsx';
import { RingView } from '../ring/ring-view.tsx';
import { type PictureKind, ViewSwitch } from '../ring/view-switch.tsx';
import { SceneText } from './scene-text.tsx';
import type { Tour } from './tour.ts';

interface TourProps {
  readonly tour: Tour;
  /** Replays the steps so far on the page's Raft, for the user to continue; `null` if the page has no Raft. */
  readonly onTakeOver: ((schedule: Schedule) => void) | null;
  onEnd(): void;
}

export function TourView({ tour, onTakeOver, onEnd }: TourProps) {
  const { runView, story } = tour;
  const view = useSignal<PictureKind>('ring');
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
    <main class="story" aria-label={story.title}>
      <h1>
        {story.title}{' '}
        <small>
          <Cited text={story.paper} />
        </small>
      </h1>
      <div class="story-words">
        <Paragraph tour={tour} />
        <div class="story-buttons">
          <Pace tour={tour} onEnd={onEnd} />
          <span class="story-more">
            <ViewSwitch view={view} />
            {onTakeOver !== null && (
              <button type="button" onClick={() => onTakeOver(tour.soFar())}>
                Continue by hand
              </button>
            )}
            <button type="button" class="story-leave" onClick={onEnd}>
              All stories
            </button>
          </span>
        </div>
      </div>
      {view.value === 'ring' ? (
        <RingView runView={runView} focus={story.focus} shows={story.shows} />
      ) : (
        <div>
          <Lanes runView={runView} failure={null} />
          <div class="below">
            <Step runView={runView} />
            <Servers runView={runView} />
          </div>
        </div>
      )}
    </main>
  );
}

function Paragraph({ tour }: Pick<TourProps, 'tour'>) {
  const texts = [tour.scene.value.text, tour.result.value].filter((text) => text !== undefined);
  return (
    <p class="story-text" aria-live="polite">
      {texts.map((text) => (
        <span key={text} class="is-new">
          <SceneText text={text} />{' '}
        </span>
      ))}
    </p>
  );
}

function Pace({ tour, onEnd }: Omit<TourProps, 'onTakeOver'>) {
  const isOver = tour.isOver.value;
  return (
    <>
      <button type="button" disabled={tour.place.value === 0} onClick={() => tour.back()}>
        Back
      </button>
      <button type="button" class="main" onClick={() => (isOver ? onEnd() : tour.next())}>
        {isOver ? 'End' : 'Next'}
      </button>
      <button type="button" disabled={isOver} onClick={() => tour.toggle()}>
        {tour.isPlaying.value && !isOver ? 'Pause' : 'Play'}
      </button>
      <span>
        {tour.place.value + 1} of {tour.story.scenes.length}
      </span>
    </>
  );
}
