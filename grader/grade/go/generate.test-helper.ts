/**
 * Generates the Go types of the contract, the interface of the handlers, and their readers and writers of JSON.
 *
 * `npm run renew` writes them to `skeleton/go/contract`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { ROOT } from '../../sandbox/root.ts';

const HEAD = '// Code generated from the TypeScript contract. DO NOT EDIT.\n\npackage contract\n';
const SIMPLE: Readonly<Record<string, string>> = {
  number: 'int',
  string: 'string',
  boolean: 'bool',
  ServerId: 'ServerID',
  Json: 'JSON',
};
/** A Go struct has no other fields, so this one stands for the fields that a submission may add. */
const OWN: GoField = {
  name: 'own',
  type: 'JSON',
  isOptional: true,
  comment: '// Optional: other data that your server stores on its disk.\n',
};
/** The structs that hold a configuration. TypeScript reads them as `Configuration`, but Go needs the field. */
const WITH_VOTERS = ['Payload', 'Snapshot'];
/** The sentences that are true only in TypeScript, and their forms for Go. */
const REWORDED: readonly (readonly [RegExp, string])[] = [
  [/\{@link ([^}]*)\}/g, '$1'],
  [/more fields, as long as they hold JSON\. It/, 'more data in `Own`. It'],
  [
    /may extend it with more fields, as long as they hold JSON/,
    'embeds it, and may add any fields',
  ],
  [/`null`/g, 'nil'],
  [/entries\.length/, 'len(entries)'],
];

interface GoField {
  readonly name: string;
  readonly type: string;
  /** The zero value is left out of the JSON. */
  readonly isOptional: boolean;
  readonly comment: string;
}

interface GoStruct {
  readonly name: string;
  readonly parent: string | undefined;
  /** The value of the field `type`, for which Go has the type itself. */
  readonly tag: string | undefined;
  readonly fields: readonly GoField[];
}

/** Returns the generated files by their names. They still need gofmt. */
export function generatedGo(): ReadonlyMap<string, string> {
  const structs: GoStruct[] = [];
  const types = ['data', 'messages', 'effects'].map((file): [string, string] => {
    const texts = statementsOf(file).map((node) => declaration(node, structs));
    return [`${file}.go`, [HEAD, ...introductionOf(file), ...texts].join('\n')];
  });
  const raft = statementsOf('raft')
    .filter(ts.isInterfaceDeclaration)
    .find(({ name }) => name.text === 'Raft');
  // `Serve` takes the place of `restart`.
  const [, ...handlers] = raft?.members.filter(ts.isMethodSignature) ?? [];
  const wire = [dispatch(handlers), ...structs.map((one) => codec(one, structs))];
  return new Map([
    ...types,
    ['raft.go', `${HEAD}\n${interfaces(handlers)}`],
    ['wire_types.go', [HEAD, ...wire].join('\n')],
  ]);
}

/** The first comment of a file, to which the handouts refer. That of `data.ts` holds only for TypeScript. */
function introductionOf(file: string): readonly string[] {
  const [, comment = ''] = /^\/\*\*\n(.*?) \*\n \* @module/s.exec(sourceOf(file)) ?? [];
  return file === 'data' ? [] : [comment.replace(/^ \*/gm, '//')];
}

function sourceOf(file: string): string {
  return readFileSync(join(ROOT, `skeleton/contract/${file}.ts`), 'utf8');
}

function statementsOf(file: string): readonly ts.Statement[] {
  return ts.createSourceFile(file, sourceOf(file), ts.ScriptTarget.Latest, true).statements;
}

/** Returns the Go text of a type, and adds it to `structs` if it is one. */
function declaration(node: ts.Statement, structs: GoStruct[]): string {
  if (ts.isInterfaceDeclaration(node)) {
    const { text: name } = node.name;
    const members = node.members.filter(ts.isPropertySignature);
    const tag = members.find((one) => one.name.getText() === 'type');
    const fields = members.filter((one) => one !== tag).map(fieldOf);
    const parent = node.heritageClauses?.[0]?.types[0]?.getText();
    const own = name === 'PersistentState' ? [OWN] : votersOf(name);
    structs.push({ name, parent, tag: tag && literalOf(tag.type), fields: [...fields, ...own] });
    return commentOf(node) + structText(name, [...fields, ...own], parent);
  }
  if (!ts.isTypeAliasDeclaration(node) || node.name.text in SIMPLE) return '';
  const { text: name } = node.name;
  const choices = ts.isUnionTypeNode(node.type) ? [...node.type.types] : [];
  if (choices.some(ts.isLiteralTypeNode)) {
    return commentOf(node) + constants(name, choices, (one) => literalOf(one));
  }
  const objects = choices.filter(ts.isTypeLiteralNode);
  if (objects.length > 0) {
    // Objects that differ in their `kind` become one struct with the fields of all.
    const members = (one: ts.TypeLiteralNode) => one.members.filter(ts.isPropertySignature);
    const others = objects.flatMap((one) => members(one).slice(1));
    const fields = [
      { name: 'kind', type: `${name}Kind`, isOptional: false, comment: '' },
      ...others.map((one) => ({ ...fieldOf(one), isOptional: true })),
      ...votersOf(name),
    ];
    structs.push({ name, parent: undefined, tag: undefined, fields });
    const kinds = constants(`${name}Kind`, objects, (one) => literalOf(members(one)[0]?.type));
    return `${commentOf(node)}${structText(name, fields)}\n// The kind of a ${name}.\n${kinds}`;
  }
  const marks = choices.map((one) => `func (${one.getText()}) is${name}() {}\n`);
  return `${commentOf(node)}type ${name} interface {\nis${name}()\nwrite(*writer)\n}\n\n${marks.join('')}`;
}

