/**
 * Lists the syntax nodes of a text for the search for leaks.
 *
 * The list is the one of `sandbox/code-fingerprint.ts`, and a test compares them. That module builds a tree with acorn,
 * which takes seconds for the built grader. This one builds no tree and checks nothing, because it reads only the output
 * of esbuild.
 */
import { minified } from '../../../grade/sandbox/code-fingerprint.ts';
import {
  asPattern,
  assignment,
  classOf,
  expression,
  func,
  leaf,
  list,
  named,
  pattern,
  type SyntaxReader,
} from './expressions.ts';
import { Scanner } from './scanner.ts';

/** Returns the labels of all nodes; none if the text is not JavaScript or TypeScript. */
export async function syntaxNodes(text: string): Promise<readonly string[]> {
  const result = await minified(text, false);
  if (result === null) return [];
  const code = new StatementReader(result.code);
  while (code.token !== '') statement(code);
  code.add('Program');
  return code.labels;
}

class StatementReader extends Scanner implements SyntaxReader {
  block(label: string): void {
    this.expect('{');
    while (!this.skips('}')) statement(this);
    this.add(label);
  }
}

/** For each keyword, reads the rest of its statement and returns its label. */
const STATEMENTS = new Map<string, (code: SyntaxReader) => string>(
  Object.entries({
    ';': () => 'EmptyStatement',
    debugger: (code) => ended(code, 'DebuggerStatement'),
    break: (code) => jump(code, 'BreakStatement'),
    continue: (code) => jump(code, 'ContinueStatement'),
    return: (code) => withValue(code, 'ReturnStatement'),
    throw: (code) => withValue(code, 'ThrowStatement'),
    while: (code) => withCondition(code, 'WhileStatement'),
    with: (code) => withCondition(code, 'WithStatement'),
    if: conditional,
    do: doWhile,
    for: loop,
    switch: cases,
    try: attempt,
    export: exported,
  } satisfies Record<string, (code: SyntaxReader) => string>),
);
const DECLARING = new Set(['var', 'let', 'const']);

function statement(code: SyntaxReader): void {
  const { token, start } = code;
  const rest = STATEMENTS.get(token);
  if (token === '{') code.block('BlockStatement');
  else if (rest !== undefined) {
    code.next();
    code.add(rest(code));
  } else if (DECLARING.has(token)) code.add(ended(code, variables(code, false)));
  else if (declaration(code)) return;
  else if (code.skips('import') && code.token !== '(' && code.token !== '.') imported(code);
  else {
    if (token === 'import') code.rewind(start, code.labels.length);
    expression(code);
    if (code.skips(':')) {
      code.labels.pop();
      statement(code);
      code.add('LabeledStatement');
    } else code.add(ended(code, 'ExpressionStatement'));
  }
}

/** Reads a function or a class. Returns false if there is none. */
function declaration(code: SyntaxReader): boolean {
  const { start } = code;
  if (code.skips('async') && code.token !== 'function') code.rewind(start, code.labels.length);
  if (code.token === 'function') func(code, 'FunctionDeclaration');
  else if (code.token === 'class') classOf(code, 'ClassDeclaration');
  else return false;
  return true;
}

/** esbuild leaves out only the semicolon before a closing brace. */
function ended(code: SyntaxReader, label: string): string {
  if (code.token !== '}' && code.token !== '') code.expect(';');
  return label;
}

function variables(code: SyntaxReader, noIn: boolean): string {
  do {
    code.next();
    pattern(code);
    if (code.skips('=')) assignment(code, noIn);
    code.add('VariableDeclarator');
  } while (code.token === ',');
  return 'VariableDeclaration';
}

function jump(code: SyntaxReader, label: string): string {
  if (code.token !== ';' && code.token !== '}') code.next();
  return ended(code, label);
}

function withValue(code: SyntaxReader, label: string): string {
  if (code.token !== ';' && code.token !== '}') expression(code);
  return ended(code, label);
}

function condition(code: SyntaxReader): void {
  code.expect('(');
  expression(code);
  code.expect(')');
}

function withCondition(code: SyntaxReader, label: string): string {
  condition(code);
  statement(code);
  return label;
}

function conditional(code: SyntaxReader): string {
  const label = withCondition(code, 'IfStatement');
  if (code.skips('else')) statement(code);
  return label;
}

/** The condition comes before the body in the list. */
function doWhile(code: SyntaxReader): string {
  const count = code.labels.length;
  statement(code);
  const body = code.labels.splice(count);
  code.expect('while');
  condition(code);
  for (const label of body) code.add(label);
  return ended(code, 'DoWhileStatement');
}

function loop(code: SyntaxReader): string {
  code.skips('await');
  code.expect('(');
  const { start, token } = code;
  const count = code.labels.length;
  if (DECLARING.has(token)) code.add(variables(code, true));
  else if (token !== ';') expression(code, true);
  if (code.token !== ';') asPattern(code, start, count);
  const kind = code.next();
  do if (code.token !== ';' && code.token !== ')') expression(code);
  while (code.skips(';'));
  code.expect(')');
  statement(code);
  return { in: 'ForInStatement', of: 'ForOfStatement' }[kind] ?? 'ForStatement';
}

function cases(code: SyntaxReader): string {
  condition(code);
  code.expect('{');
  while (!code.skips('}')) {
    if (code.next() === 'case') expression(code);
    code.expect(':');
    while (!['case', 'default', '}'].includes(code.token)) statement(code);
    code.add('SwitchCase');
  }
  return 'SwitchStatement';
}

function attempt(code: SyntaxReader): string {
  code.block('BlockStatement');
  if (code.skips('catch')) {
    if (code.skips('(')) list(code, ')', pattern);
    code.block('BlockStatement');
    code.add('CatchClause');
  }
  if (code.skips('finally')) code.block('BlockStatement');
  return 'TryStatement';
}

function imported(code: SyntaxReader): void {
  if (leaf(code.token) === 'Identifier') {
    do {
      if (code.skips('{')) {
        for (let count = list(code, '}', specifier); count > 0; count--)
          code.add('ImportSpecifier');
      } else {
        code.add(code.token === '*' ? 'ImportNamespaceSpecifier' : 'ImportDefaultSpecifier');
        specifier(code);
      }
    } while (code.skips(','));
    code.expect('from');
  }
  source(code);
  code.add(ended(code, 'ImportDeclaration'));
}

function exported(code: SyntaxReader): string {
  if (code.skips('default')) {
    if (declaration(code)) return 'ExportDefaultDeclaration';
    return withValue(code, 'ExportDefaultDeclaration');
  }
  const isAll = code.skips('*');
  if (isAll && code.skips('as')) code.add(leaf(code.next()));
  else if (code.skips('{')) list(code, '}', specifier);
  else if (!isAll) {
    statement(code);
    return 'ExportNamedDeclaration';
  }
  if (code.skips('from')) source(code);
  return ended(code, isAll ? 'ExportAllDeclaration' : 'ExportNamedDeclaration');
}

/** Passes over `name` or `name as other`. */
function specifier(code: SyntaxReader): void {
  code.next();
  if (code.skips('as')) code.next();
}

/** The path of a module, and its attributes. */
function source(code: SyntaxReader): void {
  code.add(leaf(code.next()));
  if (!code.skips('with') && !code.skips('assert')) return;
  code.expect('{');
  list(code, '}', () => {
    const name = code.next();
    code.expect(':');
    code.add(leaf(code.next()));
    code.add(named('ImportAttribute', name));
  });
}
