/**
 * Generates mutants: all small changes to a host, which is the reference or a correct Raft or service that is written
 * from scratch. The changes come from the mutation tester Stryker (`mutations.ts`) and from `field-mutations.ts`.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { listFolder } from '../../sandbox/files/list-folder.ts';
import { Stream } from '../../sim/random.ts';
import { type Variant, withoutAssertions } from '../mutant.ts';
import { folderOf } from '../mutation-test.ts';
import { correctServices } from '../services.ts';
import { variants } from '../variants.ts';
import { fieldMutator } from './field-mutations.ts';
import { type Mutation, mutationsOf } from './mutations.ts';

/** A correct Raft or service with one change. Unlike a hand-written mutant, it may still be correct. */
export interface GeneratedMutant extends Mutation {
  /** Host, file, line, column and number: `reference/log.ts:41:7:2`. The number of a change to a field is `f2`. */
  readonly id: string;
  /** The Raft or service that is changed. */
  readonly host: Variant;
  /** The text of the unchanged file. */
  readonly source: string;
  /**
   * Decides whether it is in a sample. It is like the id, but has the text of the line in place of the line number. So
   * it stays the same when other lines change.
   */
  readonly key: string;
  /** Its name in `verdicts.json`: the file, the function and the change, without any position. */
  readonly name: string;
}

interface MutatedHost extends Variant {
  /** Matches the files that are changed. */
  readonly files: RegExp;
}

const reference = {
  kind: 'variant',
  id: 'reference',
  story: '',
  edits: [withoutAssertions],
} as const;

/** The four parts of the reference, and the variants that have a folder of their own. None has assertions. */
export const hosts: readonly MutatedHost[] = [
  // The plain Raft: the files at the top of the folder, except the service's `kv.ts`.
  { ...reference, files: /^(?!kv)[\w-]+\.ts$/ },
  { ...reference, files: /^extensions\//, isExtended: true },
  { ...reference, files: /^disk\//, hasSlowDisk: true },
  { ...reference, files: /^(service\/|kv)/, lastLab: '3D' },
  ...[...variants, ...correctServices]
    .filter(({ folder, edits }) => folder !== undefined && edits.length === 0)
    .map((variant) => ({ ...variant, files: /\.ts$/ })),
];

/** All mutants of a host, by file. */
export async function mutantsOfHost(host: MutatedHost): Promise<readonly GeneratedMutant[]> {
  const folder = folderOf(host);
  const paths = (await listFolder(folder, { recursive: true })).map((path) =>
    path.replaceAll('\\', '/'),
  );
  const files = paths.filter((file) => host.files.test(file)).sort();
  const fieldMutationsOf = fieldMutator(folder, files);
  const all = files.map(async (file) => {
    const text = (await readFile(join(folder, file), 'utf8')).replaceAll('\r\n', '\n');
    return named([...(await mutationsOf({ file, text })), ...fieldMutationsOf(file)], host, text);
  });
  return (await Promise.all(all)).flat();
}

/** Gives the mutations of one file their ids, keys and names. */
export function named(
  mutations: readonly Mutation[],
  host: Variant,
  source: string,
): readonly GeneratedMutant[] {
  const lines = source.split('\n');
  const counts = new Map<string, number>();
  // Returns 1 the first time it gets a text, 2 the second time, and so on.
  const count = (text: string): number => {
    counts.set(text, (counts.get(text) ?? 0) + 1);
    return counts.get(text) ?? 1;
  };
  return mutations.map((mutation) => {
    const { line, column, edit, field } = mutation;
    const file = `${host.id}/${edit.file}`;
    const code = lines[line - 1];
    const linesSoFar = lines.slice(0, line);

    // Changes to fields get new numbers here, because a write and a read can begin at the same place, as in `a: s.b`.
    const number = field ? `f${count(`${line}:${column}`)}` : mutation.number;
    const id = `${file}:${line}:${column}:${number}`;

    // Tells equal lines of a file apart.
    const repeats = linesSoFar.filter((other) => other === code).length;
    const key = `${file}:${code}:${repeats}:${column}:${number}`;

    const replacement = field?.label ?? short(mutation.new);
    const change = `${file} ${declarationAt(linesSoFar)}: ${short(mutation.old)} → ${replacement}`;
    const nth = count(change);
    const name = nth === 1 ? change : `${change} #${nth}`;
    return { ...mutation, host, source, name, id, key };
  });
}

/** The first line of a top-level declaration, such as `export function restart(`. */
const DECLARATION = /^(export )?(function|const|class) /;
/** The first line of a class, or of an object such as `const raft: Raft = {`. */
const CLASS_OR_OBJECT = /class |= \{$/;
/** The first line of a method, a getter or a property, which is indented by two spaces. */
const MEMBER = /^ {2}(get )?\w+[(:]/;
/** The group is the first word after any keywords and spaces: the declared name. */
const DECLARED_NAME = /^(?:export |function |const |class |get | )*(\w*)/;

/** The name of the last top-level declaration in these lines, or of its last member if it is a class or an object. */
function declarationAt(lines: readonly string[]): string {
  const start = lines.findLastIndex((line) => DECLARATION.test(line));
  const [head = '', ...body] = lines.slice(start);
  const member = body.findLast((line) => MEMBER.test(line));
  const hasMembers = CLASS_OR_OBJECT.test(head) && member !== undefined;
  return DECLARED_NAME.exec(hasMembers ? member : head)?.[1] ?? '';
}

/** Puts code on one line, and replaces everything after 60 characters with `…`. */
function short(code: string): string {
  return code.replace(/\s+/g, ' ').replace(/(?<=^.{60}).+/, '…');
}

/**
 * Draws a sample, and keeps its order. Each mutant gets a random number that depends only on the seed and its key, and
 * the lowest numbers are drawn. So a larger sample contains a smaller one, and a change to a host leaves the rest of
 * the sample as it is.
 */
export function sampleOf<Item extends { readonly key: string }>(
  all: readonly Item[],
  { count, seed }: { readonly count: number; readonly seed: number },
): readonly Item[] {
  const numbered = all.map((item) => ({ item, random: new Stream(`${seed}`, item.key).next() }));
  const drawn = numbered.sort((one, other) => one.random - other.random).slice(0, count);
  const chosen = new Set(drawn.map(({ item }) => item));
  return all.filter((item) => chosen.has(item));
}
