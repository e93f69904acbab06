/** The rules that lab 2F's scenarios judge themselves. `grader/checkers/extensions/` has those that hold at every step. */
import { HARMLESS, type Rule } from '../../../grader/index.ts';

export const healthyLeaderStays: Rule = {
  id: 'healthy-leader-stays',
  sentence: 'A leader that a majority hears and answers stays leader.',
  paper: 'dissertation §9.6, §6.2',
  ...HARMLESS.unsettles,
};

export const leaseLasts: Rule = {
  id: 'lease-lasts',
  sentence: 'A follower that has just had any request from its leader denies pre-votes.',
  paper: 'dissertation §9.6, §4.2.3',
  ...HARMLESS.unsettles,
};

export const leaseEnds: Rule = {
  id: 'lease-ends',
  sentence:
    'A follower grants pre-votes once it has heard no leader for the shortest election timeout.',
  paper: 'dissertation §9.6, §4.2.3',
  ...HARMLESS.wastes,
};

export const leaderChecksQuorum: Rule = {
  id: 'leader-checks-quorum',
  sentence: 'A leader steps down if no majority of its configuration answers it.',
  paper: 'dissertation §6.2',
  ...HARMLESS.unsettles,
};

export const transferStopsAppends: Rule = {
  id: 'transfer-stops-appends',
  sentence: 'A leader accepts no command and no configuration during a transfer.',
  paper: 'dissertation §3.10',
  ...HARMLESS.unsettles,
};

export const targetWins: Rule = {
  id: 'target-wins',
  sentence: 'If no message is lost, the target of a transfer wins the next election.',
  paper: 'dissertation §3.10',
  ...HARMLESS.unsettles,
};

export const failedTransferEnds: Rule = {
  id: 'failed-transfer-ends',
  sentence:
    'A leader aborts a transfer after about an election timeout, and accepts commands again.',
  paper: 'dissertation §3.10',
  ...HARMLESS.stalls,
};

export const grantsOfOwnTerm: Rule = {
  id: 'grants-of-own-term',
  sentence: 'A server counts only the pre-votes that were granted for its current term.',
  paper: 'dissertation §9.6 and the handout of lab 2F',
  ...HARMLESS.unsettles,
};
