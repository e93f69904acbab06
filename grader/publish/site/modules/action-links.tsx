/** Links the rules of the reference to the specification. The `Spec` line in the comment of a rule names its definitions. */

import type { VNode } from 'preact';
import { definitionsIn } from '../../../viewer/spec/definitions.ts';
import type { ChapterRule } from '../chapters/source.ts';
import type { PageTools } from '../page.ts';
import type { TlaModule } from './names.ts';

/** Returns the definitions that a rule names: each name that stands before a `(`, as in `StoreEntries(s, m)`. */
export function namedDefinitions({ spec }: ChapterRule): readonly string[] {
  return spec.match(/\w+(?=\()/g) ?? [];
}

/**
 * Returns the end of a caption, which links to the first definition that a rule names.
 *
 * @param modules - The modules that specify the rule's chapter. If several define a name, the last one counts.
 */
export function actionLink(
  rule: ChapterRule,
  modules: readonly TlaModule[],
  { toRoot }: PageTools,
): VNode | null {
  for (const name of namedDefinitions(rule)) {
    const module = modules.findLast(({ text }) => definitionsIn(text).has(name));
    if (module === undefined) continue;
    return (
      <>
        :{' '}
        <a href={`${toRoot}${module.path}.html#${name}`}>
          {name} in {module.name}.tla
        </a>
      </>
    );
  }
  return null;
}
