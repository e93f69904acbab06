/** The playground: a cluster that the user drives by hand, and stories that the user can take over. */
import { type Signal, signal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { PrimerView } from '../primer/primer-view.tsx';
import { Reading } from '../primer/reading.ts';
import type { AnyStory } from '../stories/record.ts';
import { StoryList } from '../stories/story-list.tsx';
import { Tour } from '../stories/tour.ts';
import { TourView } from '../stories/tour-view.tsx';
import { PlayView } from './play-view.tsx';
import type { PlaygroundState } from './playground-state.ts';
import type { TimedSchedule } from './protocol.ts';

/**
 * The screens of the playground: the cluster (`play`), the list of stories (`choose`), a story that the user watches
 * (`tell`), and a primer, which is a story in which the user acts (`guide`).
 */
export type PlaygroundView =
  | { readonly does: 'play' }
  | { readonly does: 'choose'; readonly stories: readonly AnyStory[] }
  | { readonly does: 'tell'; readonly tour: Tour }
  | { readonly does: 'guide'; readonly reading: Reading };

export function viewOfStory(story: AnyStory): PlaygroundView {
  return 'chapters' in story
    ? { does: 'guide', reading: new Reading(story) }
    : { does: 'tell', tour: new Tour(story) };
}

export interface PlaygroundProps {
  /** The heading while no rule is broken. */
  readonly title: string;
  /** `null` if the page has no Raft, and only tells stories. */
  readonly playground: PlaygroundState | null;
  /** Another Raft that gets the same steps. */
  readonly beside: Signal<PlaygroundState | null>;
  /** The screen at the start. By default, the cluster. */
  readonly first?: PlaygroundView;
  loadStories(): Promise<readonly AnyStory[]>;
  /** Opens a story that the user has chosen. By default, it replaces the list. */
  readonly openStory?: ((story: AnyStory) => void) | undefined;
  /** Handles "Build it yourself" at the end of a primer. By default, that button opens the cluster. */
  readonly openLab?: () => void;
  /** Saves a schedule as a test, and returns what happened. */
  readonly save: ((schedule: TimedSchedule) => Promise<string>) | null;
}

export function Playground({
  title,
  playground,
  beside,
  first = { does: 'play' },
  loadStories,
  openStory,
  openLab,
  save,
}: PlaygroundProps) {
  const view = useRef(signal(first)).current;
  const choose = async (): Promise<void> => {
    view.value = { does: 'choose', stories: await loadStories() };
  };
  const play = (): void => {
    view.value = { does: 'play' };
  };
  const tell = (story: AnyStory): void => {
    view.value = viewOfStory(story);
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
          onChoose={openStory ?? tell}
          onClose={playground === null ? null : play}
        />
      );
    case 'guide':
      return (
        <PrimerView
          reading={value.reading}
          exits={[
            { name: 'Build it yourself', run: openLab ?? play },
            { name: 'More stories', run: choose },
          ]}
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
