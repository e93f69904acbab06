/** Code for submissions that examine their built-ins. */
import { GLOBAL_NAMES } from './built-in-names.ts';

/** Globals of some version of Node.js, or of a browser, that no submission has. */
const FOREIGN = ['TextEncoder', 'URL', 'URLPattern', 'AsyncDisposableStack', 'btoa', 'self'];

/** An expression for the sorted names of all built-ins in sight, such as `Set.prototype.union`. */
export const NAMES_IN_SIGHT = `(() => {
  const parent = Object.getPrototypeOf;
  const roots = {
    ${[...GLOBAL_NAMES, ...FOREIGN].map((name) => `${name}: typeof ${name} === 'undefined' ? undefined : ${name},`).join('\n')}
    array: parent([].values()), map: parent(new Map().values()), set: parent(new Set().values()),
    string: parent(''[Symbol.iterator]()), matches: parent(''.matchAll(/./g)), function: parent(parent),
    generator: parent(function* () {}).prototype, helper: parent([].values().take(1)),
  };
  // Before version 24, Node.js defines this symbol itself, with another description.
  const nameOf = (key) => key === Symbol.dispose ? 'dispose' : String(key);
  const keysOf = (path, owner) => Object(owner) !== owner ? [] : Reflect.ownKeys(owner).flatMap((key) =>
    [path + '.' + nameOf(key), ...(key === 'prototype' ? keysOf(path + '.prototype', owner[key]) : [])]);
  return Object.entries(roots).filter(([, root]) => root !== undefined).flatMap(([name, root]) =>
    [name, ...(name === 'console' || name === 'structuredClone' ? [] : keysOf(name, root))]).sort();
})()`;

/** Expressions that use built-ins which Node.js 20 lacks, each with its value as JSON. */
export const NEWER_USES: readonly (readonly [string, string])[] = [
  ['[...new Set([1, 2, 3]).intersection(new Set([3, 2]))]', '[3,2]'],
  ['[...new Set([1]).union(new Map([[2, 0]])).symmetricDifference(new Set([1, 3]))]', '[2,3]'],
  ['new Set([1]).difference(new Set([1])).isSubsetOf(new Set())', 'true'],
  [
    '[new Set([1]).isSupersetOf(new Set()), new Set([1]).isDisjointFrom(new Set([1]))]',
    '[true,false]',
  ],
  [
    '[1, 2, 3, 4].values().drop(1).filter((n) => n !== 3).flatMap((n) => [n, n]).toArray()',
    '[2,2,4,4]',
  ],
  [
    '(function* () { for (let n = 0; ; n++) yield n; })().map((n) => n * 2).take(3).reduce((a, b) => a + b)',
    '6',
  ],
  ['Iterator.concat([1], new Set([2])).find((n) => n > 1)', '2'],
  ['Iterator.from({ next: () => ({ done: false, value: 1 }) }).some((n) => n === 1)', 'true'],
  [
    'new (class extends Iterator { next() { return { done: true }; } })().every(() => false)',
    'true',
  ],
  ['Object.groupBy([1, 2, 3], (n) => n % 2)', '{"0":[2],"1":[1,3]}'],
  ['Map.groupBy([1, 2, 3], (n) => n % 2).get(1)', '[1,3]'],
  [
    '[new Map([[1, 2]]).getOrInsert(1, 3), new WeakMap().getOrInsertComputed({}, () => 4)]',
    '[2,4]',
  ],
  ['[Math.sumPrecise([1e20, 1, -1e20]), Math.f16round(1.337)]', '[1,1.3369140625]'],
  ['new RegExp(RegExp.escape("a.b")).test("axb")', 'false'],
  ['[Error.isError(new TypeError()), Error.isError({})]', '[true,false]'],
  ['JSON.stringify([JSON.rawJSON("1.0"), JSON.isRawJSON({})])', '"[1.0,false]"'],
  ['JSON.parse("1.0", (key, value, { source }) => source)', '"1.0"'],
  [
    '((stack, log) => (stack.defer(() => log.push(1)), stack.dispose(), log))(new DisposableStack(), [])',
    '[1]',
  ],
  ['new SuppressedError(1, 2) instanceof Error', 'true'],
  ['typeof [].values()[Symbol.dispose]', '"function"'],
  ['unescape(escape("a b"))', '"a b"'],
];
