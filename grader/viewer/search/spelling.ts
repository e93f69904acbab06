/** Corrects the typing errors in a query, with the words of the site as its dictionary. */
import MiniSearch from 'minisearch';

const LETTERS = /[a-z]+/gi;

/**
 * Returns a function that finds the word which a user has probably meant: `election` for `electon`. It returns the word
 * itself if the texts have it, or nothing like it.
 */
export function spellingOf(texts: readonly string[]): (word: string) => string {
  // Most queries need no correction, so the dictionary is built at the first typing error.
  let correct: ((word: string) => string) | undefined;
  return (word) => {
    correct ??= buildCorrector(texts);
    return correct(word);
  };
}

function buildCorrector(texts: readonly string[]): (word: string) => string {
  const counts = new Map<string, number>();
  for (const text of texts) {
    for (const word of text.toLowerCase().match(LETTERS) ?? [])
      counts.set(word, (counts.get(word) ?? 0) + 1);
  }
  const index = new MiniSearch({ fields: ['id'] });
  index.addAll([...counts.keys()].map((id) => ({ id })));
  const commonest = (word: string, edits: number): string | undefined => {
    const near: readonly string[] = index.search(word, { fuzzy: edits }).map(({ id }) => id);
    return near.toSorted((one, other) => (counts.get(other) ?? 0) - (counts.get(one) ?? 0))[0];
  };
  return (typed) => {
    const word = typed.toLowerCase();
    if (word.length < 4 || counts.has(word) || /[^a-z]/.test(word)) return typed;
    // MiniSearch counts two swapped letters as two edits.
    const swaps = [...word].map(
      (letter, at) => word.slice(0, at) + word.charAt(at + 1) + letter + word.slice(at + 2),
    );
    const isLong = word.length > 7;
    return (
      swaps.find((one) => counts.has(one)) ??
      commonest(word, 1) ??
      (isLong ? commonest(word, 2) : undefined) ??
      typed
    );
  };
}
