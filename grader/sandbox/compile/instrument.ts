/**
 * Ends endless loops, at the same place on every machine.
 *
 * A time limit would depend on the speed of the machine. So the bundled code counts a tick for each loop iteration and
 * each function call. After `TICKS_PER_CALL_MAX` ticks in one handler call, it throws an error named `EndlessLoop`. If
 * the code catches it, the next tick throws it again, because only `beginCall` resets the counter. Copies have
 * a limit of their own (`copy-costs.ts`). Beyond it, the next tick throws the same error.
 *
 * The inserted code is called the loop guard. In essence, it changes a loop like this:
 *
 *     while (x) { f(); }    becomes    while (x) { ++$$ticks > $$limit && $$stop(); f(); }
 *
 * The code cannot suppress a stack overflow either. The maximum call depth depends on what V8 has compiled, so code
 * that caught that error could behave differently each time. `endCall` throws it again.
 *
 * The inserted text has no line breaks, so line numbers stay the same. {@link Insertion}s record the changed columns,
 * so that the source map still works.
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import {
  type Function as AnyFunction,
  type Node,
  type Program,
  parse,
  type Statement,
} from 'acorn';
import { simple } from 'acorn-walk';
import { withCommas } from '../../base/text/with-commas.ts';
import type { CallLimits } from '../../run/subject.ts';
import { COPY_COST_MAX, COSTS, copiesIn, FREE_COPIES } from './copy-costs.ts';
import type { Insertion, Patch } from './insertions.ts';
import { escapePatches } from './rejected-text.ts';
import { declaredVariables, topStatements } from './top-level.ts';

/**
 * The maximum number of ticks in one call of a handler. Long logs take thousands. Ten million take well under a second.
 */
const TICKS_PER_CALL_MAX = 10_000_000;
/** `beginCall('short')` divides both limits by this number, so that an endless loop ends sooner. */
const SHORT_DIVISOR = 100;

/** The variable to which a bundled script assigns its exports. */
export const EXPORTS_NAME = '$submission';

export interface Instrumented {
  /**
   * An expression for a function that runs the script afresh, with its own variables, and returns a {@link Guarded}.
   */
  readonly code: string;
  /** In source order. */
  readonly insertions: readonly Insertion[];
}

/** One evaluation of an instrumented script: its exports, and the controls of its guard. */
export interface Guarded {
  /** The value of the variable `exportsName`. */
  readonly exports: unknown;
  /** Resets the counter, and returns its old value. Must be called before each call of a handler. */
  beginCall(limits?: CallLimits): number;
  /** Rethrows an endless-loop or stack-overflow error if the handler caught it and returned. */
  endCall(): void;
  /** The counter. It grows with every function call and loop iteration in the script. */
  ticks(): number;
  /** The values of the variables at the top level of all files, by their names. */
  readonly moduleVariables?: (() => object) | undefined;
}

/**
 * Inserts the guard into a script, and wraps the script in a function.
 *
 * @param script - A script that assigns all its exports to one `var`.
 * @param exportsName - The name of that variable.
 * @param program - The syntax tree of the script.
 */
