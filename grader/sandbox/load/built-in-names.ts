/** The names of all built-ins that a submission can use. A name that is not listed here is hidden or removed. */

/** The built-in errors that have nothing of their own but a name. */
const ERRORS = 'AggregateError EvalError RangeError ReferenceError SyntaxError TypeError URIError';

/** The global names, besides `undefined`. */
export const GLOBAL_NAMES: readonly string[] = words(`
  NaN Infinity isFinite isNaN parseFloat parseInt decodeURI decodeURIComponent encodeURI encodeURIComponent escape
  unescape Array BigInt Boolean DisposableStack Iterator JSON Map Math Number Object Proxy Reflect RegExp Set String
  Symbol WeakMap WeakSet Error SuppressedError ${ERRORS} console structuredClone`);

const CONSTRUCTOR = 'length name prototype';
const ITERATOR = 'next Symbol.toStringTag';

/**
 * The properties that each built-in object has in Node.js 20.19. The keys are paths from the global object. `ownerAt`
 * in `built-ins.ts` knows the objects without a global name.
 */
const NATIVE: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    words(ERRORS).flatMap((name) => [
      [name, CONSTRUCTOR],
      [`${name}.prototype`, 'constructor message name'],
    ]),
  ),
  Array: `${CONSTRUCTOR} from isArray of Symbol.species`,
  'Array.prototype': `at concat constructor copyWithin entries every fill filter find findIndex findLast findLastIndex
    flat flatMap forEach includes indexOf join keys lastIndexOf length map pop push reduce reduceRight reverse shift
    slice some sort splice toLocaleString toReversed toSorted toSpliced toString unshift values with Symbol.iterator
    Symbol.unscopables`,
  BigInt: `${CONSTRUCTOR} asIntN asUintN`,
  'BigInt.prototype': 'constructor toLocaleString toString valueOf Symbol.toStringTag',
  Boolean: CONSTRUCTOR,
  'Boolean.prototype': 'constructor toString valueOf',
  Error: `${CONSTRUCTOR} captureStackTrace prepareStackTrace stackTraceLimit`,
  // Node.js has `stack` on each error. Firefox has it only here.
  'Error.prototype': 'constructor message name stack toString',
  'Function.prototype':
    'apply arguments bind call caller constructor length name toString Symbol.hasInstance',
  Map: `${CONSTRUCTOR} Symbol.species`,
  'Map.prototype': `clear constructor delete entries forEach get has keys set size values Symbol.iterator
    Symbol.toStringTag`,
  Math: `E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2 abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh
    exp expm1 floor fround hypot imul log log10 log1p log2 max min pow random round sign sin sinh sqrt tan tanh trunc
    Symbol.toStringTag`,
  Number: `${CONSTRUCTOR} EPSILON MAX_SAFE_INTEGER MAX_VALUE MIN_SAFE_INTEGER MIN_VALUE NEGATIVE_INFINITY NaN
    POSITIVE_INFINITY isFinite isInteger isNaN isSafeInteger parseFloat parseInt`,
  'Number.prototype':
    'constructor toExponential toFixed toLocaleString toPrecision toString valueOf',
  Object: `${CONSTRUCTOR} assign create defineProperties defineProperty entries freeze fromEntries
    getOwnPropertyDescriptor getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols getPrototypeOf hasOwn
    is isExtensible isFrozen isSealed keys preventExtensions seal setPrototypeOf values`,
  'Object.prototype': `__defineGetter__ __defineSetter__ __lookupGetter__ __lookupSetter__ __proto__ constructor
    hasOwnProperty isPrototypeOf propertyIsEnumerable toLocaleString toString valueOf`,
  Proxy: 'length name revocable',
  Reflect: `apply construct defineProperty deleteProperty get getOwnPropertyDescriptor getPrototypeOf has isExtensible
    ownKeys preventExtensions set setPrototypeOf Symbol.toStringTag`,
  RegExp: `${CONSTRUCTOR} $& $' $+ $1 $2 $3 $4 $5 $6 $7 $8 $9 $_ $\` input lastMatch lastParen leftContext rightContext
    Symbol.species`,
  'RegExp.prototype': `compile constructor dotAll exec flags global hasIndices ignoreCase multiline source sticky test
    toString unicode unicodeSets Symbol.match Symbol.matchAll Symbol.replace Symbol.search Symbol.split`,
  Set: `${CONSTRUCTOR} Symbol.species`,
  'Set.prototype': `add clear constructor delete entries forEach has keys size values Symbol.iterator
    Symbol.toStringTag`,
  String: `${CONSTRUCTOR} fromCharCode fromCodePoint raw`,
  'String.prototype': `anchor at big blink bold charAt charCodeAt codePointAt concat constructor endsWith fixed
    fontcolor fontsize includes indexOf isWellFormed italics lastIndexOf length link localeCompare match matchAll
    normalize padEnd padStart repeat replace replaceAll search slice small split startsWith strike sub substr substring
    sup toLocaleLowerCase toLocaleUpperCase toLowerCase toString toUpperCase toWellFormed trim trimEnd trimLeft
    trimRight trimStart valueOf Symbol.iterator`,
  Symbol: `${CONSTRUCTOR} asyncDispose asyncIterator dispose for hasInstance isConcatSpreadable iterator keyFor match
    matchAll replace search species split toPrimitive toStringTag unscopables`,
  'Symbol.prototype':
    'constructor description toString valueOf Symbol.toPrimitive Symbol.toStringTag',
  WeakMap: CONSTRUCTOR,
  'WeakMap.prototype': 'constructor delete get has set Symbol.toStringTag',
  WeakSet: CONSTRUCTOR,
  'WeakSet.prototype': 'add constructor delete has Symbol.toStringTag',
  '%Iterator%': 'Symbol.iterator',
  '%ArrayIterator%': ITERATOR,
  '%MapIterator%': ITERATOR,
  '%SetIterator%': ITERATOR,
  '%StringIterator%': ITERATOR,
  '%RegExpStringIterator%': ITERATOR,
  '%Generator%': `${ITERATOR} constructor return throw`,
};

/** The names in {@link NATIVE}, by the path of their object. */
export const NATIVE_NAMES: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(NATIVE).map(([path, names]) => [path, words(names)]),
);

function words(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}
