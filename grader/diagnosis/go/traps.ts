/**
 * Finds typical mistakes with Go that compile, and whose symptoms are far from their lines. Each exported check returns
 * sentences for the report, or none. It matches patterns against all lines, or against `ran`, the lines of the faulty
 * step.
 *
 * `line.within` is the first line of the declaration around a line. A layer is a struct of labs 2F and 2G that embeds a
 * pointer to the server, and replaces some of its handlers.
 */
import type { Step } from '../../../skeleton/contract/index.ts';
import { goName } from '../../run/in-language.ts';
import { HANDLERS } from '../../sandbox/load/handlers.ts';
import { STATE_FIELDS } from '../../sim/shape.ts';
import { assignedIn, functionOf, type GoCode, type GoLine, placeOf } from './go-code.ts';
import { calls, parametersOf, setsField } from './value-source.ts';

/** The maximum number of loops or global variables that a report names. */
const NAMED_MAX = 3;
/** A call that reorders a slice in place, such as `slices.Sort(s.acked)`. It captures that slice. */
const SORT =
  /\b(?:slices\.(?:Sort|SortFunc|SortStableFunc|Reverse)|sort\.(?:Ints|Slice|SliceStable|Sort|Stable))\((?:sort\.\w+\()*([\w.]+)[,)]/;

/** A method with a value receiver. In `func (s Server) tick() {`, it captures `s`, `Server` and the rest. */
const VALUE_METHOD = /^func \((\w+) (\w+)\)(.*)/;
/** A variable that shares the log's array. In `old := s.Log[n:]` or `old = s.Log`, it captures `old` and `s.Log`. */
const LOG_ALIAS = /(\w+) :?= (\w+\.Log)(?:\[[^\]]*:[^\]]*\])?$/;
/** A call of `slices.Delete…` or `slices.Compact…` on anything but a clone or the log. */
const DELETION = /slices\.(Delete|Compact)\w*\((?!slices\.Clone|\w+\.Log)/;
/** A `range` loop. It captures the last name: `votes` in `range s.votes`, and `peers` in `range s.peers()`. */
const RANGE = /\brange [\w.]*?(\w+)(?:\(.*\))?$/;
/** An iterator such as `maps.Keys(m)`, unless it goes straight into `slices.Sorted`. */
const UNSORTED_MAP_ITERATOR = /(?<!Sorted\w*\()maps\.(Keys|Values|All)\(/;

/** Names a field that hides one of the state, a method that changes a copy, and a handler that replaces none. */
export function lostChanges({ lines }: GoCode): readonly string[] {
  const found = [hiddenFields(lines), changedCopies(lines), misnamedHandlers(lines)];
  return found.flatMap((sentences) => sentences.slice(0, 1));
}

/** Finds a field of the student's struct that has the name of one in the embedded `contract.ServerState`. */
function hiddenFields(lines: readonly GoLine[]): readonly string[] {
  // The contract itself refuses a service with such a field.
  if (!lines.some(({ code }) => code.endsWith('contract.ServerState'))) return [];
  const [types, fields] = [serverTypes(lines), STATE_FIELDS.map(goName)];
  return lines.flatMap((line) => {
    const field = fieldsAt(line, types).find((name) => fields.includes(name));
    if (field === undefined) return [];
    return `Your field \`${field}\` (${placeOf(line)}) hides the one in contract.ServerState, which the grader reads. Remove it.`;
  });
}

/** Finds a method with a value receiver, as in `func (s Server)`, that assigns a field. The change is lost. */
function changedCopies(lines: readonly GoLine[]): readonly string[] {
  const [server, ...layers] = serverTypes(lines);
  // In lab 3, a client embeds its environment, and the replicated state is the `T` of `ServiceState[T]`.
  const clients = structsWith(/ \*contract\.ClientEnvironment$/, lines);
  const replicated = lines.flatMap(({ code }) => /ServiceState\[(\w+)\]$/.exec(code)?.[1] ?? []);
  const owners = new Map([
    ...[server, ...layers].map((type) => [type, 'the server'] as const),
    ...clients.map((type) => [type, 'the client'] as const),
    ...replicated.map((type) => [type, 'the replicated state'] as const),
  ]);
  return lines.flatMap((line) => {
    const [, name, type = '', rest = ''] = VALUE_METHOD.exec(line.within) ?? [];
    // A method can return its changed copy.
    if (!owners.has(type) || rest.split(/\W/).includes(type)) return [];
    const target = assignedIn(line).find((one) => {
      const [, receiver, field = ''] = /^(\w+)\.(\w+)$/.exec(one) ?? [];
      if (receiver !== name) return false;
      // A layer reaches the fields of the server through a pointer.
      return !layers.includes(type) || lines.some((one) => fieldsAt(one, [type]).includes(field));
    });
    if (target === undefined || usesWholeReceiver(line, lines)) return [];
    return `${functionOf(line)} sets \`${target}\` (${placeOf(line)}) only in a copy of ${owners.get(type)}. Make its receiver \`(${name} *${type})\`.`;
  });
}

/** True if the method with this line passes on its receiver, as in `save(r)`. Then it changes a copy on purpose. */
function usesWholeReceiver({ within }: GoLine, lines: readonly GoLine[]): boolean {
  const [head = '', name] = /^func \((\w+) /.exec(within) ?? [];
  const body = lines.filter((line) => line.within === within);
  // The receiver's name as a word of its own, without a dot on either side.
  const bare = new RegExp(`(?<![.\\w])${name}(?![.\\w])`);
  return body.some(({ code }) => bare.test(code.replace(head, '')));
}

/**
 * Finds a method of a layer that was meant to replace a handler, but has another name, so that nothing calls it. The
 * compiler accepts that, because the layer inherits every handler.
 */
function misnamedHandlers(lines: readonly GoLine[]): readonly string[] {
  const [server, ...layers] = serverTypes(lines);
  // The pattern captures `Steady` in `func (s *Steady) …`.
  const methodsOf = (type: string | undefined): readonly GoLine[] =>
    lines.filter(({ code }) => type && /^func \(\w+ \*?(\w+)\)/.exec(code)?.[1] === type);
  const handlers = HANDLERS.map(({ name }) => goName(name));
  return layers.flatMap((layer) => {
    const methods = methodsOf(layer);
    const replaced = methods.map(functionOf);
    const inherited = handlers.filter((one) => !replaced.includes(one));
    return methods.flatMap((method) => {
      const name = functionOf(method) ?? '';
      const body = lines.filter(({ within }) => within === method.within);
      const isUsed = lines.some(
        (line) => !body.includes(line) && line.code.split(/\W/).includes(name),
      );
      const meant = inherited.find((handler) => resemblesHandler(handler, name, body));
      if (isUsed || handlers.includes(name) || meant === undefined) return [];
      return `Nothing calls ${name} (${placeOf(method)}). To replace the handler of ${server}, name it ${meant}.`;
    });
  });
}

/**
 * True if a method was probably meant to replace a handler. Any of these signs is enough:
 *
 * - Its name differs only in case.
 * - Its name begins with "handle" or "on", and it takes the handler's message.
 * - It calls that handler of the embedded server.
 */
function resemblesHandler(handler: string, name: string, body: readonly GoLine[]): boolean {
  const message = ` contract.${handler.replace(/^Handle/, '')}) {`;
  // Such as `s.Server.HandleCustom(`.
  const call = new RegExp(`\\w\\.\\w+\\.${handler}\\(`);
  const isNamedLikeOne = /^([Hh]andle|[Oo]n[A-Z])/.test(name);
  return (
    name.toLowerCase() === handler.toLowerCase() ||
    body.some(({ code }) => (isNamedLikeOne && code.endsWith(message)) || call.test(code))
  );
}

/**
 * In lab 3, finds a `Decode[any]` in code that tests for one of its own structs. That `Decode` returns a map instead.
 */
export function lostTypes({ lines }: GoCode): readonly string[] {
  const captured = (pattern: RegExp): readonly string[] =>
    lines.flatMap(({ code }) => pattern.exec(code)?.[1] ?? []);
  // `Body` in `type Body any`.
  const aliasesOfAny = captured(/^type (\w+)[ =]+(?:any|interface{})$/);
  const anyTypes = ['any', 'interface{}', ...aliasesOfAny];
  // `Put` in `type Put struct`, also inside `type ( … )`.
  const structs = captured(/^(?:type |\t)(\w+) +struct/);
  const found = lines.find(({ code }) =>
    anyTypes.some((type) => code.includes(`Decode[${type}](`)),
  );
  // `Put` in `case Put:` and in `value.(*Put)`.
  const testedTypes = captured(/(?:case |\.\()\*?(\w+)/);
  const isExpected = testedTypes.some((type) => structs.includes(type));
  if (found === undefined || !isExpected) return [];
  return [
    `The Decode at ${placeOf(found)} returns a struct as a map[string]any. Only an interface inside a value keeps its type, so send and decode a struct{ value any }.`,
  ];
}

/** The type of the server, and then those of the layers around it. */
function serverTypes(lines: readonly GoLine[]): readonly string[] {
  // The server embeds `contract.ServerState`, or in lab 3 `contract.ServiceState[T]`.
  const types = new Set(
    structsWith(/^\s+contract\.Serv(erState|iceState\[.*\])$/, lines).slice(0, 1),
  );
  // A wrapper is a layer only if a function makes it from a `PersistentState`, as at a restart.
  const started = lines.map(({ code }) => /PersistentState,.*\) \*(\w+) {/.exec(code)?.[1]);
  // The loop also visits the types that it adds, and so finds a layer around a layer.
  for (const inner of types) {
    const wrappers = structsWith(new RegExp(`^\\s+\\*${inner}$`), lines);
    for (const layer of wrappers.filter((one) => started.includes(one))) types.add(layer);
  }
  return [...types];
}

/** The names of the structs that have a field whose line matches a pattern. */
function structsWith(field: RegExp, lines: readonly GoLine[]): readonly string[] {
  return lines.filter(({ code }) => field.test(code)).flatMap((line) => structOf(line) ?? []);
}

function structOf({ within }: GoLine): string | undefined {
  return /^type (\w+) struct/.exec(within)?.[1];
}

/** The names of the fields that a line declares, if it is in the struct of one of these types. */
function fieldsAt(line: GoLine, types: readonly string[]): readonly string[] {
  if (!types.includes(structOf(line) ?? '')) return [];
  // One level of indentation, and then the names, such as `a, b` in `a, b int`.
  return /^(?:\t| {1,4})(\w+(?:, \w+)*)\s/.exec(line.code)?.[1]?.split(', ') ?? [];
}

/**
 * The fields that a submission has added to its server and its layers. It leaves out pointers, and fields whose methods
 * are called, because those can change without an assignment that we could find.
 */
export function ownFields({ lines }: GoCode): readonly string[] {
  const types = serverTypes(lines);
  // `votes` in `s.votes.add(`.
  const withMethods = lines.flatMap(({ code }) => code.match(/(?<=\.)\w+(?=\.\w+\()/g) ?? []);
  return lines
    .flatMap((line) => (line.code.includes('*') ? [] : fieldsAt(line, types)))
    .filter((field) => !withMethods.includes(field));
}

/**
 * Finds a slice that changes because it shares its array with another one. There are two cases: a sort reorders a field
 * of the server, or an `append` to the shortened log overwrites a slice of the old log that is still in use.
 */
export function sharedArrays(code: GoCode, ran: readonly GoLine[]): readonly string[] {
  const advice =
    'Make a copy with slices.Clone. See "Your Raft in Go" in the notes on your language.';
  const sorted = ownFields(code).flatMap((field) => {
    // To sort a field does harm only if its positions matter, which an assignment to `field[i]` shows.
    const isIndexed = code.lines.some((line) =>
      assignedIn(line).some((one) => one.endsWith(`.${field}[]`)),
    );
    return (isIndexed ? sortsOf(field, ran) : []).map(
      (line) => `The call at ${placeOf(line)} reorders your field \`${field}\` in place. ${advice}`,
    );
  });
  const overwritten = ran.flatMap((line) => {
    const [, name = '', log] = LOG_ALIAS.exec(line.code) ?? [];
    if (log === undefined) return [];
    const after = (first: GoLine): readonly GoLine[] =>
      ran.filter((one) => one.within === first.within && one.line > first.line);
    // The function must cut the log, append to it, and use the variable after that.
    const isCut = after(line).some((one) => setsField(one, 'Log') && one.code.includes(`${log}[:`));
    if (!isCut) return [];
    const write = after(line).find((one) => one.code.includes(`${log} = append(${log}`));
    if (!write || !after(write).some((one) => one.code.split(/\W/).includes(name))) return [];
    return `\`${name}\` (${placeOf(line)}) shares its array with \`${log}\`, so the \`append\` at ${placeOf(write)} can overwrite it. ${advice}`;
  });
  return [...sorted, ...overwritten].slice(0, 1);
}

/** The lines that reorder a field in place, also through a variable or a parameter. */
function sortsOf(field: string, ran: readonly GoLine[]): readonly GoLine[] {
  // True if a name in a line stands for the field. It follows a variable to its assignment, and a parameter to the
  // calls. The limit on the depth ends a recursion.
  const isField = (value: string, line: GoLine, depth = 0): boolean => {
    if (value.includes('.') || depth > 3) return value.endsWith(`.${field}`);
    const source = ran.findLast(
      (one) =>
        one.within === line.within &&
        one.line < line.line &&
        /(\w+) :?= /.exec(one.code)?.[1] === value,
    );
    if (source) {
      // `s.acked` in `list := s.acked` and in `list := s.acked[:]`.
      const assigned = /= ([\w.]+)(?:\[:\])?$/.exec(source.code)?.[1];
      return assigned !== undefined && isField(assigned, source, depth + 1);
    }
    const position = parametersOf(line).indexOf(value);
    return ran.some((call) => {
      if (position < 0 || !calls(call, line)) return false;
      const [, list = ''] = call.code.split(`${functionOf(line)}(`);
      // Follow only a call whose arguments are all plain names, such as `median(s.acked, n)`.
      const argument = /^((?:[\w.]+, )*[\w.]+)\)/.exec(list)?.[1]?.split(', ')[position];
      return argument !== undefined && isField(argument, call, depth + 1);
    });
  };
  return ran.filter((line) => {
    const [, slice] = SORT.exec(line.code) ?? [];
    return slice !== undefined && isField(slice, line);
  });
}

/**
 * Finds the line behind an empty value in a step's result: a snapshot without servers, or a message to the server "".
 * Go fills in such zero values without an error.
 */
export function zeroValues({ state, effects }: Step, ran: readonly GoLine[]): readonly string[] {
  const snapshot = ran.find(({ code }) => code.includes('contract.Snapshot{'));
  if (snapshot !== undefined && state.snapshot?.servers.length === 0) {
    return [
      `${functionOf(snapshot)} makes a Snapshot without \`Servers\` at ${placeOf(snapshot)}.`,
    ];
  }
  const deletion = ran.find(({ code }) => DELETION.test(code));
  if (deletion === undefined) return [];
  const sendsToNobody = effects.some((effect) => effect.type === 'send' && !effect.message.to);
  if (!sendsToNobody) return [];
  return [
    `The call at ${placeOf(deletion)} deletes in place, and leaves "" in the slice that it gets. Give it a copy, with slices.Clone.`,
  ];
}

/** Names the loops over maps among the lines that ran. */
export function mapLoops({ lines }: GoCode, ran: readonly GoLine[]): readonly string[] {
  // Collect the names of all maps: those of the contract, and those that the student declares.
  const maps = new Set(['NextIndex', 'MatchIndex']);
  const types = lines.flatMap(({ code }) => /^type (\w+)[ =]+map\[/.exec(code)?.[1] ?? []);
  const isMap = ['map\\[', ...types.map((type) => `${type}\\b`)].join('|');
  // A name before a map type, as in `votes map[…]`, `votes := make(map[…])` and `func votes() map[…]`.
  const declared = new RegExp(`(\\w+)(?:\\([^()]*\\))?[\\s:=]+(?:make\\()?(?:${isMap})`, 'g');
  for (const { code } of lines) for (const [, name = ''] of code.matchAll(declared)) maps.add(name);
  const loops = ran.filter(({ code }) => {
    const [, over = ''] = RANGE.exec(code) ?? [];
    return maps.has(over) || UNSORTED_MAP_ITERATOR.test(code);
  });
  const places = loops.slice(0, NAMED_MAX).map(placeOf);
  return places.length === 0 ? [] : [`The step loops over a map at ${places.join(' and ')}.`];
}

/** Names the global variables that a function changes, and that the lines which ran use. */
export function globalUses({ lines }: GoCode, ran: readonly GoLine[]): readonly string[] {
  // An assignment outside a function or in `init` only gives a variable its first value.
  const inFunctions = lines.filter((line) => ![null, 'init'].includes(functionOf(line)));
  const changed = new Set(inFunctions.flatMap(assignedIn).map((target) => target.split(/\W/)[0]));
  // Maps each name that follows no dot to the first line that ran with it.
  const uses = new Map(
    ran
      .toReversed()
      .flatMap((line) =>
        (line.code.match(/(?<![.\w])\w+/g) ?? []).map((word) => [word, line] as const),
      ),
  );
  const found = lines.flatMap((line) => {
    // `a, b` in `var a, b int`, or in such a line inside `var ( … )`.
    const declared = line.within === 'var (' ? /^\t(\w+(?:, \w+)*)/ : /^var (\w+(?:, \w+)*)/;
    return (declared.exec(line.code)?.[1]?.split(', ') ?? []).flatMap((name) => {
      const use = name !== '_' && changed.has(name) && uses.get(name);
      return use ? [`The step uses \`${name}\` (${placeOf(line)}) at ${placeOf(use)}.`] : [];
    });
  });
  return found.slice(0, NAMED_MAX);
}
