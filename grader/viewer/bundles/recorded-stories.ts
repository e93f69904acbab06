/**
 * The stories of the playground, played on the reference. Students get them as data, because playing them
 * needs the reference.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { durability, safetyProperties } from '../../checkers/index.ts';
import { bundle } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { ROOT } from '../../sandbox/root.ts';
import { recordPrimer } from '../primer/narrator.ts';
import { tenMinutes } from '../primer/ten-minutes.ts';
import { stories } from '../stories/index.ts';
import { recordStory } from '../stories/record.ts';

/** The file with the recorded stories. In the students' folder, it is next to the built grader. */
export const STORIES_FILE = 'stories.json.gz';

/** The cached result of {@link recordedStories}. */
let text: Promise<string> | null = null;

/** The stories as JSON: a list of `AnyStory`. Plays them once, or reads the prebuilt file in a handout. */
export function recordedStories(): Promise<string> {
  const prebuilt = fileURLToPath(new URL(STORIES_FILE, import.meta.url));
  text ??= existsSync(prebuilt)
    ? Promise.resolve(gunzipSync(readFileSync(prebuilt)).toString())
    : recordAll();
  return text;
}

async function recordAll(): Promise<string> {
  const subject = load(await bundle(join(ROOT, 'reference')));
  const raft = { subject, properties: [...safetyProperties, durability] };
  const told = stories.map((story) => recordStory(story, raft));
  return JSON.stringify([recordPrimer(tenMinutes, raft), ...told]);
}