export function instrument(
  script: string,
  exportsName: string,
  program: Program = parse(script, { ecmaVersion: 'latest' }),
): Instrumented {
  // Each of these constants holds the name of a variable in the generated code. All names begin with `prefix`.
  const prefix = unusedStart(script);
  const [ticks, stop, thrown] = [`${prefix}ticks`, `${prefix}stop`, `${prefix}thrown`];
  /** The variable for a stack overflow that the script has caught, and the function that recognizes such an error. */
  const [full, isFull] = [`${prefix}full`, `${prefix}isFull`];
  /** The function that reads the script's top-level variables. */
  const variables = `${prefix}variables`;
  /** The limit on ticks in this call, the cost functions of `COSTS`, and the function that charges a copy. */
  const [limit, costs, copied] = [`${prefix}limit`, `${prefix}costs`, `${prefix}copied`];
  /** The free copies, and the cost, that are left in this call. */
  const [free, left] = [`${prefix}free`, `${prefix}left`];
  const tick = `++${ticks}>${limit}&&${stop}()`;
  // This code stores the exception `thrown` in `full` if it is a stack overflow. It stores first and tests afterwards,
  // because the call to `isFull` can itself overflow the stack. The exception then counts as a stack overflow.
  const note = `const before=${full};${full}=${thrown};if(!${isFull}(${thrown}))${full}=before`;
  // Each evaluation gets a copy of the console. So `console.log = …` works, and servers share nothing through it.
  const [keepConsole, copyConsole] = /\bconsole\b/.test(script)
    ? [`const ${prefix}console=console;`, `let console={...${prefix}console};`]
    : ['', ''];
  // The head defines the guard's helpers, and opens the function that runs the script. `copied(cost, value)` charges
  // the cost of a copy and returns the value. If the budget is used up, it sets the limit to 0, so the next tick
  // throws.
  const head: Patch = {
    at: 0,
    // The functions are outside of the script, whose own `Error` could replace the built-in one.
    text:
      `(()=>{const ${stop}=()=>{const error=new Error(${JSON.stringify(endlessLoopText())});` +
      `error.name="EndlessLoop";throw error},${isFull}=(error)=>error instanceof RangeError&&` +
      `error.message===${JSON.stringify(FULL_STACK_TEXT)};const ${costs}=${COSTS};${keepConsole}` +
      `return function(){"use strict";${copyConsole}let ${ticks}=0,${full}=null,${variables},` +
      `${limit}=${TICKS_PER_CALL_MAX},${left}=${COPY_COST_MAX},${free}=${FREE_COPIES};` +
      `const ${copied}=(cost,value)=>{if(--${free}<0&&(${left}-=cost(value))<0)${limit}=0;return value};`,
  };
  // Each copy is wrapped in a call of `copied`. A declaration `[a, ...rest] = x` gets `, {} = copied(…, rest)`
  // appended.
  const copies = copiesIn(program).map(({ node, kind, rest }) => {
    const open = ` ${copied}(${costs}.${kind},(`;
    return rest ? [{ at: node.end, text: `,{}=${open}${rest}))` }] : around(node, open, '))');
  });
  // The calls of `copied` must lie inside the brackets of a tick. So they close before those, and open after them.
  // `copies` has inner nodes first, which is the order for closing. The order for opening is the reverse.
  const copyClosings = copies.flatMap((copy) => copy.slice(-1));
  const copyOpenings = copies.flatMap((copy) => copy.slice(0, -1)).reverse();
  const patches = [
    head,
    ...copyClosings,
    ...tickPatches(program, tick),
    ...copyOpenings,
    ...catchPatches(program, `catch(${thrown}){${note};throw ${thrown}}`),
    ...readerPatches(program, variables),
    ...escapePatches(script, program),
  ];
  // The sort is stable. At equal offsets, inner nodes come first, so closing brackets nest correctly.
  patches.sort((a, b) => a.at - b.at);
  // The foot returns the `Guarded`, and closes the functions that the head has opened.
  const foot =
    `\nreturn{exports:${exportsName},moduleVariables:${variables},` +
    `beginCall(limits){const before=${ticks},divisor=limits==="short"?${SHORT_DIVISOR}:1;` +
    `${limit}=${TICKS_PER_CALL_MAX}/divisor;${left}=${COPY_COST_MAX}/divisor;` +
    `${free}=limits==="only-ticks"?1/0:${FREE_COPIES};${ticks}=0;${full}=null;return before},` +
    `endCall(){if(${ticks}>${limit})${stop}();if(${full}!==null)throw ${full}},` +
    `ticks(){return ${ticks}}}}})()`;
  return { code: applyPatches(script, patches) + foot, insertions: locate(script, patches) };
}

function endlessLoopText(): string {
  const ticks = withCommas(TICKS_PER_CALL_MAX);
  return `a handler took more than ${ticks} loop turns and function calls, or copied too much`;
}

