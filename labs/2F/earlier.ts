/** The scenarios of labs 2A to 2E that lab 2F plays again. */
import type { Scenario } from '../../grader/index.ts';
import { earlier } from '../shared/extended/earlier.ts';

export const earlierLabs: readonly Scenario[] = [
  ...earlier(
    { id: '2F.30', name: 'earlier-elections', title: 'The layers keep the rules of elections' },
    {
      '2A': [
        6, 7, 8, 9, 10, 13, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 30, 31, 36, 37, 38,
      ],
      '2D': [48],
    },
  ),
  ...earlier(
    {
      id: '2F.31',
      name: 'earlier-logs',
      title: 'The layers keep the rules of logs, restarts and snapshots',
    },
    {
      '2B': [16, 28, 29, 41, 42, 43, 53, 56, 57, 58, 60, 62],
      '2C': [5, 15, 16, 22, 23, 25, 27, 31, 32, 36, 40],
      '2D': [7, 10, 16, 17, 20, 21, 26, 27, 39, 45, 48, 51],
    },
  ),
  ...earlier(
    { id: '2F.32', name: 'earlier-changes', title: 'The layers keep the rules of membership' },
    { '2E': [3, 7, 10, 14, 15, 16, 17, 18, 22, 24, 25, 32, 34, 35, 38, 40, 41, 44, 46] },
  ),
];
