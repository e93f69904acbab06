/** The playground: a cluster that the user drives by hand, and stories that the user can take over. */

import { type Signal, signal } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { TimedSchedule } from '../../run/timed-schedule.ts';
import { keepForBack, type ViewFields } from '../address.ts';
import { useAddress } from '../addressed-view.ts';
import { PrimerView } from '../primer/primer-view.tsx';
import { Reading } from '../primer/reading.ts';
import type { RingAction } from '../ring/actions.ts';
import type { AnyStory } from '../stories/record.ts';
import { StoryList } from '../stories/story-list.tsx';
import { Tour } from '../stories/tour.ts';
import { TourView } from '../stories/tour-view.tsx';
import { type FailureLocator, FaultyCode } from './faulty-code.tsx';
import { PlayView } from './play-view.tsx';
import type { PlaygroundState } from './playground-state.ts';
import { RunSharing } from './run-sharing.ts';
import { OpenDialog, SharingItems, SharingNotices } from './sharing-controls.tsx';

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
  /** A lasting warning of the page; empty if there is none. */
  readonly warning?: Signal<string>;
  /** The run at the start. */
  readonly run?: TimedSchedule | null;
  /** The screen at the start. By default, the cluster. */
  readonly first?: PlaygroundView;
  loadStories(): Promise<readonly AnyStory[]>;
  /** Opens a story that the user has chosen. By default, it replaces the list. */
  readonly openStory?: ((story: AnyStory) => void) | undefined;
  /** Handles "Build it yourself" at the end of a primer. By default, that button opens the cluster. */
  readonly openLab?: () => void;
  /** Further buttons at the end of a primer. */
  readonly exits?: readonly RingAction[];
  /** Absent if the Raft is not the user's own. */
  readonly locate?: FailureLocator;
  /** Saves a schedule as a test, and returns what happened. */
  readonly save: ((schedule: TimedSchedule) => Promise<string>) | null;
}

export function Playground(props: PlaygroundProps) {
  const { playground, first = { does: 'play' }, loadStories, openStory, openLab } = props;
  const view = useRef(signal(first)).current;
  const sharing = useMemo(() => playground && new RunSharing(playground), [playground]);
  useAddress({
    fields: () => ({ ...sharing?.fields(), ...fieldsOf(view.value) }),
    async restore(fields) {
      sharing?.restore(fields);
      view.value = (await viewAt(fields, props)) ?? first;
    },
  });
  useLayoutEffect(() => {
    if (props.run) sharing?.open(props.run);
  }, []);
  const goTo = (next: PlaygroundView): void => {
    keepForBack();
    view.value = next;
  };
  const choose = async (): Promise<void> => goTo({ does: 'choose', stories: await loadStories() });
  const play = (): void => goTo({ does: 'play' });
  const tell = (story: AnyStory): void => goTo(viewOfStory(story));
  const { value } = view;
  switch (value.does) {
    case 'play':
      if (playground === null || sharing === null) return null;
      return (
        <ClusterScreen {...props} playground={playground} sharing={sharing} onStories={choose} />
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
            ...(props.exits ?? []),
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
                  play();
                  playground.open(schedule);
                }
          }
        />
      );
  }
}

/** The fields of the address. `screen` is `cluster`, `stories` or the id of a story. */
function fieldsOf(view: PlaygroundView): ViewFields {
  switch (view.does) {
    case 'play':
      return { screen: 'cluster' };
    case 'choose':
      return { screen: 'stories' };
    case 'guide':
      return { screen: view.reading.primer.id, ...view.reading.fields() };
    case 'tell':
      return { screen: view.tour.story.id, ...view.tour.fields() };
  }
}

/** The screen that an address describes; `null` if this page has no such screen. */
async function viewAt(
  fields: ViewFields,
  { playground, loadStories }: PlaygroundProps,
): Promise<PlaygroundView | null> {
  const { screen } = fields;
  if (screen === 'cluster') return playground && { does: 'play' };
  const stories = await loadStories();
  if (screen === 'stories') return { does: 'choose', stories };
  const story = stories.find(({ id }) => id === screen);
  const view = story === undefined ? null : viewOfStory(story);
  if (view?.does === 'guide') view.reading.restore(fields);
  if (view?.does === 'tell') view.tour.restore(fields);
  return view;
}

interface ClusterScreenProps extends PlaygroundProps {
  readonly playground: PlaygroundState;
  readonly sharing: RunSharing;
  onStories(): void;
}

function ClusterScreen({
  title,
  playground,
  beside,
  warning,
  sharing,
  save,
  locate,
  onStories,
}: ClusterScreenProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const schedule = playground.schedule.value;
  const items = (
    <>
      <SharingItems playground={playground} sharing={sharing} dialog={dialog} />
      {save !== null && (
        <button
          type="button"
          disabled={schedule.steps.length === 0}
          onClick={() => playground.message.answer(save(schedule))}
        >
          Save as a test
        </button>
      )}
      <button type="button" class="begins-group" onClick={onStories}>
        Stories
      </button>
    </>
  );
  const notices = (
    <>
      {warning?.value && <output>{warning}</output>}
      <SharingNotices playground={playground} sharing={sharing} />
    </>
  );
  const faultyCode = locate && <FaultyCode playground={playground} locate={locate} />;
  return (
    <>
      <PlayView {...{ title, playground, items, notices, faultyCode }} beside={beside.value} />
      <OpenDialog sharing={sharing} dialog={dialog} />
    </>
  );
}
