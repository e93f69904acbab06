/** The links below the definitions of `Raft.tla` and `Weakenings.tla`. */
import { basename } from 'node:path';
import { capitalized } from '../../../base/text/words.ts';
import type { Weakening } from '../../../formal/tla/tlc/models.ts';
import type { Chapter } from '../chapters/source.ts';
import { namedDefinitions } from './action-links.tsx';
import type { DefinitionLink } from './module-page.tsx';

/**
 * Links each definition to the rules of the reference that name it.
 *
 * @param actions - The names of the actions. A handler has the name of its action.
 */
export function linksToReference(
  chapters: readonly Chapter[],
  actions: ReadonlySet<string>,
): readonly DefinitionLink[] {
  // Other modules specify the chapters in the folders of `reference/`.
  const basic = chapters.filter(({ file }) => !file.includes('/'));
  return basic.flatMap(({ file, rules }) =>
    rules.flatMap((rule) =>
      namedDefinitions(rule).map((definition) => {
        const isAction = actions.has(definition) && capitalized(rule.name) === definition;
        return {
          definition,
          label: isAction ? 'The handler in the reference:' : 'In the reference:',
          text: <code>{rule.name}</code>,
          href: `../reference/${basename(file, '.ts')}.html#${rule.name}`,
          isAction,
        };
      }),
    ),
  );
}

/** Links each wrong operator to the weakenings that use it. */
export function linksToWeakenings(weakenings: readonly Weakening[]): readonly DefinitionLink[] {
  return weakenings.flatMap(({ name, breaks, story }) =>
    Object.entries(breaks).map(([rule, definition]) => ({
      definition,
      label: (
        <>
          {story} Replaces{' '}
          <a href={`raft.html#${rule}`}>
            <code>{rule}</code>
          </a>
          .
        </>
      ),
      text: 'See what goes wrong',
      href: `without.html#${name}`,
    })),
  );
}
