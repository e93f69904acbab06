/**
 * Keeps the command lines of earlier releases working. Before a command line is parsed, it is rewritten in today's
 * spelling: `merge a b` becomes `class merge a b`. The commands of release 0.1.0 were npm scripts.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandUnknownOpts } from '@commander-js/extra-typings';

type Words = readonly string[];

interface CommandAlias {
  /** The words that replace the old name. */
  readonly now: Words;
  /** For a name that is still a command: the old command is meant only if one of the other words matches this. */
  readonly needs?: RegExp;
  /** Rewrites the words after the name, if flags or arguments have changed too. */
  readonly translate?: (words: Words) => Words;
  /** Maps an exit code of today's command to the code that the old command had in that case. */
  readonly exitCodes?: Readonly<Record<number, number>>;
}

/** Today an unreadable submission causes exit code 3. The old commands gave it 0 points, and exited with 0. */
const UNREADABLE_IS_GRADED = { 3: 0 };

/** Matches `--jobs`, whose value is the next word, but not `--jobs=2`. */
const FLAG_WITHOUT_VALUE = /^--[^=]+$/;
/** Matches the flag's name in `--panel` and in `--panel=rafts.json`. */
const PANEL_FLAG = /^--panel(?==|$)/;

/** The aliases, by the first word of the old command line. */
const ALIASES: ReadonlyMap<string, CommandAlias> = new Map(
  Object.entries({
    // Today's `grade` has no --out. With that flag, the old one graded a class.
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
    // Today's `exam` has only --shard, --share, --sample and --help. Any other flag belongs to what is now `mutants`.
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

/**
 * Returns a command line in today's spelling. It stays as it is if this program lacks the new command: the students'
 * folder, for example, has no `class`.
 */
export function inCurrentSpelling(program: CommandUnknownOpts, args: Words): CurrentCommandLine {
  const [name = '', ...words] = args;
  const { now = [], needs, translate, exitCodes = {} } = ALIASES.get(name) ?? {};
  const hasTarget = program.commands.some((command) => command.name() === now[0]);
  const isMeant = needs === undefined || words.some((word) => needs.test(word));
  if (!hasTarget || !isMeant) return { args, exitCodes: {} };
  return { args: [...now, ...(translate?.(words) ?? words)], exitCodes };
}

/**
 * Drops `--failures` and `--audience` with their values. `grade --out` ignored them, and `class grade` refuses them.
 */
function forClass(words: Words): Words {
  const flags = ['--failures', '--audience'];
  return words.filter((word, at) => {
    const isDroppedFlag = flags.some((flag) => isFlag(word, flag));
    const isDroppedValue = flags.some((flag) => words[at - 1] === flag);
    return !isDroppedFlag && !isDroppedValue;
  });
}

/**
 * Rewrites `--submitted a.csv` as `--submitted=a.csv`. The flag once took one file, and now takes several. Without the
 * `=`, it would also take a results folder that follows the file.
 */
function withOneList(words: Words): Words {
  const at = words.indexOf('--submitted');
  if (at === -1 || at === words.length - 1) return words;
  return words.toSpliced(at, 2, `--submitted=${words[at + 1]}`);
}

/** Turns the argument of `test-lab` into `--file <file>`. It named a file, or a folder that contains scenarios.ts. */
function withFileFlag(words: Words): Words {
  // The argument is the first word that is neither a flag nor a flag's value. Every flag of this command has a value.
  const at = words.findIndex((word, place) => {
    const isValueOfFlag = FLAG_WITHOUT_VALUE.test(words[place - 1] ?? '');
    return !word.startsWith('-') && !isValueOfFlag;
  });
  const path = words[at];
  if (path === undefined) return words;
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  return words.toSpliced(at, 1, '--file', isFolder ? join(path, 'scenarios.ts') : path);
}

/**
 * Adds `--with 2T`, unless the line has `--no-lab2t`. The old command put lab 2T into the students' folder by default.
 */
function with2T(words: Words): Words {
  const others = words.filter((word) => word !== '--no-lab2t');
  const hasNoLab2T = others.length < words.length;
  return hasNoLab2T ? others : ['--with', '2T', ...words];
}

/** Rewrites `panel` and `--panel` as `subjects` and `--subjects`. The test subjects of lab 2T were called a panel. */
function withSubjects(words: Words): Words {
  return words.map((word, at) =>
    at === 0 && word === 'panel' ? 'subjects' : word.replace(PANEL_FLAG, '--subjects'),
  );
}

function isFlag(word: string, flag: string): boolean {
  return word === flag || word.startsWith(`${flag}=`);
}
