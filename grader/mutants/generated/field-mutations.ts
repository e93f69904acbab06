/**
 * Generates mutants that write or read a field of the state wrongly. Unlike Stryker's changes, these need the types.
 *
 * For example, the write `commitIndex: n` has these mutants, each named by its operator:
 *
 *     omit      commitIndex: s.commitIndex               the field keeps its old value
 *     rise      commitIndex: Math.max(s.commitIndex, n)  it can only rise
 *     fall      commitIndex: Math.min(s.commitIndex, n)  it can only fall
 *     initial   commitIndex: 0                           it gets the initial value of its type
 *     sibling   commitIndex: s.lastApplied               it gets another field of the same type
 *
 * A wrong value is written as code in which `$` stands for the correct one, such as `Math.max(s.commitIndex, $)`. The
 * edit passes the original expression through the function `($) => code`. So the expression is still evaluated exactly
 * once, and a probe can call the same function to see whether it would change the value (`probes.ts`).
 *
 * A "record" is an object type that is part of the state (`state-records.ts`).
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { editOf, type FieldOperator, type Mutation } from './mutations.ts';
import { isPath, StateRecords } from './state-records.ts';

/**
 * A wrong value as code, in which `$` is the correct value. `chosen` is the sibling, or the field of a spread that is
 * omitted.
 */
type FieldMistake = readonly [operator: FieldOperator, code: string, chosen?: string];

/** An expression whose value is written to a field, or read from one. */
interface Site {
  readonly node: ts.Node;
  /** The code that names a written field: `role: ` or `s.role = `. */
  readonly target: string;
  readonly wrong: readonly FieldMistake[];
}

/** An operator such as `+=`, `||=` or `??=`. */
const UPDATE_OPERATOR = /^[-+|&?]+=$/;
/** An expression such as `++s.x`, `s.x--` or `delete s.x`. */
const UNARY_UPDATE = /^(\+\+|--|delete )|(\+\+|--)$/;
/** The code that `oldValue` writes: `(s?.x === undefined ? $ : s.x)`. The group is `s.x`. */
const GUARDED_FIELD = /\([^\s(]+ === undefined \? \S+ : (\S+?)\)/g;

/** Returns a function that lists the mutations of one of these files. */
export function fieldMutator(
  folder: string,
  files: readonly string[],
): (file: string) => readonly Mutation[] {
  const options = {
    strict: true,
    lib: ['lib.es2023.d.ts'],
    types: [],
    module: ts.ModuleKind.Preserve,
  };
  const host = ts.createCompilerHost(options);
  host.readFile = (path) => readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  const program = ts.createProgram(
    files.map((file) => join(folder, file)),
    options,
    host,
  );
  const records = new StateRecords(program);
  return (file) => {
    const source = program.getSourceFile(join(folder, file));
    return source ? sitesIn(source, records).flatMap((site) => mutationsAt(site, file)) : [];
  };
}

/** Turns each wrong value of a site into a mutation. */
function mutationsAt({ node, target, wrong }: Site, file: string): readonly Mutation[] {
  const source = node.getSourceFile();
  const [start, end] = [node.getStart(), node.end];
  const value = node.getText();
  const { line, character } = source.getLineAndCharacterOfPosition(start);
  // The shorthand `{ role }` needs `role: ` before another value.
  const lead = ts.isShorthandPropertyAssignment(node) ? target : '';
  return wrong.map(([operator, code, chosen = ''], at) => ({
    line: line + 1,
    column: character + 1,
    number: at + 1,
    old: target + value,
    new: target + withoutGuards(code).replaceAll('$', () => value),
    edit: editOf(
      { file, text: source.text },
      { start, end },
      `${lead}(($) => (${code}))(${value})`,
    ),
    field: { operator, label: `${operator} ${chosen}`.trim(), code, start, end, lead },
  }));
}

/** Finds all writes and reads of state fields below a node, except in assertions. */
function sitesIn(node: ts.Node, records: StateRecords): readonly Site[] {
  if (ts.isCallExpression(node) && node.expression.getText() === 'assert') return [];
  const sites = ts.isObjectLiteralExpression(node) ? literalSites(node, records) : [];
  if (ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node)) {
    sites.push(...accessSites(node, records));
  }
  // `forEachChild` stops as soon as its callback returns a truthy value, so `void` discards the result of `push`.
  ts.forEachChild(node, (child) => void sites.push(...sitesIn(child, records)));
  return sites;
}

/** The writes in `{ ...s, role: 'leader', ...noVotes }`. */
function literalSites(literal: ts.ObjectLiteralExpression, records: StateRecords): Site[] {
  const record = records.writtenBy(literal);
  if (record === undefined) return [];
  const base = records.replacedBy(literal, record);
  return literal.properties.flatMap((property): Site[] => {
    if (ts.isSpreadAssignment(property)) return spreadSites(property.expression, base, records);
    const name = property.name.getText();
    // The shorthand `{ role }` is its own value.
    const node = ts.isPropertyAssignment(property) ? property.initializer : property;
    return [
      { node, target: `${name}: `, wrong: wrongWrites({ record, base, name, node }, records) },
    ];
  });
}

/** The writes of a spread such as `...noVotes`. In each mutant, one of its fields keeps its old value. */
function spreadSites(node: ts.Expression, base: Write['base'], records: StateRecords): Site[] {
  const fields = records.typeAt(node).getProperties();
  // Only a spread of a literal writes fields. A spread of the old record just copies them.
  const isLiteral = fields.every(
    ({ valueDeclaration }) => valueDeclaration && ts.isPropertyAssignment(valueDeclaration),
  );
  if (!isLiteral || base === undefined || base === node.getText()) return [];
  const wrong = fields.map(({ name }): FieldMistake => {
    const old = oldValue(base, name, `$.${name}`);
    return ['omit', `{ ...$, ${name}: ${old} }`, name];
  });
  return [{ node, target: '...', wrong }];
}

