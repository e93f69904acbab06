/**
 * Tells which labs the user has selected in a run of vitest, by a click in an editor or by a name such as `npm test
 * 2A`.
 *
 * A selected lab always runs, and gets its starter files. Any other lab runs only if the student has started it.
 */

export interface TestSelection {
  /** The ids of the labs that are sure to run a test, in their order. */
  readonly labs: readonly string[];
  /** The ids of the labs that the user has selected. */
  readonly selected: readonly string[];
  /** The arguments of the command, and the patterns for the names of tests. */
  readonly text: string;
}

/** The file with the tests of a lab. */
export interface LabFile {
  readonly id: string;
  /** The names of its steps and tests, such as `Step 3: Vote` and `2A.11 one-vote-per-term: A server votes …`. */
  readonly names: readonly string[];
}

/** The tests that vitest was asked to run. `labs` has the ids of the labs whose test files it runs. */
export interface RequestedTests {
  readonly labs: readonly string[];
  /** The words and options that choose files, as in `npm test 2A`. */
  readonly filters: readonly string[];
  /** The pattern for all files, as in `-t vote`; empty if there is none. */
  readonly pattern: string;
  /** The patterns that an editor gives to single files. */
  readonly filePatterns: readonly string[];
}

/** Matches a backslash that escapes a character in a pattern, as in `2A\.11`. */
const ESCAPE = /\\(?=\W)/g;

export function selectionOf(run: RequestedTests, all: readonly LabFile[]): TestSelection {
  const { labs, filters, pattern, filePatterns } = run;
  const text = [...filters, pattern, ...filePatterns].join(' ').replace(ESCAPE, '');
  // If labs are missing although there is no filter, the user has clicked the others in an editor.
  const isClick = filters.length === 0 && pattern === '' && labs.length < all.length;
  // A name that several labs have, such as `search`, selects none.
  const [named, other] = all.filter(({ names }) => names.some((one) => isName(pattern, one)));
  const isSelected = (id: string): boolean =>
    isClick || mentions(text, id) || (id === named?.id && other === undefined);
  return { labs: pattern === '' ? labs : [], selected: labs.filter(isSelected), text };
}

/** True if a text has the id of a scenario or a lab. `2A.11` mentions lab 2A, but not 2A.1. */
export function mentions(text: string, id: string): boolean {
  const words = text.toUpperCase().split(/[^\w.]/);
  return words.some((word) => word === id || word.startsWith(`${id}.`));
}

/**
 * True if a pattern is the whole name of a step or a test, or its title, or the name of its scenario. The pattern must
 * have at least two words, because a single word can match by chance.
 */
function isName(pattern: string, name: string): boolean {
  // The label stands before the first colon: `Step 3`, or `2A.11 one-vote-per-term`.
  const [, label = '', title] = /^(.*?): (.*)/.exec(name) ?? [];
  const names = [name, title, ...(label.startsWith('Step ') ? [] : label.split(' '))];
  const hasTwoWords = /\S[ -]\S/.test(pattern);
  return hasTwoWords && names.includes(pattern.replace(ESCAPE, '').trim());
}
