/** Recognizes people in the exports and lists of course platforms. */
import { PERSON_FIELDS, type Person, type PersonField } from '../formats/person.ts';

/** Leaves out fields without a value. */
export function defined(
  person: {
    readonly [field in PersonField]?: string | undefined;
  },
): Person {
  return Object.fromEntries(Object.entries(person).filter(([, value]) => value !== undefined));
}

/** The fields that no two people share. */
export const ID_FIELDS = PERSON_FIELDS.filter((field) => field !== 'name' && field !== 'group');

/** The forms in which the fields of a person are compared. */
export interface PersonKeys {
  /** In the order of `ID_FIELDS`. */
  readonly ids: readonly (string | undefined)[];
  /** See `nameKeys`. */
  readonly names: readonly string[];
  /** The texts that can name the person in a file name, as `phraseOf` writes them. */
  readonly phrases: readonly string[];
  /** The phrases that are not a name. */
  readonly idPhrases: readonly string[];
}

/** Returns an id as it is compared. A spreadsheet may put spaces between the thousands of a number. */
export function idKey(id: string): string {
  return id
    .trim()
    .toLowerCase()
    .replace(/(?<=^[\d ]+) (?=\d{3}\b)/g, '');
}

/** A person is compared with many others, so the keys are computed once. */
const knownKeys = new WeakMap<Person, PersonKeys>();

export function keysOf(person: Person): PersonKeys {
  const known = knownKeys.get(person);
  if (known !== undefined) return known;
  const { name = '', login = '', email = '', student = '' } = person;
  const words = wordsOf(name);
  // The last name can come first: `Vries Jan de` or `de Vries Jan`. So the words are rotated by one, in each direction.
  const turned = [-1, 1].map((at) => [...words.slice(at), ...words.slice(0, at)].join(' '));
  const phrasesOf = (...texts: string[]): string[] =>
    texts.map(phraseOf).filter((one) => one.trim() !== '');
  const idPhrases = phrasesOf(
    login,
    email,
    email.replace(/@.*/, ''),
    ...new Set([student, idKey(student)]),
  );
  const keys = {
    ids: ID_FIELDS.map((field) => person[field] && idKey(person[field])),
    names: nameKeys(name),
    phrases: [...phrasesOf(name, ...new Set(turned)), ...idPhrases],
    idPhrases,
  };
  knownKeys.set(person, keys);
  return keys;
}

/**
 * Finds the person in `all` who handed something in, or returns `undefined` if none or several fit. It first compares
 * ids. If the export says nothing about the person, it then searches the name of the submission. Last, it compares
 * whole names.
 *
 * @param id - The name of the submission. If it was named by hand, it can contain any field of the person.
 */
export function findPerson(id: string, person: Person, all: readonly Person[]): Person | undefined {
  const [known, other] = identifiedBy(person, all);
  if (known !== undefined) return other === undefined ? known : undefined;
  const named = Object.keys(person).length === 0 ? findNamed(id, all) : undefined;
  if (named !== undefined) return named;
  const similar = namesakesOf(person.name ?? id, all).filter(
    // A person has the same number everywhere in Canvas, so a different number means a different person.
    ({ canvas }) => canvas === undefined || person.canvas === undefined,
  );
  return similar.length === 1 ? similar[0] : undefined;
}

/**
 * Returns the people whom a record from an export identifies, or none if nobody shares an id with it.
 *
 * Usually that is one person. But after a typing error, a record can have Ada's login and Bob's email or name. Then
 * both are returned, and the record belongs to neither.
 */
export function identifiedBy(record: Person, all: readonly Person[]): readonly Person[] {
  const [first, ...others] = all.filter((one) => isSamePerson(record, one));
  if (first === undefined) return [];
  // The record's name points to other people only if it is not also the name of the first.
  const namesakes = first.name === undefined ? [] : namesakesOf(record.name ?? '', all);
  const rivals = namesakes.includes(first) ? others : [...others, ...namesakes];
  return [first, ...new Set(rivals.filter((one) => !isSamePerson(one, first)))];
}

/** Returns the people who have this name, in either order of its parts. */
export function namesakesOf(name: string, all: readonly Person[]): readonly Person[] {
  const keys = nameKeys(name);
  return all.filter((one) => keysOf(one).names.some((key) => keys.includes(key)));
}

/** True if two records share an id, a login or an email address. */
export function isSamePerson(one: Person, other: Person): boolean {
  const { ids } = keysOf(other);
  return keysOf(one).ids.some((id, at) => id !== undefined && id === ids[at]);
}

/** Finds the only person who is named in a text such as `ada`, `lab-2a-ada-main` or `Ada Lovelace - raft`. */
function findNamed(text: string, all: readonly Person[]): Person | undefined {
  const whole = phraseOf(text);
  const isIn = (phrase: string): boolean => whole.includes(phrase);
  const found = all
    .filter((person) => keysOf(person).phrases.some(isIn))
    .flatMap((person) =>
      keysOf(person)
        .phrases.filter(isIn)
        .map((key) => ({ person, key })),
    );
  // Prefer the longest match: `ada-l` also contains `ada`.
  const longest = found.filter(
    ({ key }) => !found.some((other) => other.key !== key && other.key.includes(key)),
  );
  const people = [...new Set(longest.map(({ person }) => person))];
  // Only an id in the text tells people with the same name apart, as in `Chen_Wei_wchen1`.
  const hasIdInText = (candidate: Person): boolean =>
    keysOf(candidate).idPhrases.some((id) => longest.some(({ key }) => key === id));
  const [person, other] = areNamesakes(people) ? people.filter(hasIdInText) : people;
  if (person === undefined || other !== undefined) return undefined;
  if (!isWeakMatch(text, person)) return person;
  // A first name is not enough if the text also names somebody else: `Bob Smith` may be Robert Smith, and not the
  // student with the login `bob`. Initials and numbers name nobody, so a word needs two letters in a row.
  const others = new Set(otherWordsIn(text, [person]).filter((word) => /\p{L}{2}/u.test(word)));
  const namesOther = all.some(({ name = '' }) => wordsOf(name).some((word) => others.has(word)));
  return namesOther ? undefined : person;
}

/** True if there are several people, and all have the same name. */
function areNamesakes(people: readonly Person[]): boolean {
  return people.length > 1 && namesakesOf(people[0]?.name ?? '', people).length === people.length;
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
  return wordsOf(part).length > 0 && phraseOf(text).includes(phraseOf(part));
}

/** Returns the words of a text, each between spaces. */
function phraseOf(text: string): string {
  return ` ${wordsOf(text).join(' ')} `;
}

export function wordsOf(text: string): string[] {
  const words = text
    .normalize('NFC')
    .toLowerCase()
    .split(/[^\p{L}\p{M}\p{N}]+/u);
  return words.filter((word) => word !== '');
}

/** The letters of a name in both orders, because platforms write `Ada Lovelace`, `Lovelace, Ada` or `lovelaceada`. */
function nameKeys(name: string): readonly string[] {
  const letters = (text: string): string =>
    text
      .normalize('NFC')
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}]/gu, '');
  // Without a comma, the last word is the last name.
  const [last = '', first = ''] = name.includes(',')
    ? name.split(',')
    : [name.replace(/^.* /, ''), name.slice(0, Math.max(0, name.lastIndexOf(' ')))];
  const keys = [letters(`${last}${first}`), letters(`${first}${last}`)];
  return keys.filter((key) => key !== '');
}
