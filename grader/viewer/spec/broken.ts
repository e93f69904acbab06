/** Says in words which property a run breaks. */
import { definitionsIn } from './definitions.ts';

/**
 * `This run breaks the promise “At most one leader can be elected in a given term.”`
 *
 * @param properties - The text of `RaftProperties.tla`. The first sentence of a property's comment states its meaning.
 */
export function brokenText(name: string, properties: string): string {
  const [meaning = ''] =
    definitionsIn(properties)
      .get(name)
      ?.comment.split(/(?<=\.) /) ?? [];
  return meaning === ''
    ? `This run breaks the property ${name}.`
    : `This run breaks the promise “${meaning}”`;
}
