/**
 * Lists the mistakes of a TLA+ module, and draws a sample of them. A mistake is a generated mutant: the module with one
 * small edit, such as `<=` in place of `<`. `raft-lab spec mistakes` measures how many of them the models catch.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { specError } from '../error.ts';
import type { Definition, Module, Unit } from '../syntax/ast.ts';
import type { Parse } from '../syntax/parse.ts';
import { Editor, MISTAKE_KINDS, type SpecEdit } from './edits.ts';
import { definitionsOf } from './expressions.ts';

/** A mistake as a reader sees it. It identifies the mistake even after edits of other lines. */
export interface ChangedLine {
  readonly definition: string;
  /** The line before and after the change, with single spaces. Several lines are joined. */
  readonly right: string;
  readonly wrong: string;
}

export interface SpecMistake extends ChangedLine {
  /** The definition and a number, such as `CommitTo.2`. */
  readonly id: string;
  readonly line: number;
  readonly edit: SpecEdit;
}

export function keyOf({ definition, right, wrong }: ChangedLine): string {
  return [definition, right, wrong].map(squeezed).join('\n');
}

/**
 * Returns all mistakes, in the order of the text. Only the definitions up to the last one named `…Spec` get mistakes,
 * because the later ones are properties. In a module without such a name, all definitions get them.
 *
 * @param whole - The module with the declarations that it inherits.
 */
export function mistakesOf(module: Module, whole = module): SpecMistake[] {
  const { text } = module;
  const editor = new Editor(whole);
  const all = definitionsOf(module);
  const lastSpec = all.findLastIndex(({ name }) => name.endsWith('Spec'));
  const rules = lastSpec === -1 ? all : all.slice(0, lastSpec + 1);
  return rules.flatMap(({ name, body }) =>
    editor
      .edits(body)
      .sort((one, other) => one.start - other.start)
      .map((edit, index) => {
        const linesBefore = text.slice(0, edit.start).split('\n');
        const startOfLine = linesBefore.at(-1);
        const [restOfLine = ''] = text.slice(edit.end).split('\n', 1);
        const lineWith = (part: string): string => squeezed(`${startOfLine}${part}${restOfLine}`);
        return {
          id: `${name}.${index + 1}`,
          definition: name,
          line: linesBefore.length,
          right: lineWith(text.slice(edit.start, edit.end)),
          wrong: lineWith(edit.text),
          edit,
        };
      }),
  );
}

function squeezed(text: string): string {
  return text.trim().replace(/\s+/g, ' ');
}

/** Returns the text of a module with a mistake in it. */
export function textWith(text: string, { edit }: SpecMistake): string {
  return text.slice(0, edit.start) + edit.text + text.slice(edit.end);
}

/**
 * Parses only the definition with a mistake, which is ten times faster than the whole module.
 *
 * @throws SpecError if the mistake breaks the syntax.
 */
export function wrongDefinition(right: Module, mistake: SpecMistake, parse: Parse): Definition {
  const { at } = definitionsOf(right).find(({ name }) => name === mistake.definition) ?? right;
  const { start, end, text } = mistake.edit;
  const source = textWith(right.text, mistake)
    .split('\n')
    .slice(at.line - 1)
    .join('\n');
  // `source` begins with the definition's first line. Cut it at the definition's end, which the edit has moved.
  const growth = text.length - (end - start);
  const length = at.column - 1 + (at.length ?? 0) + growth;
  // The blank lines keep the definition at its line number.
  const module = `---- MODULE ${right.name} ----${'\n'.repeat(at.line - 1)}${source.slice(0, length)}\n====`;
  const [definition] = definitionsOf(parse(module, at.file));
  if (definition === undefined) throw specError(at, 'this is no longer a definition');
  return definition;
}

/** Returns a module in which a definition replaces the one of the same name. */
export function moduleWith(right: Module, wrong: Definition): Module {
  const isReplaced = (unit: Unit) => unit.type === 'definition' && unit.name === wrong.name;
  return { ...right, units: right.units.map((unit) => (isReplaced(unit) ? wrong : unit)) };
}

/**
 * Returns `count` mistakes, in the order of the text. It first chooses one mistake of each definition, and then one of
 * each kind in turn. It shuffles by a hash of each mistake, and not at random. So a larger sample contains a smaller
 * one, and an edit of the module hardly changes a sample.
 */
export function sampleOf(all: readonly SpecMistake[], count: number): SpecMistake[] {
  const shuffled = all
    .map((mistake) => ({ mistake, hash: bytesToHex(sha256(utf8ToBytes(keyOf(mistake)))) }))
    .sort((one, other) => (one.hash < other.hash ? -1 : 1))
    .map(({ mistake }) => mistake);
  const firsts = shuffled.filter(
    (mistake) => mistake === shuffled.find(({ definition }) => definition === mistake.definition),
  );
  const inTurns = MISTAKE_KINDS.flatMap((kind) =>
    shuffled.filter(({ edit }) => edit.kind === kind).map((mistake, turn) => ({ mistake, turn })),
  )
    .sort((one, other) => one.turn - other.turn)
    .map(({ mistake }) => mistake);
  const chosen = [...new Set([...firsts, ...inTurns])].slice(0, count);
  return all.filter((mistake) => chosen.includes(mistake));
}
