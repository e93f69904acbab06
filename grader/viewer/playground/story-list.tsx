/** The menu of guided tours. */
import type { RecordedStory } from '../stories/record.ts';

export function StoryList({
  stories,
  onChoose,
  onClose,
}: {
  readonly stories: readonly RecordedStory[];
  onChoose(story: RecordedStory): void;
  /** `null` if there is no cluster to go back to. */
  readonly onClose: (() => void) | null;
}) {
  return (
    <>
      <header class="fine">
        <h1>Stories</h1>
        <p>Each one plays a part of the paper.</p>
        {onClose !== null && (
          <div class="bar">
            <button type="button" onClick={onClose}>
              Back to the cluster
            </button>
          </div>
        )}
      </header>
      <main>
        <ol class="stories">
          {stories.map((story) => (
            <li key={story.id}>
              <button type="button" onClick={() => onChoose(story)}>
                <b>{story.title}</b> <small>{story.paper}</small>
              </button>
            </li>
          ))}
        </ol>
      </main>
    </>
  );
}
