/** The menu of guided tours. */
import { Cited } from '../paper.tsx';
import type { AnyStory } from './record.ts';

export function StoryList({
  stories,
  onChoose,
  onClose,
}: {
  readonly stories: readonly AnyStory[];
  onChoose(story: AnyStory): void;
  /** `null` if there is no cluster to go back to. */
  readonly onClose: (() => void) | null;
}) {
  return (
    <>
      <header class="fine">
        <h1>Stories</h1>
        <p>
          The first one needs no knowledge of Raft. Each of the others plays a part of the paper.
        </p>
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
                {story.title}
              </button>
              <small>
                <Cited text={'paper' in story ? story.paper : 'Start here'} />
              </small>
            </li>
          ))}
        </ol>
      </main>
    </>
  );
}
