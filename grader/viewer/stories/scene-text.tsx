/** The text of a scene. */
import { Cited } from '../paper.tsx';
import { splitAtDefinitions } from '../primer/primer.ts';

/** Marks the words that a text defines (its parts with odd indexes), and links its citations. */
export function SceneText({ text }: { readonly text: string }) {
  return (
    <>
      {splitAtDefinitions(text).map((part, at) =>
        at % 2 === 1 ? <dfn key={part}>{part}</dfn> : <Cited key={part} text={part} />,
      )}
    </>
  );
}
