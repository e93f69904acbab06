/** Tells whether a file name that somebody typed names a student in full, or may be another person's. */
import type { Person } from '../formats/person.ts';
import { isWeakMatch, otherWordsIn, wordsOf } from '../intake/people.ts';

/** Words that students add to their names in the name of a file. Single letters and words with a digit count too. */
const USUAL_WORD =
  /\d|^(.|and|raft|labs?|project|final|main|master|skeleton|submission|solution|copy|late)$/u;

export class TypedNames {
  /** The number of names that each word is in. */
  readonly #counts = new Map<string, number>();

  /** @param names - The names of all submissions. A word that more than two of them have names nobody. */
  constructor(names: readonly string[]) {
    for (const word of names.flatMap((name) => [...new Set(wordsOf(name))])) {
      this.#counts.set(word, (this.#counts.get(word) ?? 0) + 1);
    }
  }

  /**
   * True if a name matches a student by just one word, and also has a word that nothing explains. For example, `Bob
   * Jones` matches Bob Smith, whose login is `bob`, but is probably somebody else.
   */
  isPartial(name: string, people: readonly Person[]): boolean {
    return people.some((person) => isWeakMatch(name, person)) && this.hasStrangeWord(name, people);
  }

  /** True if a name has a word that is neither usual nor in a field of these people. */
  hasStrangeWord(name: string, people: readonly Person[] = []): boolean {
    return otherWordsIn(name, people).some(
      (word) => !USUAL_WORD.test(word) && (this.#counts.get(word) ?? 0) <= 2,
    );
  }
}
