/**
 * An index of people by their ids, their names and the words in them. It narrows a list down to those who may match, so
 * that matching a class takes linear time.
 */
import type { Person } from '../formats/person.ts';
import { keysOf, wordsOf } from './people.ts';

export class PeopleIndex {
  readonly #all: readonly Person[];
  /** The positions of the people who have a key. */
  readonly #places = new Map<string, number[]>();

  constructor(all: readonly Person[]) {
    this.#all = all;
    for (const [at, person] of all.entries()) {
      const firstWords = keysOf(person).phrases.flatMap((phrase) => wordsOf(phrase).slice(0, 1));
      const keys = new Set([...exactKeys(person), ...firstWords, ...wordsOf(person.name ?? '')]);
      for (const key of keys) {
        const places = this.#places.get(key) ?? [];
        places.push(at);
        this.#places.set(key, places);
      }
    }
  }

  /**
   * Returns everybody who may be this person, in the order of the list. The caller must still compare them, for example
   * with `findPerson`.
   *
   * @param id - The name of the submission. If the person has no fields, each of its words is looked up.
   */
  near(person: Person, id = ''): readonly Person[] {
    const words = Object.keys(person).length === 0 ? wordsOf(id) : [];
    const keys = [...exactKeys(person), ...keysOf({ name: id }).names, ...words];
    const places = new Set(keys.flatMap((key) => this.#places.get(key) ?? []));
    return [...places].sort((one, other) => one - other).flatMap((at) => this.#all[at] ?? []);
  }
}

function exactKeys(person: Person): readonly string[] {
  const { ids, names } = keysOf(person);
  return [...ids, ...names, person.name].filter((key) => key !== undefined);
}
