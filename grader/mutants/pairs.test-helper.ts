/** For tests of the cap: Rafts with both an unsafe and a harmless bug. */
import { capFinderOf } from './cap.test-helper.ts';
import { killersFirst } from './killers.ts';
import { labOf } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { mutantWith } from './rafts.test-helper.ts';

interface PairRow {
  /** The scenarios that catch the unsafe mutant alone. Its pairs play these. */
  readonly scenarios: readonly string[];
  /** Harmless mutants that fail one of these scenarios, and leave the cap in place. */
  readonly capped?: readonly string[];
  /** Harmless mutants that keep the run from its unsafe step, mostly by a stall. */
  readonly escapes?: readonly string[];
}

/** By unsafe mutant. Few scenarios catch these, so a second bug hides them most easily. */
const PAIRS: Readonly<Record<string, PairRow>> = {
  'falsy-vote': {
    scenarios: ['2A.9'],
    capped: [
      'no-vote-for-oneself-counted',
      'vote-is-never-free-again',
      'names-as-text',
      'deaf-to-a-newer-leader',
      'deaf-to-terms-in-append-answers',
      'append-answers-echo-the-term',
      'candidate-ignores-the-winner',
      'timeouts-are-all-the-same',
      'heartbeat-does-not-restart-the-timer',
      'heartbeats-are-too-rare',
      'one-heartbeat-only',
      'broadcast-stops-early',
      'asks-one-server-after-the-other',
      'leader-stands-again',
      'answers-every-answer',
    ],
    escapes: ['needs-a-strictly-better-log', 'voter-raises-the-term'],
  },
  'term-and-index-in-one-number': {
    scenarios: ['2B.28'],
    capped: [
      'candidate-names-its-commit-index',
      'applies-one-commit-late',
      'refuses-below-its-commit-index',
    ],
  },
  'entry-terms-in-sixteen-bits': {
    scenarios: ['2B.69'],
    capped: [
      'pre-votes-of-old-terms-are-dropped',
      'refuses-below-its-commit-index',
      'commit-stops-at-an-older-term',
      'commits-when-all-have-it',
      'leader-does-not-count-itself',
      'match-index-starts-at-the-end',
      'commits-only-its-whole-log',
      'heartbeats-carry-nothing',
      'hint-is-the-end',
      'never-goes-back',
      'retries-one-too-far-ahead',
      'commit-index-never-in-heartbeats',
      'one-lost-request-is-the-last',
      'next-index-runs-ahead',
      'next-index-falls-below-one',
      'reaches-back-sixty-four-entries',
      'stale-rejection-sticks',
      'applies-one-commit-late',
      'asked-server-restarts-its-timer',
      'command-postpones-the-heartbeats',
      'alone-it-never-commits',
      'stores-ahead-of-the-commit-by-a-window',
      'inherited-entries-fill-the-window',
      'idle-leader-repairs-nobody',
      'commits-only-the-last-entry',
      'same-request-gets-no-answer',
      'deposed-by-a-refused-candidate-sleeps',
      'deposed-by-a-refused-append-sleeps',
      'newer-term-restarts-the-timer',
    ],
    escapes: ['candidate-names-its-commit-index', 'next-index-stays', 'answers-acknowledgements'],
  },
  'counts-answers-of-older-terms': {
    scenarios: ['2B.33'],
    capped: ['candidate-names-its-commit-index', 'one-lost-request-is-the-last'],
    escapes: [
      'commit-stops-at-an-older-term',
      'match-index-starts-at-the-end',
      'never-goes-back',
      'needs-a-hint',
      'applies-one-commit-late',
    ],
  },
  'numbers-as-names': {
    scenarios: ['2B.60'],
    capped: ['one-lost-request-is-the-last', 'applies-one-commit-late'],
  },
  'commits-to-its-own-end': {
    scenarios: ['2B.17'],
    capped: ['refuses-below-its-commit-index', 'applies-one-commit-late'],
  },
  'equal-commands-are-one': {
    scenarios: ['2B.61'],
    capped: ['next-index-stays', 'command-postpones-the-heartbeats'],
    escapes: ['commit-index-never-in-heartbeats', 'applies-one-commit-late'],
  },
  'only-the-first-of-a-batch-is-compared': {
    scenarios: ['2B.11'],
    capped: ['applies-one-commit-late'],
  },
  'acknowledges-the-leader-commit': {
    scenarios: ['2B.17'],
    capped: ['refuses-below-its-commit-index', 'applies-one-commit-late'],
  },
  'applies-before-it-persists': {
    scenarios: ['2C.36'],
    capped: ['comes-back-as-candidate'],
    escapes: ['alone-it-stores-no-term', 'no-timer-after-a-restart'],
  },
  'stored-term-in-sixteen-bits': {
    scenarios: ['2C.42'],
    capped: [
      'term-of-a-refused-append-not-persisted',
      'term-of-a-refused-vote-not-persisted',
      'term-of-a-vote-answer-not-persisted',
      'term-of-an-append-answer-not-persisted',
      'no-timer-after-a-restart',
      'applies-sixty-four-at-most',
    ],
  },
  'takes-part-of-a-snapshot-for-all': {
    scenarios: ['2D.38'],
    capped: ['last-applied-stays-behind-the-snapshot'],
  },
  'install-keeps-one-batch': {
    scenarios: ['2D.49'],
    capped: ['keeps-the-log', 'last-applied-stays-behind-the-snapshot'],
  },
  'snapshot-term-in-sixteen-bits': {
    scenarios: ['2D.52'],
    capped: [
      'installs-for-old-leaders',
      'last-term-outlives-the-log',
      'never-sends-a-snapshot',
      'sends-the-snapshot-one-too-late',
      'answer-means-nothing',
      'newer-term-in-the-answer-is-missed',
      'far-behind-means-snapshot',
      'indexes-in-thirty-two-bits',
      'term-of-a-snapshot-answer-not-persisted',
      'late-snapshot-gets-no-answer',
      'late-snapshot-is-denied',
      'next-index-stays-under-the-snapshot',
      'commit-index-in-32-bits',
      'search-for-a-term-runs-below-the-snapshot',
      'deposed-by-a-snapshot-answer-sleeps',
      'deposed-by-a-snapshot-sleeps',
      'no-timer-after-a-snapshot',
      'empty-log-waits-for-a-leader',
    ],
    escapes: ['last-applied-stays-behind-the-snapshot', 'walks-through-its-whole-history'],
  },
  'skipped-entries-count-for-the-commit': {
    scenarios: ['2D.32'],
    escapes: ['last-applied-stays-behind-the-snapshot'],
  },
  'snapshot-persisted-before-term': {
    scenarios: ['2D.28'],
    escapes: ['last-applied-stays-behind-the-snapshot'],
  },
  'snapshot-index-in-sixteen-bits': {
    scenarios: ['2D.52'],
    capped: [
      'installs-for-old-leaders',
      'last-term-outlives-the-log',
      'sends-the-snapshot-one-too-late',
      'answer-means-nothing',
      'newer-term-in-the-answer-is-missed',
      'far-behind-means-snapshot',
      'indexes-in-thirty-two-bits',
      'walks-through-its-whole-history',
      'term-of-a-snapshot-answer-not-persisted',
      'late-snapshot-gets-no-answer',
      'late-snapshot-is-denied',
      'next-index-stays-under-the-snapshot',
      'commit-index-in-32-bits',
      'search-for-a-term-runs-below-the-snapshot',
      'deposed-by-a-snapshot-answer-sleeps',
      'deposed-by-a-snapshot-sleeps',
      'no-timer-after-a-snapshot',
      'empty-log-waits-for-a-leader',
    ],
    escapes: ['last-applied-stays-behind-the-snapshot', 'never-sends-a-snapshot'],
  },
  'proves-itself-once': {
    scenarios: ['2E.13'],
    capped: ['leaves-a-change-open'],
    escapes: ['no-entry-of-its-own', 'talks-to-the-first-servers'],
  },
  'sends-snapshot-with-latest-servers': {
    scenarios: ['2E.43'],
    escapes: ['talks-to-the-first-servers', 'follows-no-stranger', 'no-snapshot-without-itself'],
  },
};

