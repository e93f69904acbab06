/**
 * The extreme values of all labs. Code that is correct for ordinary values can fail for these, on any path that a value
 * takes. The tests of `raft/extreme-commands.ts` and `service/extreme-data.ts` check that each value takes each path.
 *
 * The handouts must allow every value, and state every size.
 */
import type { Json, ServerId } from '../../skeleton/contract/index.ts';

/** More entries or calls than the usual limits of a batch, a buffer or a counter, such as 64, 1,000 and 1,024. */
export const MANY = 1_030;

/** A term that fits neither 16 bits nor a signed integer of 32 bits. */
export const LARGE_TERM = 3_000_000_000;

/** A text whose length does not fit 16 bits. */
export const LONG_TEXT = 'long'.repeat(17_000);

/** A text whose length fits 16 bits in units of UTF-16, but not in bytes of UTF-8. */
export const WIDE_TEXT = '\u00e9\u65e5\u{1f6f6} '.repeat(7_000);

/** A text that fits a batch of 32 KB once, but not twice. */
export const MEDIUM_TEXT = 'long'.repeat(5_000);

/** Names of servers with the usual separators. The first contains the second, and they differ only after a colon. */
export const ADDRESSES: readonly ServerId[] = [
  '[::1]:70',
  '[::1]:7',
  'a.b:1/c',
  'a,b|c',
  'a b-c_d',
];

/** Pairs of keys that a careless store confuses with each other, with its own data, or with inherited properties. */
export const CONFUSABLE_KEYS: readonly (readonly [string, string])[] = [
  ['constructor', 'toString'],
  ['__proto__', 'hasOwnProperty'],
  ['', ' '],
  ['k', 'K'],
  ['1', '01'],
  ['a', 'a.b'],
  ['c1', 'sessions'],
  ['a:b', 'a,b=c/d|e'],
  ['null', 'undefined'],
  ['\u00e9', 'e\u0301'],
];

/**
 * Strings that careless code takes for a missing value, a number, JSON or a separator. They are ASCII, so a scenario can
 * append them: `append` returns a length, which Go counts in bytes and JavaScript in units of UTF-16.
 */
export const MISLEADING_STRINGS: readonly string[] = [
  '',
  '0',
  '00',
  'null',
  'undefined',
  'false',
  ' a ',
  'A',
  '{"a":1}',
  'a:b,c=d|e\n',
  '$&\\',
  '<a>',
];

/** Strings that change if an encoding and its decoding do not match, or if they are cleaned like a path. */
const ENCODED_STRINGS: readonly string[] = [
  `"it's"`,
  '\\n\\u0041\\\\',
  'a\r\n\tb',
  'a\0\x7f',
  '/%41+/../*',
  'a/b',
  'a//b',
  '2026-01-01T00:00:00.000Z',
  '\ufeff\u2028\u00ff\ufffd',
  // The last characters of Unicode. Half of a surrogate pair is not Unicode, and Go's libraries would replace it.
  '\u{10ffff}\uffff\u{1f6f6}',
];

/** The strings of a few characters, each once. */
export const SHORT_STRINGS: readonly string[] = [
  ...new Set([...CONFUSABLE_KEYS.flat(), ...MISLEADING_STRINGS, ...ENCODED_STRINGS]),
];

/** The keys and values of a service. */
export const EXTREME_STRINGS: readonly string[] = [...SHORT_STRINGS, WIDE_TEXT, LONG_TEXT];

/** Commands that look like the content of a log entry. */
export const LIKE_PAYLOADS: readonly Json[] = [
  { kind: 'config', servers: ['nobody'] },
  { kind: 'noop' },
];

/**
 * The sandbox lets no Raft return a field named `__proto__`. A field named `toString` would make a harmless line that
 * prints a command throw an error.
 */
const FIELD_NAMES = SHORT_STRINGS.filter((name) => name !== '__proto__' && name !== 'toString');

/** The values that are not strings: each kind of JSON, and the short strings as elements and as names of fields. */
export const JSON_KINDS: readonly Json[] = [
  null,
  false,
  true,
  0,
  0.1 + 0.2,
  -1e-7,
  1e21,
  Number.MAX_SAFE_INTEGER,
  [],
  {},
  [null, [[], {}], { none: null }],
  JSON.parse(`${'['.repeat(40)}${']'.repeat(40)}`),
  ...LIKE_PAYLOADS,
  SHORT_STRINGS,
  Object.fromEntries(FIELD_NAMES.map((name, place) => [name, place])),
];

/** The short commands of a Raft. */
export const SHORT_VALUES: readonly Json[] = [...JSON_KINDS, ...SHORT_STRINGS];

/**
 * Long and short commands in turn. If a batch has a limit of up to 128 KB, some long one does not fit into it, although
 * the next one would. The last two are equal.
 */
export const LONG_AND_SHORT: readonly string[] = [
  ...[MEDIUM_TEXT, MEDIUM_TEXT, WIDE_TEXT, LONG_TEXT].flatMap((long) => [long, 'short']),
  'short',
];
