/** Adapts the links of a Markdown page to another place. */
import { posix } from 'node:path';

/**
 * A link or a picture that is not on another site, such as `![label](path#anchor)`. The groups are the `!` of a
 * picture, the label, the path and `#anchor`.
 */
export const LINK = /(!?)\[([^\]]*)\]\((?!https?:)([^)#\s]*)(#[^)\s]+)?\)/g;

/**
 * Points each link at the new address of its file. A link to a file without an address becomes plain text.
 *
 * @param source - The path of the page. All paths are relative to the kit's root.
 */
export function relinked(
  text: string,
  source: string,
  addressOf: (file: string, isPicture: boolean) => string | undefined,
): string {
  return text.replace(LINK, (_, mark, label, to, anchor = '') => {
    const isPicture = mark !== '';
    // A link such as `[label](#anchor)` leads to the page itself.
    const file = to === '' ? source : posix.join(posix.dirname(source), to);
    const address = addressOf(file, isPicture);
    return address === undefined ? label : `${mark}[${label}](${address}${anchor})`;
  });
}
