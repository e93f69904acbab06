/**
 * Splits a bundle into one script for each of the student's files.
 *
 * A script has the line numbers of its file. So breakpoints also work in `node inspect`, which reads no source maps.
 * The scripts find each other's names in one object, with a `with` statement.
 *
 * A script is a function. Called on that object, it returns a generator function. The generator first yields accessors
 * for the script's own names, and then runs one top-level statement for each `next`.
 */
import { type AnyNode, type Statement, type Token, tokTypes } from 'acorn';
import { full } from 'acorn-walk';
import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { unusedStart } from '../../sandbox/compile/instrument.ts';
import { declaredVariables } from '../../sandbox/compile/top-level.ts';
import { ParsedBundle } from '../program.ts';
import { LineLayout } from './layout.ts';

/** A file of the submission; `null` for the code of the bundler and the contract. */
export type ScriptFile = string | null;

export interface FileScripts {
  readonly scripts: ReadonlyMap<ScriptFile, LineLayout>;
  /** The file of each top-level statement, in the order in which they run. The last one returns the exports. */
  readonly order: readonly ScriptFile[];
  /** The name of a variable. If it is true, the next function that is called stops in the debugger. */
  readonly stop: string;
  /** The names that are assigned after their declaration. */
  readonly assigned: ReadonlySet<string>;
}

/** A line break after these words would end the statement. */
const NO_BREAK_AFTER = /^(return|throw|yield|break|continue)$/;
const TEMPLATE_TEXT = [tokTypes.template, tokTypes.invalidTemplate];

export function fileScripts(bundle: Bundle): FileScripts {
  const tokens: Token[] = [];
  const parsed = new ParsedBundle(bundle, { onToken: tokens, preserveParens: true });
  // No name in the student's code begins with this prefix.
  const prefix = unusedStart(parsed.script);
  const stop = `${prefix}stop`;
  const order = parsed.statements.map((statement) => parsed.placeOf(statement)?.file ?? null);
  const scripts = new Map<ScriptFile, LineLayout>();
  for (const file of new Set(order)) {
    const statements = parsed.statements.filter((_, at) => order[at] === file);
    const layout = new LineLayout();
    layout.write(`(function(){with(this)return function*(){"use strict";yield ${prefix}names();`);
    for (const statement of statements) {
      const inside = tokens.filter(
        ({ start }) => start >= statement.start && start < statement.end,
      );
      const stops = file === null ? new Map() : stopsIn(statement, inside, stop);
      writeTokens(layout, { parsed, file, stops }, inside);
      layout.write(' yield;');
    }
    const accessors = statements
      .flatMap(declaredNames)
      .map((name) => `get ${name}(){return ${name}},set ${name}(${prefix}){${name}=${prefix}}`);
    layout.write(`\nfunction ${prefix}names(){return{${accessors.join(',')}}}}})`);
    scripts.set(file, layout);
  }
  return { scripts, order, stop, assigned: assignedNames(parsed) };
}

interface TokenContext {
  readonly parsed: ParsedBundle;
  readonly file: ScriptFile;
  /** Texts to insert, by the offset of the token end that they follow. */
  readonly stops: ReadonlyMap<number, string>;
}

/** Writes the tokens of a statement, each on its original line if a line break before it is safe. */
function writeTokens(layout: LineLayout, context: TokenContext, tokens: readonly Token[]): void {
  const { parsed, file, stops } = context;
  const sliceToken = ({ start, end }: Token): string => parsed.script.slice(start, end);
  for (const [at, token] of tokens.entries()) {
    const before = tokens[at - 1];
    const found = parsed.placeOf(token);
    const place = found?.file === file ? found : null;
    const forbidsLineBreak =
      before !== undefined &&
      (NO_BREAK_AFTER.test(sliceToken(before)) ||
        [before, token].some(({ type }) => TEMPLATE_TEXT.includes(type)));
    if (before !== undefined && before.end < token.start) layout.write(' ');
    if (place !== null && !forbidsLineBreak) layout.advance(place);
    layout.write(sliceToken(token), place);
    // An empty part of a template ends where the token before it ends, and must not repeat that token's insertion.
    if (token.end > token.start) layout.write(stops.get(token.end) ?? '');
  }
}

/** A conditional `debugger` at the start of each function. It is on the line of the head, with the arguments in scope. */
function stopsIn(
  statement: Statement,
  tokens: readonly Token[],
  stop: string,
): ReadonlyMap<number, string> {
  const stops = new Map<number, string>();
  const add = (at: number, text: string): void => void stops.set(at, (stops.get(at) ?? '') + text);
  const check = ` if(${stop}){${stop}=false;debugger}`;
  full(statement, (visited) => {
    const node = visited as AnyNode;
    if (!/Function(Declaration|Expression)$/.test(node.type) || !('params' in node)) return;
    if (node.body.type === 'BlockStatement') return add(node.body.start + 1, check);
    // An arrow function `=> value` becomes `=> { check; return (value) }`.
    const arrow = tokens.findLast(({ end }) => end <= node.body.start);
    add(arrow?.end ?? node.body.start, `{${check}return(`);
    add(node.body.end, ')}');
  });
  return stops;
}

function declaredNames(statement: Statement): readonly string[] {
  const isNamed = statement.type === 'FunctionDeclaration' || statement.type === 'ClassDeclaration';
  return (isNamed ? [statement.id] : declaredVariables(statement)).map(({ name }) => name);
}

function assignedNames({ script, statements }: ParsedBundle): ReadonlySet<string> {
  const names = new Set<string>();
  for (const statement of statements) {
    full(statement, (visited) => {
      const node = visited as AnyNode;
      if (node.type !== 'AssignmentExpression' && node.type !== 'UpdateExpression') return;
      const { start, end } = node.type === 'UpdateExpression' ? node.argument : node.left;
      // Take every name in the target, such as `a` and `b` in `[a, b] = pair`.
      const namesInTarget = script.slice(start, end).split(/[^\p{ID_Continue}$]+/u);
      for (const name of namesInTarget) names.add(name);
    });
  }
  return names;
}
