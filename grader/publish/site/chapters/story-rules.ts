/** Finds the rule of each story, so that the story's own page can link to it. */
import { type Chapter, pageName } from './source.ts';

/** Returns the addresses in `reference/`, by the id of the story. */
export function rulesByStory(chapters: readonly Chapter[]): ReadonlyMap<string, string> {
  const addresses = new Map<string, string>();
  for (const { file, rules } of chapters) {
    for (const { name, passages } of rules) {
      for (const { story } of passages) {
        if (story !== undefined) addresses.set(story, `${pageName(file)}.html#${name}`);
      }
    }
  }
  return addresses;
}
