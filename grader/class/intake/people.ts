/** Recognizes people in the exports and lists of course platforms. */
import { PERSON_FIELDS, type Person, type PersonField } from '../../report/formats/person.ts';

/** Leaves out fields without a value. */
export function defined(
  person: {
    readonly [field in PersonField]?: string | undefined;
  },
): Person {
  return Object.fromEntries(Object.entries(person).filter(([, value]) => value !== undefined));
}

/**
 * Finds the person who handed something in.
 *
 * @param id - The name of the submission. If it was named by hand, it can contain any field of the person.
 */
export function findPerson(id: string, person: Person, all: readonly Person[]): Person | undefined {
  const known = all.find((one) => isSamePerson(person, one));
  if (known !== undefined) return known;
  const named = Object.keys(person).length === 0 ? findNamed(id, all) : undefined;
  if (named !== undefined) return named;
  const names = new Set(nameKeys(person.name ?? id));
  // A person has the same number everywhere in Canvas, so a different number means a different person.
  const possible = all.filter(({ canvas }) => canvas === undefined || person.canvas === undefined);
  const similar = possible.filter(({ name = '' }) => nameKeys(name).some((key) => names.has(key)));
  return similar.length === 1 ? similar[0] : undefined;
}

/** True if two records share an id, a login or an email address. */
export function isSamePerson(one: Person, other: Person): boolean {
  const fields = PERSON_FIELDS.filter((field) => field !== 'name' && field !== 'group');
  return fields.some((field) => isEqual(one[field], other[field]));
}

/** Finds the only person who is named in a text such as `ada`, `lab-2a-ada-main` or `Ada Lovelace - raft`. */
function findNamed(text: string, all: readonly Person[]): Person | undefined {
  const found = all.flatMap((person) => {
    const { name = '', login = '', email = '', student = '' } = person;
    const [last = '', ...others] = wordsOf(name).reverse();
    const keys = [
      name,
      `${last} ${others.reverse().join(' ')}`,
      login,
      email,
      email.replace(/@.*/, ''),
      student,
    ];
    return keys.filter((key) => contains(text, key)).map((key) => ({ person, key }));
  });
  // Prefer the longest match: `ada-l` also contains `ada`.
  const longest = found.filter(
    ({ key }) => !found.some((other) => contains(other.key, key) && !contains(key, other.key)),
  );
  const people = new Set(longest.map(({ person }) => person));
  const [person] = people;
  if (person === undefined || people.size > 1) return undefined;
  if (!isWeakMatch(text, person)) return person;
  // A first name is not enough if the text also names somebody else: `Bob Smith` may be Robert Smith, not the login `bob`.
  const others = new Set(otherWordsIn(text, [person]).filter((word) => /\p{L}{2}/u.test(word)));
  const namesOther = all.some(({ name = '' }) => wordsOf(name).some((word) => others.has(word)));
  return namesOther ? undefined : person;
}

/** True if a text names a person by one word of the name and nothing else, such as a login that is a first name. */
export function isWeakMatch(text: string, person: Person): boolean {
  const others = new Set(otherWordsIn(text, [person]));
  const [word, ...more] = new Set(wordsOf(text).filter((one) => !others.has(one)));
  const name = wordsOf(person.name ?? '');
  return word !== undefined && more.length === 0 && name.includes(word);
}

/** Returns the words of a text that are in no field of these people. */
export function otherWordsIn(text: string, people: readonly Person[]): readonly string[] {
  const own = new Set(people.flatMap((person) => Object.values(person).flatMap(wordsOf)));
  return wordsOf(text).filter((word) => !own.has(word));
}

/** True if the words of `part` occur consecutively in `text`. */
export function contains(text: string, part: string): boolean {
  const words = wordsOf(part);
  return words.length > 0 && ` ${wordsOf(text).join(' ')} `.includes(` ${words.join(' ')} `);
}

function wordsOf(text: string): string[] {
  const words = text
    .normalize('NFC')
    .toLowerCase()
    .split(/[^\p{L}\p{M}\p{N}]+/u);
  return words.filter((word) => word !== '');
}

function isEqual(one: string | undefined, other: string | undefined): boolean {
  return one !== undefined && other !== undefined && fold(one) === fold(other);
}

function fold(text: string): string {
  return text.trim().toLowerCase();
}

/** The letters of a name in both orders, because platforms write `Ada Lovelace`, `Lovelace, Ada` or `lovelaceada`. */
function nameKeys(name: string): readonly string[] {
  const letters = (text: string): string =>
    text
      .normalize('NFC')
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}]/gu, '');
  const [last = '', first = ''] = name.includes(',')
    ? name.split(',')
    : [name.replace(/^.* /, ''), name.slice(0, Math.max(0, name.lastIndexOf(' ')))];
  const keys = [letters(`${last}${first}`), letters(`${first}${last}`)];
  return keys.filter((key) => key !== '');
}
