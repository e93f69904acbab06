/** The expressions, patterns, functions and classes of JavaScript. Each function reads one, and adds its labels. */
import type { Scanner } from './scanner.ts';

/** A scanner that can also read the statements in braces. */
export interface SyntaxReader extends Scanner {
  block(label: string): void;
}

const LEVELS = ['??', '||', '&&', '|', '^', '&', '== != === !==', '< > <= >= in instanceof']
  .concat('<< >> >>>', '+ -', '* / %', '**')
  .map((operators) => operators.split(' '));
const BINARY = new Map(
  LEVELS.flatMap((operators, level) =>
    operators.map((operator) => {
      const label = `${level < 3 ? 'Logical' : 'Binary'}Expression ${operator}`;
      return [operator, { level, label }] as const;
    }),
  ),
);
const ASSIGNMENT = labelled('Assignment', '= += -= *= /= %= **= <<= >>= >>>= &= |= ^= &&= ||= ??=');
const UPDATE = labelled('Update', '++ --');
const PREFIX = new Map([...UPDATE, ...labelled('Unary', '! ~ + - typeof void delete')]).set(
  'await',
  'AwaitExpression',
);
const WORDS = new Map([
  ['this', 'ThisExpression'],
  ['super', 'Super'],
  ['null', 'Literal'],
  ['true', 'Literal'],
  ['false', 'Literal'],
]);
const MODIFIERS = new Set(['static', 'async', 'get', 'set']);
const ENDS = new Set([')', ']', '}', ',', ';', ':', '']);
const NAME = /^[#A-Za-z_$\\\x80-\uffff]/;
const REGEXP = /\/(?:[^\\/[]|\\.|\[(?:[^\\\]]|\\.)*\])+\/\w*/y;
/** A template's text, from a backtick or the end of an expression to the next of them. */
const TEMPLATE_TEXT = /[`}][^`\\$]*(?:(?:\\.|\$(?!\{))[^`\\$]*)*(?:`|\$(?=\{))/sy;

function labelled(kind: string, operators: string): ReadonlyMap<string, string> {
  return new Map(operators.split(' ').map((one) => [one, `${kind}Expression ${one}`]));
}

/** @param noIn - In the head of a loop, `in` is no operator. */
export function expression(code: SyntaxReader, noIn = false): void {
  assignment(code, noIn);
  if (code.token !== ',') return;
  while (code.skips(',')) assignment(code, noIn);
  code.add('SequenceExpression');
}

export function assignment(code: SyntaxReader, noIn = false): void {
  const { start, token: first } = code;
  const count = code.labels.length;
  if (code.skips('yield')) {
    code.skips('*');
    if (!ENDS.has(code.token)) assignment(code, noIn);
    code.add('YieldExpression');
    return;
  }
  binary(code, 0, noIn);
  const operator = ASSIGNMENT.get(code.token);
  if (operator !== undefined) {
    if (first === '{' || first === '[') asPattern(code, start, count);
    code.next();
    assignment(code, noIn);
    code.add(operator);
  } else if (code.token === '=>') {
    code.rewind(start, count);
    arrow(code, noIn);
  } else if (code.skips('?')) {
    assignment(code);
    code.expect(':');
    assignment(code, noIn);
    code.add('ConditionalExpression');
  }
}

/** Reads the last expression again if it is an object or an array, because it has turned out to be assigned to. */
export function asPattern(code: SyntaxReader, start: number, count: number): void {
  const last = code.labels.at(-1);
  if (last !== 'ObjectExpression' && last !== 'ArrayExpression') return;
  code.rewind(start, count);
  pattern(code);
}

function arrow(code: SyntaxReader, noIn: boolean): void {
  code.skips('async');
  if (code.skips('(')) list(code, ')', parameter);
  else {
    // The parameter itself can have the name `async`.
    if (code.token !== '=>') code.next();
    code.add('Identifier');
  }
  code.expect('=>');
  if (code.token === '{') code.block('BlockStatement');
  else assignment(code, noIn);
  code.add('ArrowFunctionExpression');
}

function binary(code: SyntaxReader, lowest: number, noIn: boolean): void {
  unary(code);
  for (let found = BINARY.get(code.token); found !== undefined; found = BINARY.get(code.token)) {
    if (found.level < lowest || (noIn && code.token === 'in')) return;
    binary(code, found.level + (code.next() === '**' ? 0 : 1), noIn);
    code.add(found.label);
  }
}

function unary(code: SyntaxReader): void {
  let label = PREFIX.get(code.token);
  if (label === undefined) {
    chain(code, true);
    label = UPDATE.get(code.token);
    if (label === undefined) return;
    code.next();
  } else {
    code.next();
    unary(code);
  }
  code.add(label);
}

/** An operand with its fields, indexes and calls. */
function chain(code: SyntaxReader, withCalls: boolean): void {
  operand(code);
  let isOptional = false;
  for (;;) {
    const isAfterMark = code.skips('?.');
    isOptional ||= isAfterMark;
    if (code.skips('[')) {
      expression(code);
      code.expect(']');
      code.add('MemberExpression');
    } else if (withCalls && code.skips('(')) {
      list(code, ')', element);
      code.add('CallExpression');
    } else if (code.token === '`') {
      template(code);
      code.add('TaggedTemplateExpression');
    } else if (isAfterMark || code.skips('.')) code.add(named('MemberExpression', code.next()));
    else break;
  }
  if (isOptional) code.add('ChainExpression');
}

function operand(code: SyntaxReader): void {
  const { token } = code;
  if (token === '`') template(code);
  else if (token === '/' || token === '/=') {
    code.nextAs(REGEXP);
    code.add('Literal');
  } else if (token === 'function') func(code, 'FunctionExpression');
  else if (token === 'class') classOf(code, 'ClassExpression');
  else code.add(restOfOperand(code, code.next()));
}

/** Returns the label of the operand that begins with this token. */
function restOfOperand(code: SyntaxReader, token: string): string {
  switch (token) {
    case '(':
      // The parameters of an arrow function pass here first, so the list can be empty or have a rest.
      if (list(code, ')', element) === 1) return code.labels.pop() ?? '';
      return 'SequenceExpression';
    case '[':
      list(code, ']', element);
      return 'ArrayExpression';
    case '{':
      list(code, '}', property);
      return 'ObjectExpression';
    case 'new':
      if (code.skips('.')) return named('MetaProperty', code.next());
      chain(code, false);
      if (code.skips('(')) list(code, ')', element);
      return 'NewExpression';
    case 'import':
      if (code.skips('.')) return named('MetaProperty', code.next());
      code.expect('(');
      list(code, ')', element);
      return 'ImportExpression';
    case 'async':
      // Passes over a function, or the only parameter of an arrow function.
      if (NAME.test(code.token) && !BINARY.has(code.token)) operand(code);
      else code.add('Identifier');
      return code.labels.pop() ?? '';
    default:
      return WORDS.get(token) ?? leaf(token);
  }
}

/** The label of a name, a string or a number. */
export function leaf(token: string): string {
  const first = token.charAt(0);
  if (first === '"' || first === "'") return token.length > 2 ? `Literal ${token}` : 'Literal';
  if (first === '#') return 'PrivateIdentifier';
  return first === '.' || (first >= '0' && first <= '9') ? 'Literal' : 'Identifier';
}

/** The label of a node with a field name. A string or a number is no name. */
export function named(type: string, key: string): string {
  return NAME.test(key) ? `${type} ${key.startsWith('#') ? key.slice(1) : key}` : type;
}

/** Reads items up to the closing bracket, and returns their number. */
export function list(
  code: SyntaxReader,
  closing: string,
  item: (code: SyntaxReader) => void,
): number {
  let count = 0;
  while (!code.skips(closing)) {
    if (code.skips(',')) continue;
    item(code);
    count += 1;
    if (code.token !== closing) code.expect(',');
  }
  return count;
}

function element(code: SyntaxReader): void {
  const isSpread = code.skips('...');
  assignment(code);
  if (isSpread) code.add('SpreadElement');
}

/** All texts of a template come before its expressions. */
function template(code: SyntaxReader): void {
  const count = code.labels.length;
  code.add('TemplateElement');
  while (!code.nextAs(TEMPLATE_TEXT).endsWith('`')) {
    code.expect('{');
    expression(code);
    code.labels.splice(count, 0, 'TemplateElement');
  }
  code.add('TemplateLiteral');
}

export function pattern(code: SyntaxReader): void {
  if (code.skips('[')) {
    list(code, ']', parameter);
    code.add('ArrayPattern');
  } else if (code.skips('{')) {
    list(code, '}', fieldPattern);
    code.add('ObjectPattern');
  } else chain(code, true);
}

function parameter(code: SyntaxReader): void {
  const isRest = code.skips('...');
  pattern(code);
  if (isRest) code.add('RestElement');
  else defaultValue(code);
}

function fieldPattern(code: SyntaxReader): void {
  const isRest = code.skips('...');
  if (!isRest) key(code);
  if (isRest || code.skips(':')) pattern(code);
  else code.add('Identifier');
  defaultValue(code);
}

function defaultValue(code: SyntaxReader): void {
  if (!code.skips('=')) return;
  assignment(code);
  code.add('AssignmentPattern');
}

/** Reads the key of a field with its modifiers. Returns its last token. */
function key(code: SyntaxReader): string {
  let token = code.next();
  const isEnd = (): boolean => ENDS.has(code.token) || '(={'.includes(code.token);
  while (token === '*' || (MODIFIERS.has(token) && !isEnd())) token = code.next();
  if (token !== '[') return token;
  assignment(code);
  code.expect(']');
  return token;
}

function property(code: SyntaxReader): void {
  if (code.token === '...') {
    element(code);
    return;
  }
  const name = key(code);
  if (code.skips(':')) assignment(code);
  else if (code.token === '(') func(code, 'FunctionExpression');
  else {
    code.add('Identifier');
    defaultValue(code);
  }
  code.add(named('Property', name));
}

/** Reads a function from its keyword, or a method from its parameters. */
export function func(code: SyntaxReader, label: string): void {
  code.skips('function');
  code.skips('*');
  if (code.token !== '(') code.add(leaf(code.next()));
  code.expect('(');
  list(code, ')', parameter);
  code.block('BlockStatement');
  code.add(label);
}

export function classOf(code: SyntaxReader, label: string): void {
  code.expect('class');
  if (code.token !== '{' && code.token !== 'extends') code.add(leaf(code.next()));
  if (code.skips('extends')) chain(code, true);
  code.expect('{');
  while (!code.skips('}')) if (!code.skips(';')) member(code);
  code.add('ClassBody');
  code.add(label);
}

function member(code: SyntaxReader): void {
  const name = key(code);
  if (code.token === '{') code.block('StaticBlock');
  else if (code.token === '(') {
    func(code, 'FunctionExpression');
    code.add(named('MethodDefinition', name));
  } else {
    if (code.skips('=')) assignment(code);
    code.add(named('PropertyDefinition', name));
  }
}
