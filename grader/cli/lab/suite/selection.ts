/**
 * Tells which labs of a test run the user has selected, by a click or by a name.
 *
 * A selected lab is always played, and gets its starter files. Any other lab is played only if it is started.
 */

export interface TestSelection {
  /** The ids of the labs that are sure to run a test, in their order. */
  readonly labs: readonly string[];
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

export interface RequestedTests {
  readonly labs: readonly string[];
  /** The words and options that choose files, as in `npm test 2A`. */
  readonly filters: readonly string[];
  /** The pattern for all files, as in `-t vote`; empty if there is none. */
  readonly pattern: string;
  /** The patterns that an editor gives to single files. */
  readonly filePatterns: readonly string[];
}

export function selectionOf(run: RequestedTests, all: readonly LabFile[]): TestSelection {
  const { labs, filters, pattern, filePatterns } = run;
  const text = [...filters, pattern, ...filePatterns].join(' ').replace(/\\(?=\W)/g, '');
  // Without a filter, only a click leaves out a lab.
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

/** True for the whole name of a step or a test, its title, or the name of its scenario. One word can match by chance. */
function isName(pattern: string, name: string): boolean {
  const [, label = '', title] = /^(.*?): (.*)/.exec(name) ?? [];
  const names = [name, title, ...(label.startsWith('Step ') ? [] : label.split(' '))];
  return /\S[ -]\S/.test(pattern) && names.includes(pattern.replace(/\\(?=\W)/g, '').trim());
}
