import { describe, expect, it } from 'vitest';
import { OPEN, TAKE_FINGERPRINTS } from '../class/intake/reader-tasks.ts';
import {
  partsOfMessage,
  READER_MESSAGES,
  TASK_OUTPUTS,
  WORKER_MESSAGES,
} from '../testing/messages.test-helper.ts';
import { BUNDLE } from './bundle-task.ts';
import type { RunJob } from './jobs.ts';
import { parseMessage } from './message-schemas.ts';
import { parseReaderMessage } from './reader-messages.ts';
import { CHECK_TRACE } from './trace-check.ts';
import { EXPLAIN_TRACE, VALIDATE_TRACE } from './trace-file.ts';
import { parseWorkerMessage } from './worker-message.ts';

type Sample = readonly [name: string, message: unknown, parse: (message: unknown) => unknown];

const TASKS = [BUNDLE, CHECK_TRACE, VALIDATE_TRACE, EXPLAIN_TRACE, OPEN, TAKE_FINGERPRINTS];
const SAMPLES: readonly Sample[] = [
  ...WORKER_MESSAGES.map(([kind, message]): Sample => {
    const job = { kind, scenario: '2A.1', seed: 1 } as RunJob;
    return [`${message.kind} of a worker`, message, (value) => parseWorkerMessage(value, job)];
  }),
  ...READER_MESSAGES.map(
    (message): Sample => [`${message.kind} of a reader`, message, parseReaderMessage],
  ),
  ...TASKS.map(
    ({ name, output }): Sample => [
      name,
      Reflect.get(TASK_OUTPUTS, name),
      (value) => parseMessage(output, value),
    ],
  ),
];

/** The parts without which a message is still of use. An invalid one is dropped. */
const DROPPED =
  /\.(listing|state|sources|harmless|isExcused|isStalled|isCopying|isKit|isEndless)\b/;
/** The texts that only the size of a frame limits. */
const UNLIMITED = /\.state\.|\.insertions\.|^searched.*\.steps\./;
const OF_EACH_TYPE = ['text', 1, true, [], {}];
const HUGE = 'x'.repeat(100_000_000);

const typeOf = (value: unknown): string => (Array.isArray(value) ? 'array' : typeof value);

describe.each(SAMPLES)('the message "%s"', (name, message, parse) => {
  const parts = partsOfMessage(message);

  it('keeps all its parts, and drops unknown fields', () => {
    const parsed = partsOfMessage(parse(message));
    const leaves = (all: typeof parts) =>
      Object.fromEntries(
        all
          .filter(({ value }) => typeof value !== 'object')
          .map(({ path, value }) => [path, value]),
      );
    expect(leaves(parsed)).toEqual(leaves(parts));
    if (typeOf(message) === 'object')
      expect(parse(Object.assign({ extra: 1 }, message))).not.toHaveProperty('extra');
  });

  it('lets no value of another type pass, also no array as a record', () => {
    for (const { path, value, replace } of parts) {
      for (const other of OF_EACH_TYPE.filter((one) => typeOf(one) !== typeOf(value))) {
        const parsed = parse(replace(other));
        if (DROPPED.test(path))
          expect(
            partsOfMessage(parsed).find((part) => part.path === path)?.value,
            path,
          ).not.toEqual(other);
        else expect(parsed, `${path} = ${JSON.stringify(other)}`).toBeNull();
      }
    }
  });

  it('lets no huge text pass', () => {
    const texts = parts.filter(
      ({ path, value }) => typeof value === 'string' && !UNLIMITED.test(name + path),
    );
    const passing = texts.filter(({ replace }) =>
      partsOfMessage(parse(replace(HUGE))).some(({ value }) => value === HUGE),
    );
    expect(passing.map(({ path }) => path)).toEqual([]);
  });
});
