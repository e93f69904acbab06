/** Finds students by name, as people type it: without accents, and with the words in any order. */

/** Letters that Unicode does not split into a plain letter and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
};

/** True if each word of the query is in the name: `muller`, `mueller` and `Müller, Anna` all find Anna Müller. */
export function matchesName(name: string, query: string): boolean {
  const spellings = [name, name.normalize('NFD').replaceAll('\u0308', 'e')].map(simplify);
  const words = query.split(/[\s,]+/).map(simplify);
  return words.every((word) => spellings.some((spelling) => spelling.includes(word)));
}

/** Leaves only letters and digits, in lower case and without accents. */
function simplify(text: string): string {
  const letters =
    text
      .normalize('NFKD')
      .toLowerCase()
      .match(/[\p{L}\p{N}]/gu) ?? [];
  return letters.map((letter) => PLAIN_LETTERS[letter] ?? letter).join('');
}