function votersOf(struct: string): readonly GoField[] {
  if (!WITH_VOTERS.includes(struct)) return [];
  return statementsOf('extensions')
    .filter(ts.isInterfaceDeclaration)
    .flatMap(({ members }) => members.filter(ts.isPropertySignature))
    .filter(({ name }) => name.getText() === 'voters')
    .map((one) => ({
      ...fieldOf(one),
      comment: `// Only in lab 2G; otherwise nil.\n${commentOf(one).replace('`[servers]`', 'one list with all `Servers`')}`,
    }));
}

function constants<T extends ts.Node>(
  type: string,
  choices: readonly T[],
  valueIn: (choice: T) => string,
): string {
  const lines = choices.map((one) => {
    const [, comment] = /\/\*\* (.*) \*\/\s*\|\s*$/.exec(textBefore(one)) ?? [];
    const line = `${exported(valueIn(one))} ${type} = "${valueIn(one)}"\n`;
    return comment === undefined ? line : `// ${comment}\n${line}`;
  });
  return `type ${type} string\n\nconst (\n${lines.join('')})\n`;
}

function structText(name: string, fields: readonly GoField[], parent?: string): string {
  const lines = fields.map((one) => `${one.comment}${exported(one.name)} ${one.type}\n`);
  return `type ${name} struct {\n${parent === undefined ? '' : `${parent}\n`}${lines.join('')}}\n`;
}

function fieldOf(member: ts.PropertySignature): GoField {
  const type = typeOf(member.type);
  const isOptional = member.questionToken !== undefined;
  const text = commentOf(member) + (isOptional ? '// 0 means none.\n' : '');
  const comment = type === 'ServerID' ? text.replaceAll(/\bnil\b/g, '""') : text;
  return { name: member.name.getText(), type, isOptional, comment };
}

function typeOf(node: ts.TypeNode | undefined): string {
  const text = node?.getText().replace(/^readonly /, '') ?? '';
  if (text === 'Readonly<Record<ServerId, number>>') return 'map[ServerID]int';
  if (text === '(readonly ServerId[])[]') return '[][]ServerID';
  const [, name = '', ending] = /^(\w+)(\[\]| \| null)?$/.exec(text) ?? [];
  if (name === '') throw new Error(`the generator has no Go type for ${text}`);
  const type = SIMPLE[name] ?? name;
  if (ending === '[]') return `[]${type}`;
  return ending === undefined || type === 'ServerID' ? type : `*${type}`;
}

function interfaces(handlers: readonly ts.MethodSignature[]): string {
  const method = (one: ts.MethodSignature): string => {
    const list = argumentsOf(one).map(({ name, type }) => `${name.getText()} ${typeOf(type)}`);
    return `${commentOf(one)}${exported(one.name.getText())}(${list.join(', ')})\n`;
  };
  const [required, optional] = [false, true].map((isOptional) =>
    handlers.filter((one) => (one.questionToken !== undefined) === isOptional).map(method),
  );
  return `// Raft has the handlers of one server. Each is an action of the TLA+ specification with the same name.
// If a handler panics, the run ends with the verdict "crashed". [Serve] takes the function that starts a server.
type Raft interface {\n${required?.join('\n')}\n// Your type gets this method by embedding [ServerState].\nstate() *ServerState\n}

type customHandler interface {\n${optional?.join('')}}\n`;
}

/** The arguments of a handler between the state and the environment. */
function argumentsOf({ parameters }: ts.MethodSignature): readonly ts.ParameterDeclaration[] {
  return parameters.slice(1, -1);
}

