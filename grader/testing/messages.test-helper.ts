/** A valid message of each kind that a worker or a reader sends, and the ways to damage one. */
import { isObject } from '../base/objects.ts';

const result = {
  scenario: '2A.1',
  seed: 1,
  verdict: 'wrong',
  rule: { id: 'a', sentence: 'b', paper: 'c', caps: true, reason: 'd' },
  text: 'text',
  server: 's1',
  handler: 'receive',
  since: 2,
  tries: 1,
  virtualMs: 5,
  events: 6,
  messages: 7,
  elections: 1,
  file: 'Specify.tla',
  harmless: ['a'],
  isExcused: true,
  isStalled: true,
};
const quote = [{ line: 1, code: 'a', values: 'b' }];
const steps = [
  { kind: 'step', n: 1, label: 'a', text: 'b', details: ['c'], remarks: ['d'], isFaulty: true },
  { kind: 'facts', text: 'a' },
  { kind: 'remark', text: 'a' },
  { kind: 'table', rows: [['a']] },
  { kind: 'text', lines: ['a'] },
] as const;
const listing = {
  functions: [{ name: 'f', file: 'a.ts', line: 1, code: ['f()'], named: { constructor: 1 } }],
  events: { 1: [{ at: 0, ran: { 1: '' }, skipped: { 2: 1 } }] },
};
const state = {
  lab: '2A',
  turns: 1,
  runs: 1,
  steps: 1,
  isDone: false,
  progress: '',
  proved: ['a'],
  unwritten: ['b'],
};
const focus = { n: 1, cause: 'a', place: 'b', where: 'c', quote, crash: quote };
const problems = [{ file: 'raft.ts', line: 1, message: 'a' }];
const error = { text: 'a', where: 'raft.ts:1', verdict: 'crashed', problems };

/** The messages of a worker, each with the kind of job that it answers. The job is for 2A.1 with seed 1. */
export const WORKER_MESSAGES = [
  ['play', { kind: 'alive', isCopying: true }],
  ['play', { kind: 'calling', handler: 'receive' }],
  ['play', { kind: 'fault', text: 'a', isKit: true, isEndless: true }],
  ['play', { kind: 'played', result }],
  ['record', { kind: 'recorded', result }],
  ['survey', { kind: 'surveyed', result, lab: '2A' }],
  ['replay', { kind: 'replayed', result, isSame: true, lines: ['a'] }],
  [
    'explain',
    {
      kind: 'explained',
      result,
      steps: 1,
      forbidden: ['a'],
      actions: { constructor: 1 },
      beyond: { b: 1 },
    },
  ],
  ['search', { kind: 'searched', result, steps, listing, schedule: 'a', shortTrace: 'b', state }],
  [
    'describe',
    {
      kind: 'described',
      result,
      steps,
      keySteps: [{ kind: 'sentence', text: 'b' }],
      code: ['c'],
      focus,
      listing,
      earlier: [{ rule: 'a', text: 'b', code: ['c'], quote, steps }],
      explanation: ['d'],
      shortTrace: 'e',
      trace: 'f',
      hash: 'g',
    },
  ],
] as const;

export const READER_MESSAGES = [
  { kind: 'refused', error },
  { kind: 'fault', text: 'a' },
  { kind: 'wants', file: 1 },
] as const;

/** The outputs of a reader, by the names of their tasks. */
export const TASK_OUTPUTS = {
  bundle: {
    bundle: {
      name: 'a',
      code: 'b',
      sourceMap: 'c',
      insertions: [
        [1, 2, 3],
        [1, 2, 3, 'a'],
      ],
      sources: { 'raft.ts': 'a' },
    },
    notes: ['a'],
  },
  'check trace': {
    facts: {
      scenario: '2A.1',
      seed: 1,
      events: 2,
      broken: 'a',
      text: 'b',
      since: 1,
      isWhole: true,
    },
  },
  'validate trace': true,
  'explain trace': { isAllowed: true, lines: ['a'] },
  open: {
    folder: 'a',
    notes: ['b'],
    hasUnusedFiles: true,
    hasSkippedUpload: true,
    hash: 'c',
    code: [['raft.ts', 'YQ==']],
    problem: { ...error, reason: 'd' },
  },
  'take fingerprints': ['a'],
} as const;

/** One part of a message, such as `.result.seed`. */
export interface MessagePart {
  readonly path: string;
  readonly value: unknown;
  /** Returns the whole message with another value in this place. */
  replace(other: unknown): unknown;
}

/** Lists a value and all values in it. */
export function partsOfMessage(value: unknown): readonly MessagePart[] {
  const inner = Object.entries(isObject(value) ? value : {}).flatMap(([key, child]) =>
    partsOfMessage(child).map((part) => ({
      path: `.${key}${part.path}`,
      value: part.value,
      replace: (other: unknown) =>
        Object.assign(structuredClone(value) ?? {}, { [key]: part.replace(other) }),
    })),
  );
  return [{ path: '', value, replace: (other) => other }, ...inner];
}
