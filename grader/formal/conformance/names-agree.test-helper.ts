/**
 * Checks that the specification, the contract, the comments of a Raft and the table of names use the same names.
 *
 * A reader must find the action of a handler, and the handler of an action, under the same name and with the same
 * arguments. This file compares only texts. `compare.ts` compares what the code does.
 */

export interface NamingTexts {
  /** `spec/Raft.tla`. */
  readonly spec: string;
  /** `spec/comparison.md`, with the table of names. */
  readonly table: string;
  /** `skeleton/contract/raft.ts`. */
  readonly contract: string;
  /** The files of a Raft, by name. */
  readonly chapters: Readonly<Record<string, string>>;
}

/** The only handler without an action. It handles custom messages. */
const EXTENSION = 'handleCustom';
/** The only action without a handler. It belongs to the network. */
const NETWORK = 'Lose';

/** Returns one sentence per mismatch. */
export function disagreements(texts: NamingTexts): string[] {
  const heads = headsOf(texts.spec);
  const actions = actionsOf(texts.spec);
  const handlers = handlersOf(texts.contract);
  return [
    ...ofContract(actions, { heads, handlers }),
    ...ofTable(texts.table, { heads, actions }),
    ...ofChapters(texts.chapters, { heads, handlers }),
  ];
}

/** Every operator of a module with its parameters: `Restart` → `Restart(i)`. */
export function headsOf(spec: string): ReadonlyMap<string, string> {
  const heads = [...spec.matchAll(/^(\w+)(\([^)]*\))?\s*==/gm)];
  return new Map(heads.map(([, name = '', parameters = '']) => [name, `${name}${parameters}`]));
}

/** The actions of Next, including those of Handle. */
export function actionsOf(spec: string): readonly string[] {
  return [...calls(spec, 'Next'), ...calls(spec, 'Handle(m)')].filter((name) => name !== 'Handle');
}

/** The last call in each line of a disjunction. */
function calls(spec: string, head: string): string[] {
  const lines = spec.split('\n');
  const start = lines.indexOf(`${head} ==`) + 1;
  const length = lines.slice(start).findIndex((line) => !line.trim().startsWith('\\/'));
  return lines.slice(start, start + length).flatMap((line) => {
    const name = /(\w+)\([^()]*\)\s*$/.exec(line)?.[1];
    return name === undefined ? [] : [name];
  });
}

/** The handlers of the contract, with the actions that their comments name. */
function handlersOf(contract: string): ReadonlyMap<string, string> {
  const body = contract.slice(contract.indexOf('export interface Raft<'));
  const found = body.matchAll(/\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n {2}(\w+)\??\(/g);
  return new Map(
    [...found].map(([, comment = '', handler = '']) => [
      handler,
      /Spec: `([^`]*)`/.exec(comment)?.[1] ?? 'no action',
    ]),
  );
}

interface NameLists {
  readonly heads: ReadonlyMap<string, string>;
  readonly actions: readonly string[];
  readonly handlers: ReadonlyMap<string, string>;
}

/** Checks that each action's name is its handler's name, capitalized. */
function ofContract(
  actions: readonly string[],
  { heads, handlers }: Omit<NameLists, 'actions'>,
): string[] {
  const missing = actions
    .filter((action) => action !== NETWORK && !handlers.has(handlerOf(action)))
    .map((action) => `The action ${action} has no handler ${handlerOf(action)} in the contract.`);
  const others = [...handlers].flatMap(([handler, named]) => {
    if (handler === EXTENSION) return [];
    const action = actions.find((name) => handlerOf(name) === handler);
    if (action === undefined) return [`The handler ${handler} has no action in Next.`];
    const head = heads.get(action);
    if (named === head) return [];
    return [`The contract says that ${handler} is ${named}; the specification has ${head}.`];
  });
  return [...missing, ...others];
}

/** Checks that the table has one row for each action, with its handler, and no other rows. */
function ofTable(table: string, { heads, actions }: Omit<NameLists, 'handlers'>): string[] {
  const rows = new Map(
    [...table.matchAll(/^\| `(\w+\([^`|]*\))`\s*\| ([^|]*?)\s*\|/gm)].map(
      ([, head = '', name = '']) => [head, name],
    ),
  );
  const wanted = actions.map((action) => heads.get(action) ?? action);
  const wrong = actions.flatMap((action) => {
    const head = heads.get(action) ?? action;
    const name = action === NETWORK ? 'the network' : `\`${handlerOf(action)}\``;
    const row = rows.get(head);
    if (row === name) return [];
    const found = row === undefined ? 'has no such row' : `has ${row}`;
    return [`The table of names must have ${name} next to ${head}, but it ${found}.`];
  });
  const unknown = [...rows.keys()].filter((head) => !wanted.includes(head));
  return [...wrong, ...unknown.map((head) => `${head} is in the table of names but not in Next.`)];
}

/**
 * Checks that each operator cited in a comment exists with the same parameters, and that each handler's comment cites
 * its own action first.
 */
function ofChapters(
  chapters: NamingTexts['chapters'],
  { heads, handlers }: Omit<NameLists, 'actions'>,
): string[] {
  const functions = Object.entries(chapters).flatMap(([file, text]) =>
    [...text.matchAll(/\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n(?:export )?function (\w+)/g)].map(
      ([, comment = '', name = '']) => ({ file, name, named: quoted(comment) }),
    ),
  );
  const unknown = functions.flatMap(({ file, name, named }) =>
    named
      .filter((call) => heads.get(call.replace(/\(.*/, '')) !== call)
      .map((call) => {
        const head = heads.get(call.replace(/\(.*/, '')) ?? 'no such operator';
        return `${file}: the comment of ${name} names ${call}; the specification has ${head}.`;
      }),
  );
  const silent = [...handlers].flatMap(([handler, action]) => {
    if (handler === EXTENSION) return [];
    const found = functions.find(({ name }) => name === handler);
    if (found === undefined) return [`No file has a function ${handler} with a comment.`];
    const [first = 'no action'] = found.named;
    if (first === action) return [];
    return [`${found.file}: the comment of ${handler} must name ${action}, but names ${first}.`];
  });
  return [...unknown, ...silent];
}

/** The operators in the `Spec` line of a comment. */
function quoted(comment: string): string[] {
  const line = /^ \* Spec {4}(.*)$/m.exec(comment)?.[1] ?? '';
  return line.match(/\w+\([^)]*\)/g) ?? [];
}

function handlerOf(action: string): string {
  return action.charAt(0).toLowerCase() + action.slice(1);
}
