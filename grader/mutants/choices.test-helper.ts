/** The choices on the page "What the grader accepts", with the variants that choose differently from the reference. */

export interface HandoutChoice {
  /** The first words of the item. */
  readonly item: string;
  readonly variants: readonly string[];
  /** The numbers of the scenarios that the choice touches, by lab. */
  readonly touches: Readonly<Record<string, readonly number[]>>;
}

/** By lab, in the order of that page. */
export const choices: Readonly<Record<string, readonly HandoutChoice[]>> = {
  '2A': [
    {
      item: 'a server replies or stays silent',
      variants: ['silent-refusals', 'pre-vote-stickiness-silent-denials'],
      touches: {
        '2A': [2, 11, 12, 13, 21, 22, 27, 28, 30, 31, 33, 34, 40, 41],
        '2B': [15, 28, 41, 53, 57, 58],
        '2C': [23, 24, 25, 27],
        '2D': [10, 21, 27],
      },
    },
    {
      item: 'your servers use a pre-vote',
      variants: ['pre-vote', 'pre-vote-as-a-candidate'],
      touches: {
        '2A': [
          4, 6, 7, 10, 12, 16, 17, 18, 19, 20, 24, 25, 26, 27, 28, 30, 31, 32, 34, 36, 38, 39, 40,
          41,
        ],
        '2C': [15, 17, 25, 32],
        '2D': [16, 39, 45, 48],
      },
    },
    {
      item: 'a server that hears from a leader ignores candidates',
      variants: ['stickiness', 'refuses-in-its-own-term'],
      touches: {
        '2A': [2, 11, 13, 14, 15, 23, 26, 27, 30, 31, 34, 37, 40, 41],
        '2B': [14, 28, 29, 57, 58],
        '2C': [16, 23, 24, 26, 29],
        '2D': [21],
      },
    },
    {
      item: 'a leader that does not hear from a majority steps down',
      variants: ['check-quorum', 'check-quorum-by-election-timer'],
      touches: {
        '2A': [2, 5, 7, 13, 23, 24, 29, 30, 40, 41],
        '2B': [2, 5, 7, 31, 32, 33, 34, 35, 36, 37, 38, 52, 64],
        '2C': [8, 9],
        '2D': [24, 25, 26],
        '2E': [8, 9, 10, 12, 13, 25, 48],
      },
    },
  ],
  '2B': [
    {
      item: 'when the leader sends new entries',
      variants: ['only-with-heartbeats'],
      touches: {
        '2B': [1, 6, 7, 31, 32, 33, 35, 36, 37, 38, 39, 45, 46, 48, 51, 55, 61, 67, 69],
        '2C': [8, 9, 19, 20],
        '2E': [19, 33],
      },
    },
    {
      item: 'how many entries it sends in one message',
      variants: ['one-entry-a-message', 'whole-log'],
      touches: {
        '2B': [8, 27, 32, 35, 36, 37, 38, 40, 46, 48, 49, 55, 59, 65, 67, 68, 69],
        '2C': [8, 9, 35, 38],
        '2D': [23, 33, 36],
      },
    },
    {
      item: 'whether a new leader begins its term with a `noop`',
      variants: ['noop-at-start', 'noop-with-a-heartbeat'],
      touches: {
        '2B': [1, 27, 30, 31, 33, 34, 35, 37, 38, 39, 42, 47, 55, 67, 69],
        '2C': [8, 9, 17, 30, 36],
        '2D': [20, 23, 33],
      },
    },
    {
      item: 'how far the leader moves `nextIndex` back',
      variants: ['one-back-at-a-time', 'back-to-the-match'],
      touches: { '2B': [4, 8, 9, 27, 36, 40, 49, 64, 65, 67, 68, 69], '2D': [36, 41] },
    },
    {
      item: 'whether a follower acknowledges its `commitIndex`',
      variants: ['acknowledges-its-commit-index'],
      touches: { '2B': [10, 17, 18, 20, 54, 63, 67, 69], '2C': [28], '2D': [40, 47] },
    },
    {
      item: 'whether your servers use a pre-vote',
      variants: ['pre-vote'],
      touches: {
        '2B': [3, 14, 16, 28, 29, 30, 33, 34, 37, 38, 51, 53, 55, 56, 57, 58, 62, 67, 69],
      },
    },
  ],
  '2C': [
    {
      item: 'whether you persist in every step',
      variants: ['always-persists', 'stores-in-every-step'],
      touches: { '2C': [15, 16, 17, 18, 19, 20, 21, 22, 36, 41, 42], '2D': [28, 29, 30] },
    },
    {
      item: 'whether a leader stores its new entries before or after it sends them',
      variants: [
        'sends-before-it-stores',
        'stores-later',
        'stores-at-the-reply',
        'stores-when-it-commits',
        'stores-with-heartbeats',
      ],
      touches: {
        '2C': [1, 3, 5, 8, 9, 10, 19, 20, 21, 29, 30, 31, 36, 37, 38, 39, 42],
        '2D': [6, 7, 20, 29],
        '2E': [13, 23, 25, 38, 39, 44],
      },
    },
    {
      item: 'how a leader finds the index where two logs begin to differ',
      variants: [
        'index-hints',
        'back-to-the-match',
        'halves-and-holds-back',
        'skips-what-it-knows',
      ],
      touches: { '2C': [11, 34, 35, 38], '2D': [37, 41, 46, 50], '2E': [28] },
    },
    {
      item: 'whether you also store `commitIndex`',
      variants: [
        'stores-its-commit-index',
        'recalls-its-commit-index-later',
        'stores-in-every-step',
      ],
      touches: {
        '2C': [1, 5, 8, 9, 19, 22, 28, 30, 36, 37, 39, 42],
        '2D': [6, 7, 28, 29, 30, 45, 47],
        '2E': [13, 23, 25, 38, 40],
      },
    },
  ],
  '2D': [
    {
      item: 'whether a follower installs a snapshot when its log already has all entries',
      variants: [
        'keeps-its-log',
        'skips-what-it-knows',
        'installs-at-its-commit-index',
        'installs-what-it-has',
      ],
      touches: {
        '2D': [8, 11, 12, 14, 17, 28, 32, 34, 35, 43, 47, 49, 52],
        '2E': [30, 42, 43, 46],
      },
    },
    {
      item: 'what a leader sends at each heartbeat while it waits for the reply to a snapshot',
      variants: ['snapshots-now-and-then', 'repeats-snapshots-late'],
      touches: { '2D': [3, 5, 8, 23, 24, 25, 26, 33, 35, 36, 41, 44, 47, 52], '2E': [24, 43] },
    },
    {
      item: 'how you compute positions in the array',
      variants: ['least', 'conversing'],
      touches: { '2D': [9, 13, 14, 15, 19, 20, 21, 33, 37, 38, 40, 42, 43, 46, 49] },
    },
  ],
  '2E': [
    {
      item: 'whether a leader begins its term with a `noop`',
      variants: ['noop-at-start', 'noop-with-a-heartbeat', 'noop-only-on-request'],
      touches: { '2E': [8, 11, 12, 13, 19, 25, 27, 29, 31, 38, 39, 41, 43, 44, 45] },
    },
    {
      item: 'how you keep removed servers from deposing leaders',
      variants: [
        'stickiness',
        'pre-vote-against-removed-servers',
        'pre-vote-stickiness-silent-denials',
      ],
      touches: { '2E': [2, 3, 6, 15, 16, 17, 18, 22, 25, 31, 32, 34, 36, 37, 40, 45, 49] },
    },
    {
      item: 'how a server refuses a candidate',
      variants: ['stickiness', 'refuses-in-its-own-term'],
      touches: { '2E': [17, 22, 32, 39, 49] },
    },
    {
      item: 'whether a new server must catch up',
      variants: ['catches-up-first', 'slow-catch-up-check-quorum'],
      touches: { '2E': [1, 5, 6, 8, 12, 13, 19, 21, 24, 27, 28, 31, 33, 39, 41, 45, 47, 49] },
    },
    {
      item: 'whether a removed leader, before it steps down, tells the others',
      variants: ['announces-its-removal'],
      touches: { '2E': [3, 5, 7, 10, 25, 34, 35, 39, 44, 45, 48, 49] },
    },
  ],
};
