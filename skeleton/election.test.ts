/**
 * An example of a unit test. It fails until you write `handleRequestVoteRequest` in lab 2A.
 *
 * To run it: `npm test election`. Add your own tests here, or in any file whose name ends in `.test.ts`.
 *
 * @module
 */
import { expect, test } from 'vitest';
import type { RequestVoteRequest } from './contract/index.ts';
import { raft } from './raft.ts';
import { envWith, sentBy, stateWith } from './server.test-helper.ts';

test('a follower that has not voted grants its vote', () => {
  // Server a is a follower in term 1. Server b asks for its vote in that term.
  const state = stateWith({ currentTerm: 1, votedFor: null });
  const request: RequestVoteRequest = {
    type: 'RequestVoteRequest',
    from: 'b',
    to: 'a',
    term: 1,
    lastLogIndex: 0,
    lastLogTerm: 0,
  };

  const step = raft.handleRequestVoteRequest(state, request, envWith({ id: 'a' }));

  expect(step.state.votedFor).toBe('b');
  expect(sentBy(step)).toEqual([
    { type: 'RequestVoteResponse', from: 'a', to: 'b', term: 1, voteGranted: true },
  ]);
});
