/** Links the rules of the reference to `Raft.tla`. The `Spec` line in the comment of a rule names its definitions. */
import type { VNode } from 'preact';
import type { ChapterRule } from '../chapters/source.ts';
import type { PageTools } from '../page.ts';

/**
 * Returns the definitions of `Raft.tla` that a rule names. The chapters in the folders of `reference/` have none,
 * because other modules specify them.
 *
 * @param file - The file of the rule's chapter, relative to `reference/`.
 */
export function namedDefinitions(file: string, { spec }: ChapterRule): readonly string[] {
  if (file.includes('/')) return [];
  // Each name that stands before a `(`, as in `StoreEntries(s, m)`.
  return spec.match(/\w+(?=\()/g) ?? [];
}

/** Returns the end of a caption, which links to the first definition that a rule names. */
export function actionLink(file: string, rule: ChapterRule, { toRoot }: PageTools): VNode | null {
  const [name] = namedDefinitions(file, rule);
  if (name === undefined) return null;
  return (
    <>
      : <a href={`${toRoot}specification/raft.html#${name}`}>{name} in Raft.tla</a>
    </>
  );
}
