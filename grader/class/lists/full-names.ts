/**
 * Strict matching of names, for places where the instructor names a student by hand, such as a correction.
 *
 * `matchRows` is generous: it finds the login `bob` inside a longer text, such as `lab-2a-bob`. So it would also take
 * `Bob Jones` for Bob Marsh, who has that login. The functions here demand a whole id or a whole name.
 */
import type { Person } from '../formats/person.ts';
import { idKey, keysOf, otherWordsIn, wordsOf } from '../intake/people.ts';
import { grouped, type NamedPerson } from './match-rows.ts';

/** Returns a function that finds the students whom a field of a row names in full, or whose submission it names. */
export function indexByFullNames<Student extends NamedPerson>(
  students: readonly Student[],
): (row: NamedPerson) => readonly Student[] {
  const withKey = grouped(students, fullKeysOf);
  return (row) => {
    const byKey = fullKeysOf(row).flatMap(withKey);
    if (byKey.length > 0) return [...new Set(byKey)];
    // Otherwise the text may have an id among other words, as `Chen Wei (wchen1)` and `ada@example.edu` do.
    const parts = row.id.split(/[\s,()<>@]+/);
    const candidates = new Set(parts.map(idKey).flatMap(withKey));
    return [...candidates].filter(
      ({ person }) => isNameWithId(row.id, person) || isAddressOfId(row.id, person),
    );
  };
}

/** True for a text such as `Chen Wei (wchen1)`, which has a whole name, and no word of anybody else. */
function isNameWithId(text: string, person: Person): boolean {
  const words = wordsOf(text);
  const name = wordsOf(person.name ?? '');
  const hasWholeName = name.length > 0 && name.every((word) => words.includes(word));
  return hasWholeName && otherWordsIn(text, [person]).length === 0;
}

/** True for `ada@example.edu` and the login `ada`, if no address is known. Canvas's lists have none. */
function isAddressOfId(text: string, { email, login, student }: Person): boolean {
  if (email !== undefined) return false;
  return [login, student].some((id) => id !== undefined && idKey(text).startsWith(`${idKey(id)}@`));
}

/** True if a row has a whole id or the whole name of a person. The name of their submission does not count. */
export function namesInFull(row: NamedPerson, person: Person): boolean {
  const own = fullKeysOf({ id: '', person });
  return fullKeysOf(row).some((key) => own.includes(key));
}

/** All spellings of the ids and names of a row or a student. */
function fullKeysOf({ id, person, aliases = [] }: NamedPerson): readonly string[] {
  // A text of unknown meaning can be a name or an id.
  const texts = [...new Set([id, ...aliases])].filter((text) => text !== '');
  const records = [person, ...texts.map((name) => ({ name }))];
  const spellings = records
    .map(keysOf)
    .flatMap(({ ids, names, phrases }) => [...ids, ...names, ...phrases]);
  return [...texts.map(idKey), ...spellings.filter((key) => key !== undefined)];
}
