/** The commands and flags of earlier versions, and what they are called now. Those of 0.1.0 were npm scripts. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';

type Words = readonly string[];

interface CommandAlias {
  /** The words that replace the old name. */
  readonly now: Words;
  /** The alias applies only to a command line with such a word. */
  readonly needs?: RegExp;
  /** Translates the other words. */
  readonly translate?: (words: Words) => Words;
  /** Exit codes that the old command did not have, and the codes that it had instead. */
  readonly exitCodes?: Readonly<Record<number, number>>;
}

/** An unreadable submission was one more grade of 0 points. */
const UNREADABLE_IS_GRADED = { 3: 0 };

const ALIASES: ReadonlyMap<string, CommandAlias> = new Map(
  Object.entries({
    grade: {
      needs: /^--out(=|$)/,
      now: ['class', 'grade'],
      translate: forClass,
      exitCodes: UNREADABLE_IS_GRADED,
    },
    regrade: { now: ['class', 'regrade', '--whole-class'], exitCodes: UNREADABLE_IS_GRADED },
    merge: { now: ['class', 'merge'] },
    compare: { now: ['class', 'compare'] },
    gradebook: { now: ['class', 'gradebook'], translate: withOneList },
    ui: { now: ['lab', '--ui'] },
    'test-lab': { now: ['lab', '2T'], translate: (words) => withSubjects(withFileFlag(words)) },
    panel: { now: ['kit', 'subjects'] },
    handout: { now: ['kit', 'students'], translate: with2T },
    gradescope: { now: ['kit', 'gradescope'] },
    exam: { needs: /^--(?!shar[de]|sample|help)/, now: ['mutants'] },
    tlc: { now: ['spec', 'tlc'] },
    conformance: { now: ['spec', 'conformance'] },
    agreement: { now: ['spec', 'agreement'] },
    lab: { now: ['lab'], translate: withSubjects },
    kit: { now: ['kit'], translate: withSubjects },
  }),
);

export interface CurrentCommandLine {
  readonly args: Words;
  /** See {@link CommandAlias.exitCodes}. */
  readonly exitCodes: Readonly<Record<number, number>>;
}

/** Returns a command line in today's spelling. An alias applies only if the program has its target. */
export function inCurrentSpelling(program: CommandUnknownOpts, args: Words): CurrentCommandLine {
  const [name = '', ...words] = args;
  const { now = [], needs, translate, exitCodes = {} } = ALIASES.get(name) ?? {};
  const hasTarget = program.commands.some((command) => command.name() === now[0]);
  const isMeant = needs === undefined || words.some((word) => needs.test(word));
  if (!hasTarget || !isMeant) return { args, exitCodes: {} };
  return { args: [...now, ...(translate?.(words) ?? words)], exitCodes };
}

/** Drops the two flags that were accepted for a class, and had no effect on it. */
function forClass(words: Words): Words {
  const flags = ['--failures', '--audience'];
  return words.filter(
    (word, at) => !flags.some((flag) => isFlag(word, flag) || words[at - 1] === flag),
  );
}

/** `--submitted` took one file, so the word after that file could be the results folder. */
function withOneList(words: Words): Words {
  const at = words.indexOf('--submitted');
  if (at === -1 || at === words.length - 1) return words;
  return words.toSpliced(at, 2, `--submitted=${words[at + 1]}`);
}

/** The scenarios were an argument: a file, or a folder that contains scenarios.ts. */
function withFileFlag(words: Words): Words {
  // Every flag of this command has a value.
  const at = words.findIndex(
    (word, place) => !word.startsWith('-') && !/^--[^=]+$/.test(words[place - 1] ?? ''),
  );
  const path = words[at];
  if (path === undefined) return words;
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  return words.toSpliced(at, 1, '--file', isFolder ? join(path, 'scenarios.ts') : path);
}

/** The students' folder had lab 2T by default. */
function with2T(words: Words): Words {
  const others = words.filter((word) => word !== '--no-lab2t');
  return others.length < words.length ? others : ['--with', '2T', ...words];
}

/** The test subjects of lab 2T were called a panel: `kit panel` and `--panel`. */
function withSubjects(words: Words): Words {
  return words.map((word, at) =>
    at === 0 && word === 'panel' ? 'subjects' : word.replace(/^--panel(?==|$)/, '--subjects'),
  );
}

function isFlag(word: string, flag: string): boolean {
  return word === flag || word.startsWith(`${flag}=`);
}
