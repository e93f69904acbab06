/** Says in words which property a run breaks. */
import { definitionsIn } from './definitions.ts';

const SPACE_AFTER_SENTENCE = /(?<=\.) /;

/**
 * `This run breaks the promise “At most one leader can be elected in a given term.”`
 *
 * @param properties - The text of `RaftProperties.tla`. The first sentence of a property's comment states its meaning.
 */
export function brokenText(name: string, properties: string): string {
  const comment = definitionsIn(properties).get(name)?.comment ?? '';
  const [meaning = ''] = comment.split(SPACE_AFTER_SENTENCE);
  return meaning === ''
    ? `This run breaks the property ${name}.`
    : `This run breaks the promise “${meaning}”`;
}