function dispatch(handlers: readonly ts.MethodSignature[]): string {
  const cases = handlers.map((one) => {
    const [name, list] = [one.name.getText(), argumentsOf(one).map(({ type }) => typeOf(type))];
    const raft = one.questionToken === undefined ? 'raft' : 'raft.(customHandler)';
    return `case "${name}":\n${raft}.${exported(name)}(${list.map(reading).join(', ')})\n`;
  });
  return `func dispatch(raft Raft, call string, r *reader) {\nswitch call {\n${cases.join('')}}\n}\n`;
}

/** The structs that the grader never sends, or that are only a part of others. */
const ONLY_WRITTEN = /^(ServerState|[a-z])/;

function codec({ name, parent, tag, fields: own }: GoStruct, structs: readonly GoStruct[]): string {
  if (name === 'Envelope') return '';
  const fields = [...(structs.find((one) => one.name === parent)?.fields ?? []), ...own];
  const cases = fields.map(
    (one) => `case "${one.name}":\nv.${exported(one.name)} = ${reading(one.type)}\n`,
  );
  const read = `func read${name}(r *reader) (v ${name}) {
for r.open(); r.more(); {\nswitch r.string() {\n${cases.join('')}default:\nr.raw()\n}\n}\nreturn v\n}\n\n`;
  // Messages and effects are values in an interface.
  const receiver = tag === undefined ? `*${name}` : name;
  const write = `func (v ${receiver}) write(w *writer) {
w.raw(\`{${tag === undefined ? '' : `"type":"${tag}"`}\`)\n${fields.map((one) => writing(one, fields)).join('')}w.close()\n}\n`;
  return (ONLY_WRITTEN.test(tag ?? name) ? '' : read) + write;
}

function reading(type: string): string {
  if (['int', 'string', 'bool'].includes(type)) return `r.${type}()`;
  if (type === 'JSON') return 'JSON(r.raw())';
  if (type === '[][]ServerID') return 'readVoters(r)';
  if (type.endsWith('Kind')) return `${type}(r.string())`;
  if (type.startsWith('[]')) return `readList(r, read${type.slice(2)})`;
  return type.startsWith('*') ? `readPointer(r, read${type.slice(1)})` : `read${type}(r)`;
}

function writing({ name, type, isOptional }: GoField, all: readonly GoField[]): string {
  if (name === 'log') return 'w.stored(v.Log, v.Snapshot)\n';
  if (name === 'voters') return 'w.voters(v.Voters)\n';
  if (name === 'entries') return 'w.entries(v.PrevLogIndex, v.Entries)\n';
  if (name === 'snapshot' && all.some((one) => one.name === 'log')) return '';
  const value = `v.${exported(name)}`;
  const line = `${written(type, value, `w.name(\`"${name}":\`)`)}\n`;
  if (name === 'body') return `if ${value} == "" {\n${value} = "null"\n}\n${line}`;
  // Without its empty JSON, the grader can name the missing field.
  if (!isOptional && type !== 'JSON') return line;
  return `if ${value} != ${{ int: '0', JSON: '""' }[type] ?? 'nil'} {\n${line}}\n`;
}

function written(type: string, value: string, to: string): string {
  if (['int', 'string', 'bool'].includes(type)) return `${to}.${type}(${value})`;
  const owner = { 'v.Own': 'Own', 'v.Body': 'Custom.Body' }[value];
  // Commands and the data of snapshots come from the grader, so they need no check.
  if (owner !== undefined) return `${to}.json("${owner}", ${value})`;
  if (type === 'JSON') return `${to}.raw(string(${value}))`;
  if (/^(Role|TimerName|\w+Kind)$/.test(type)) return `${to}.string(string(${value}))`;
  if (type.startsWith('map')) return `${to}.indexes(${value})`;
  if (type.startsWith('[]')) return `writeList(${to}, ${value}, (*${type.slice(2)}).write)`;
  return `${value}.write(${to})`;
}

function commentOf(node: ts.Node): string {
  const [, doc] = /\/\*\*((?:(?!\/\*\*).)*)\*\/\s*$/s.exec(textBefore(node)) ?? [];
  if (doc === undefined) return '';
  const text = REWORDED.reduce((all, [from, to]) => all.replace(from, to), doc.trim());
  const named = text.replace(/`[^`]*`|\w+\.\w+/g, (code) =>
    code.replace(/\b(?!(?:len|restart|persist|index|servers|[ivm])\b)[a-z]\w*/g, exported),
  );
  return `${named.replace(/^ *(\* ?)?/gm, '// ')}\n`;
}

function textBefore(node: ts.Node): string {
  return node.getSourceFile().text.slice(0, node.getStart());
}

function literalOf(node: ts.Node | undefined): string {
  return node?.getText().slice(1, -1) ?? '';
}

function exported(name: string): string {
  return name.replace(/^./, (first) => first.toUpperCase()).replace(/Id$/, 'ID');
}
