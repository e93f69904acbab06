/**
 * The test subjects of lab 2T: some public mutants and variants, as minified code.
 *
 * A scenario can expose each of the wrong Rafts by itself, without the properties of the grader. Each of the correct
 * ones is correct in every lab. `test-subjects.system.test.ts` checks both.
 */
import type {
  CorrectRaft,
  TestSubject,
  TestSubjects,
} from '../practice/own-scenarios/test-subjects.ts';
import { codeOf } from './mutation-test.ts';
import { testedRaft } from './tested-rafts.ts';
import { variants } from './variants.ts';

/** Variants: behaviour that the paper leaves open and that hasty tests mistake for a bug. */
const CORRECT = [
  'reference',
  'wide-timers',
  'silent-refusals',
  'stickiness',
  'check-quorum',
  'pre-vote',
  'noop-at-start',
  'only-with-heartbeats',
  'one-entry-a-message',
  'everything-twice',
];

/** Mutants of labs 2A and 2B. Some show up in a simple election; others need a schedule such as Figure 8. */
const WRONG = [
  'votes-for-everybody',
  'counts-a-vote-twice',
  'counts-votes-of-older-terms',
  'half-is-a-majority',
  'same-candidate-is-refused',
  'obeys-an-older-leader',
  'terms-as-text',
  'refused-vote-restarts-the-timer',
  'one-heartbeat-only',
  'every-append-cuts-the-log',
  'stale-tail-stays',
  'term-before-is-not-compared',
  'longest-log-wins',
  'any-log-wins',
  'commits-older-terms-by-counting',
  'commits-one-short-of-a-majority',
  'match-index-outlives-the-term',
  'sorts-indexes-as-text',
  'commits-what-it-is-told',
  'one-lost-request-is-the-last',
];

/** A source map without sources, because students must not see how the reference is organized. */
const NO_MAP = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });

export async function makeSubjects(): Promise<TestSubjects> {
  const rafts = [...CORRECT, ...WRONG].map(async (id): Promise<TestSubject> => {
    const raft = testedRaft(id);
    const code = await codeOf(raft, { minify: true });
    const bundle = { ...code, name: 'subjects', sourceMap: NO_MAP, insertions: [] };
    return { id, kind: raft.kind === 'mutant' ? 'wrong' : 'right', story: raft.story, bundle };
  });
  return { version: 1, rafts: await Promise.all(rafts) };
}

/** The reference and all variants, on which an instructor tests private scenarios. */
export function allCorrectRafts(): readonly CorrectRaft[] {
  return variants.map((raft) => ({
    id: raft.id,
    lacks: raft.lacks,
    isExtended: raft.isExtended === true,
    hasSlowDisk: raft.hasSlowDisk === true,
    code: () => codeOf(raft),
  }));
}
