import { describe, expect, test } from 'vitest';
import type { Custom, Json } from '../../../skeleton/contract/index.ts';
import {
  appended,
  config,
  installed,
  leading,
  log,
  send,
  TraceBuilder,
} from '../traces.test-helper.ts';
import { steadyProperties } from './steady.ts';

function custom(from: string, to: string, term: number, name: string, body: Json = null): Custom {
  return { type: 'Custom', from, to, term, name, body };
}

const verdict = (trace: TraceBuilder): string | null => trace.verdictOf(steadyProperties);
const response = (from: string, granted = true): Custom =>
  custom(from, 'n1', 2, 'PreVoteResponse', { granted });
const request = (lastLogIndex: number, lastLogTerm: number): Custom =>
  custom('n1', 'n2', 2, 'PreVoteRequest', { lastLogIndex, lastLogTerm });

describe('well-formed-bodies', () => {
  const sending = (name: string, body: Json): string | null =>
    verdict(new TraceBuilder().timeout('n1', {}, [send(custom('n1', 'n2', 0, name, body))]));

  test.each<[string, Json, string]>([
    [
      'PreVoteRequest',
      null,
      'body is null; it must be an object with lastLogIndex and lastLogTerm',
    ],
    ['PreVoteRequest', { lastLogIndex: 0, lastLogTerm: -1 }, 'body.lastLogTerm is -1'],
    ['PreVoteResponse', { voteGranted: true }, 'body.granted is missing'],
    ['TimeoutNow', {}, 'body is {}; it must be null'],
    ['TransferLeadership', { to: 2 }, 'body.to is 2'],
    ['Reconfigure', { voters: ['n1'], learners: [1] }, 'body.learners is [1]'],
  ])('names the field of %s %j', (name, body, problem) => {
    expect(sending(name, body)).toContain(`n1 sent an invalid ${name}: ${problem}`);
  });

  test('allows other names and further fields', () => {
    expect(sending('constructor', 1)).toBeNull();
    expect(sending('PreVoteResponse', { granted: false, round: 1 })).toBeNull();
  });
});

describe('election-follows-pre-vote', () => {
  function electionAfter(...messages: readonly Custom[]): TraceBuilder {
    const trace = new TraceBuilder(['n1', 'n2', 'n3', 'n4']).timeout('n1', { currentTerm: 2 }, [
      send(request(0, 0)),
    ]);
    for (const message of messages) trace.deliver(message);
    return trace.timeout('n1', { role: 'candidate', currentTerm: 3 });
  }

  test('tells a plain Raft where to begin', () => {
    const trace = new TraceBuilder().timeout('n1', { role: 'candidate', currentTerm: 1 });
    expect(verdict(trace)).toMatch(/step 1 .* export `extended`/);
  });

  test('allows one election for a majority', () => {
    const trace = electionAfter(response('n2'), response('n3'));
    expect(verdict(trace)).toBeNull();
    expect(verdict(trace.timeout('n1', { currentTerm: 4 }))).toContain('in term 3: none');
  });

  test('counts no duplicate and no denial', () => {
    const trace = electionAfter(response('n2'), response('n2'), response('n3', false));
    expect(verdict(trace)).toContain('in term 2: n2. A majority is 3 of 4');
  });

  test('allows TimeoutNow, unless its term is older', () => {
    expect(verdict(electionAfter(custom('n2', 'n1', 2, 'TimeoutNow')))).toBeNull();
    expect(verdict(electionAfter(custom('n2', 'n1', 1, 'TimeoutNow')))).toContain('no TimeoutNow');
  });
});

describe('a server that is asked for a pre-vote', () => {
  const voter = (): TraceBuilder =>
    new TraceBuilder().boot('n2', { currentTerm: 2, log: log(1, 2) });

  test('compares the logs', () => {
    const granting = (m: Custom): string | null =>
      verdict(voter().deliver(m, {}, [send(response('n2'))]));
    expect(granting(request(2, 2))).toBeNull();
    expect(granting(request(1, 2))).toContain('up-to-date-pre-votes');
    expect(granting(request(3, 1))).toContain('up-to-date-pre-votes');
  });

  test('keeps its vote and its timer', () => {
    const timer = { type: 'setTimer', timer: 'election', ms: 200 } as const;
    expect(verdict(voter().deliver(request(2, 2), { votedFor: 'n1' }))).toContain('set votedFor');
    expect(verdict(voter().deliver(request(2, 2), {}, [timer]))).toContain('election timer');
  });
});

describe('target-has-whole-log', () => {
  const leader = (): TraceBuilder =>
    new TraceBuilder().boot('n1', leading(2, 'n1', { log: [...log(1), config(2, ['n1', 'n2'])] }));
  const sending = (trace: TraceBuilder, to = 'n2'): string | null =>
    verdict(trace.timeout('n1', {}, [send(custom('n1', to, 2, 'TimeoutNow'))]));

  test('needs an acknowledgement of the last entry in this term', () => {
    expect(sending(leader().deliver(appended('n2>n1@2', 2)))).toBeNull();
    expect(sending(leader().deliver(installed('n2>n1@2', 2)))).toBeNull();
    expect(sending(leader().deliver(appended('n2>n1@2', 1)))).toContain('only index 1');
    expect(sending(leader().deliver(appended('n2>n1@1', 2)))).toContain('only index 0');
  });

  test('needs a leader and a voter', () => {
    expect(sending(new TraceBuilder())).toContain('but is a follower');
    expect(sending(leader().deliver(appended('n3>n1@2', 2)), 'n3')).toContain('not a voter');
  });
});
