/** The stories in the chapters. Each is a page of the viewer in a frame, which `viewer/site.ts` loads on demand. */
import { recordedStories } from '../../../viewer/bundles/recorded-stories.ts';
import { stories } from '../../../viewer/stories/index.ts';
import type { AnyStory } from '../../../viewer/stories/record.ts';
import { viewerPage } from '../viewer-page.ts';

function embeddedPath(id: string): string {
  return `runs/stories/${id}.html`;
}

/** Returns the pages for the frames, by their paths in the site. */
export async function embeddedStoryPages(): Promise<ReadonlyMap<string, string>> {
  const recorded: readonly AnyStory[] = JSON.parse(await recordedStories());
  // A primer has chapters instead of scenes, and gets no such page.
  const embeddable = recorded.filter((story) => 'scenes' in story);
  return new Map(
    embeddable.map((story) => {
      // The data is inside a <script>, which a "<" could end.
      const data = JSON.stringify(story).replaceAll('<', '\\u003c');
      const page = viewerPage({ title: story.title, script: 'story', toRoot: '../../', data });
      return [embeddedPath(story.id), page];
    }),
  );
}

export function EmbeddedStory({ id, toRoot }: { readonly id: string; readonly toRoot: string }) {
  const story = stories.find((one) => one.id === id);
  if (story === undefined) throw new Error(`A comment names the unknown story "${id}".`);
  return (
    <figure class="embedded-story" style={{ '--servers': story.servers.length }}>
      <figcaption>
        Story: <a href={`${toRoot}stories/${id}.html`}>{story.title}</a>
      </figcaption>
      <iframe
        class="viewer"
        title={story.title}
        data-src={`${toRoot}${embeddedPath(id)}`}
        data-address={`${id}.`}
        allowFullScreen
      />
    </figure>
  );
}
