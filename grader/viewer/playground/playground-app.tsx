/** The playground: a cluster that the user drives by hand, and stories that the user can take over. */
import { type Signal, signal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import type { RecordedStory } from '../stories/record.ts';
import { PlayView } from './play-view.tsx';
import type { PlaygroundState } from './playground-state.ts';
import type { TimedSchedule } from './protocol.ts';
import { StoryList } from './story-list.tsx';
import { Tour } from './tour.ts';
import { TourView } from './tour-view.tsx';

export type PlaygroundView =
  | { readonly does: 'play' }
  | { readonly does: 'choose'; readonly stories: readonly RecordedStory[] }
  | { readonly does: 'tell'; readonly tour: Tour };

export interface PlaygroundProps {
  /** The heading while no rule is broken. */
  readonly title: string;
  /** `null` if the page has no Raft, and only tells stories. */
  readonly playground: PlaygroundState | null;
  /** Another Raft that gets the same steps. */
  readonly beside: Signal<PlaygroundState | null>;
  readonly first?: PlaygroundView;
  loadStories(): Promise<readonly RecordedStory[]>;
  /** Saves a schedule as a test, and returns what happened. */
  readonly save: ((schedule: TimedSchedule) => Promise<string>) | null;
}

export function Playground({
  title,
  playground,
  beside,
  first = { does: 'play' },
  loadStories,
  save,
}: PlaygroundProps) {
  const view = useRef(signal(first)).current;
  const choose = async (): Promise<void> => {
    view.value = { does: 'choose', stories: await loadStories() };
  };
  const play = (): void => {
    view.value = { does: 'play' };
  };
  const { value } = view;
  switch (value.does) {
    case 'play':
      if (playground === null) return null;
      return (
        <PlayView
          title={title}
          playground={playground}
          beside={beside.value}
          onSave={save}
          onStories={choose}
        />
      );
    case 'choose':
      return (
        <StoryList
          stories={value.stories}
          onChoose={(story) => {
            view.value = { does: 'tell', tour: new Tour(story) };
          }}
          onClose={playground === null ? null : play}
        />
      );
    case 'tell':
      return (
        <TourView
          tour={value.tour}
          onEnd={choose}
          onTakeOver={
            playground === null
              ? null
              : (schedule) => {
                  playground.open(schedule);
                  play();
                }
          }
        />
      );
  }
}