/** V8's message for a stack overflow. */
const FULL_STACK_TEXT = 'Maximum call stack size exceeded';

/**
 * Wraps each `try` block in another `try`, so that the guard sees every exception before the script can catch it.
 *
 * @param clause - The guard's `catch` clause, which throws the exception again.
 */
function catchPatches(program: Program, clause: string): Patch[] {
  const patches: Patch[] = [];
  simple(program, {
    TryStatement: ({ block, handler, finalizer }) => {
      patches.push(...around(block, '{try', `${clause}}`));
      // A `finally` with a `return` drops the exceptions of the `catch` before it.
      if (handler && finalizer) patches.push(...around(handler.body, '{try', `${clause}}`));
    },
  });
  return patches;
}

/**
 * Inserts `reader = () => ({ a, b })` just before the script returns its exports. `a` and `b` stand for its top-level
 * variables. This function becomes `Guarded.moduleVariables`.
 */
function readerPatches(program: Program, reader: string): Patch[] {
  const statements = topStatements(program) ?? [];
  const last = statements.at(-1);
  if (last?.type !== 'ReturnStatement') return [];
  const names = statements.flatMap(declaredVariables).map(({ name }) => name);
  return [{ at: last.start, text: `;${reader}=()=>({${names.join()}});` }];
}

/** Counts a tick in every loop body and every function. */
function tickPatches(program: Program, tick: string): Patch[] {
  const patches: Patch[] = [];
  const loop = (node: { readonly body: Statement }): void => {
    patches.push(...loopPatches(node.body, tick));
  };
  simple(program, {
    ForStatement: loop,
    ForInStatement: loop,
    ForOfStatement: loop,
    WhileStatement: loop,
    DoWhileStatement: loop,
    Function: (node) => {
      patches.push(...functionPatches(node, tick));
    },
  });
  return patches;
}

function loopPatches(body: Statement, tick: string): Patch[] {
  if (body.type === 'BlockStatement') return [{ at: body.start + 1, text: `${tick};` }];
  return around(body, `{${tick};`, '}');
}

function functionPatches(node: AnyFunction, tick: string): Patch[] {
  const { body } = node;
  if (body.type !== 'BlockStatement') return around(body, `(${tick},`, ')');
  // A directive such as "use strict" counts only at the very start of a function.
  let at = body.start + 1;
  for (const statement of body.body) {
    if (statement.type !== 'ExpressionStatement' || statement.directive === undefined) break;
    at = statement.end;
  }
  return [{ at, text: `;${tick};` }];
}

function around(node: Node, open: string, close: string): Patch[] {
  return [
    { at: node.start, text: open },
    { at: node.end, text: close },
  ];
}

function applyPatches(script: string, patches: readonly Patch[]): string {
  const parts: string[] = [];
  let done = 0;
  for (const { at, text, replaced = '' } of patches) {
    parts.push(script.slice(done, at), text);
    done = at + replaced.length;
  }
  parts.push(script.slice(done));
  return parts.join('');
}

/** Converts offsets to lines and columns, in one pass over the script. */
function locate(script: string, patches: readonly Patch[]): Insertion[] {
  let line = 1;
  let lineStart = 0;
  return patches.map(({ at, text, replaced }) => {
    // Advance to the line that contains the offset.
    for (;;) {
      const lineEnd = script.indexOf('\n', lineStart);
      if (lineEnd === -1 || lineEnd >= at) break;
      line += 1;
      lineStart = lineEnd + 1;
    }
    if (replaced) return [line, at - lineStart, text.length - replaced.length, replaced];
    return [line, at - lineStart, text.length];
  });
}

/** Returns a prefix that no name in the script uses, so that the script cannot access the counter. */
export function unusedStart(script: string): string {
  if (!script.includes('$$')) return '$$';
  // No text can contain its own hash.
  return `$$${bytesToHex(sha256(utf8ToBytes(script))).slice(0, 32)}`;
}
