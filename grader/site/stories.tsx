/** The pages of the stories, and the playground that plays them. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { KIT } from '../handout/kit-files.ts';
import { recordedStories } from '../pages/recorded-stories.ts';
import { bundle } from '../sandbox/bundle.ts';
import type { SitePlay } from '../viewer/playground/site-player.tsx';
import type { RecordedStory } from '../viewer/stories/record.ts';
import type { SiteAudience } from './guides.ts';
import type { MadePage, SitePart } from './page.ts';
import { viewerPage } from './viewer-page.ts';

/** Builds the pages and writes the playground into the site. The students' playground includes no Raft code. */
export async function storiesFor(audience: SiteAudience, out: string): Promise<SitePart> {
  const stories: readonly RecordedStory[] = JSON.parse(await recordedStories());
  const code = audience === 'students' ? null : await bundle(join(KIT, 'reference'));
  await mkdir(join(out, 'assets'), { recursive: true });
  await writeFile(
    join(out, 'assets/play.json'),
    JSON.stringify({ stories, code } satisfies SitePlay),
  );
  await writeFile(
    join(out, 'play.html'),
    viewerPage({ title: 'A Raft cluster', script: 'player', toRoot: '' }),
  );
  return { title: 'Stories', pages: stories.map(pageOf) };
}

function pageOf({ id, title, paper, scenes }: RecordedStory): MadePage {
  return {
    path: `stories/${id}`,
    title,
    text: scenes.map(({ text }) => text).join('\n'),
    render: ({ toRoot }) => (
      <>
        <h1>{title}</h1>
        <p class="lead">{paper}</p>
        <iframe class="viewer" title={`${title}, played`} src={`${toRoot}play.html#${id}`} />
        <h2>Scene by scene</h2>
        <ol class="scenes">
          {scenes.map(({ text }) => (
            <li key={text}>{text}</li>
          ))}
        </ol>
      </>
    ),
  };
}