export const pairs = Object.entries(PAIRS).flatMap(
  ([id, { scenarios, capped = [], escapes = [] }]) =>
    [...capped, ...escapes].map((other) => {
      const [unsafe, harmless] = [mutantWith(id), mutantWith(other)];
      return {
        unsafe,
        harmless,
        raft: paired(unsafe, harmless),
        scenarios,
        escapes: escapes.includes(other),
      };
    }),
);

export const isUnsafe = ({ breaksSafety, losesData }: Mutant) => breaksSafety ?? losesData ?? false;

/** A Raft with both bugs, and the id of the first. */
export function paired(unsafe: Mutant, harmless: Mutant): Mutant {
  return { ...harmless, ...unsafe, edits: [...new Set([...unsafe.edits, ...harmless.edits])] };
}

/**
 * The broken rule that caps the lab of a mutant; `null` if there is none.
 *
 * @param only - The scenarios to play. Default: all but those that the specification judges, which never caps.
 */
export async function cappingRule(
  mutant: Mutant,
  only?: readonly string[],
): Promise<string | null> {
  const ruleIn = await capFinderOf(mutant, labOf(mutant));
  for (const scenario of killersFirst(mutant)) {
    if (!(only?.includes(scenario.id) ?? !scenario.isSpecified)) continue;
    const rule = ruleIn(scenario);
    if (rule !== null) return rule;
  }
  return null;
}
