/** Links to the paper. */
import { splitAtCitations } from './citations.ts';

/** A text whose citations are links. They open in a new tab, so that the run on the page is kept. */
export function Cited({ text }: { readonly text: string }) {
  return (
    <>
      {splitAtCitations(text).map(({ text: words, href }) =>
        href === null ? (
          words
        ) : (
          <a key={words} class="cited" href={href} target="_blank" rel="noreferrer">
            {words}
          </a>
        ),
      )}
    </>
  );
}