/** The write `s.role = 'leader'` or `s.nextIndex[id] = 1`, or the read `s.commitIndex`. */
function accessSites(access: ts.AccessExpression, records: StateRecords): readonly Site[] {
  const { parent, expression } = access;
  const [base, record] = [expression.getText(), records.typeAt(expression).getNonNullableType()];
  // `role` in `s.role`, or `[id]` in `s.nextIndex[id]`.
  const name = ts.isPropertyAccessExpression(access)
    ? access.name.text
    : access.getText().slice(base.length);
  const field = record.getProperty(name);
  // A field must belong to a record of the state. Without a field, the access must be to a map.
  const isState = field ? records.ownerOf(field) : record.getStringIndexType();
  if (!isState || !isPath(access.getText())) return [];

  // The operator of which the access is the left side, if there is one.
  const operator =
    ts.isBinaryExpression(parent) && parent.left === access ? parent.operatorToken.getText() : '';
  if (operator === '=' && ts.isBinaryExpression(parent)) {
    const wrong = wrongWrites({ record, base, name, node: parent.right }, records);
    return [{ node: parent.right, target: `${access.getText()} = `, wrong }];
  }

  // In an update, the access is no plain read, and no call can replace it.
  const isUpdated = UPDATE_OPERATOR.test(operator) || UNARY_UPDATE.test(parent.getText());
  // A call around `a?.b` in `a?.b.c` would end the optional chain.
  const isInChain = ts.isOptionalChain(access) && ts.isOptionalChain(parent);
  if (field === undefined || isUpdated || isInChain) return [];
  // `s.` in `s.commitIndex`.
  const owner = access.getText().slice(0, -name.length);
  return [
    {
      node: access,
      target: '',
      wrong: records.siblingsOf(field).map((other) => ['sibling', owner + other, other]),
    },
  ];
}

interface Write {
  readonly record: ts.Type;
  /** Code for the record before the write, if there is one. */
  readonly base: string | undefined;
  /** A field, or the key of a map in brackets. */
  readonly name: string;
  readonly node: ts.Node;
}

/** Lists the wrong values for one write. */
function wrongWrites(
  { record, base, name, node }: Write,
  records: StateRecords,
): readonly FieldMistake[] {
  const field = record.getProperty(name);
  const type = field ? records.typeOf(field) : record.getStringIndexType();
  if (type === undefined || !isPath(name)) return [];
  const value = node.getText();
  const isOptional = field !== undefined && (field.flags & ts.SymbolFlags.Optional) !== 0;
  const ifMissing = isOptional ? 'null' : '$';
  // Without a base, `old` is invalid code. But then only `initial` is used, which does not contain it.
  const old = oldValue(base ?? '', name, ifMissing);
  const [initial, rise, fall] = boundsOf(type, old);
  // For a constant at either end of the order, "only rise" and "only fall" are the same as "omit", or change nothing.
  const isEnd = value === initial || value === 'true';
  const wrong: FieldMistake[] =
    initial === undefined || value === initial ? [] : [['initial', initial]];
  // The other mistakes need the old record.
  if (base === undefined) return wrong;
  wrong.push(['omit', old]);
  if (rise !== undefined && !isEnd) wrong.push(['rise', rise]);
  if (fall !== undefined && !isEnd) wrong.push(['fall', fall]);
  for (const other of field ? records.siblingsOf(field) : []) {
    if (value !== `${base}.${other}`) wrong.push(['sibling', oldValue(base, other, '$'), other]);
  }
  return wrong;
}

/** Removes the tests for `undefined` that {@link oldValue} adds, so that people can read the code. */
function withoutGuards(code: string): string {
  return code.replaceAll(GUARDED_FIELD, '$1');
}

/** Code for a field's value before a write. It falls back to `otherwise`, as a state must not contain `undefined`. */
function oldValue(base: string, name: string, otherwise: string): string {
  const access = name.startsWith('[') ? `${base}${name}` : `${base}.${name}`;
  return `(${base}?.${name} === undefined ? ${otherwise} : ${access})`;
}

/**
 * Returns code for three values of a type: its initial value, the larger of `old` and `$`, and the smaller. For a
 * nullable type or a map, "larger" keeps what is already set, and there is no smaller. Other types get an empty list.
 */
function boundsOf(type: ts.Type, old: string): readonly string[] {
  const has = (flags: ts.TypeFlags): boolean =>
    (type.isUnion() ? type.types : [type]).some((member) => member.flags & flags);
  const longer = (sign: string): string => `${old}.length ${sign} $.length ? ${old} : $`;
  if (has(ts.TypeFlags.Null | ts.TypeFlags.Undefined)) return ['null', `${old} ?? $`];
  if (has(ts.TypeFlags.Number)) return ['0', `Math.max(${old}, $)`, `Math.min(${old}, $)`];
  if (has(ts.TypeFlags.BooleanLike)) return ['false', `${old} || $`, `${old} && $`];
  // Arrays have `findLast`, and strings do not.
  const isArray = type.getProperty('findLast') !== undefined;
  if (isArray) return ['[]', longer('>'), longer('<')];
  return type.getStringIndexType() ? ['{}', `{ ...$, ...${old} }`] : [];
}
