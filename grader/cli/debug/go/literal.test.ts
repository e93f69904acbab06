import { expect, it } from 'vitest';
import { GoLiterals } from './literal.ts';

const go = new GoLiterals();

it('writes a disk, without the fields that Go lacks', () => {
  const log = [{ term: 1, payload: { kind: 'command', command: null }, mine: 1 }];
  const snapshot = { lastIncludedIndex: 2, servers: ['a'], data: { x: 1 } };
  expect(go.of('*PersistentState', { currentTerm: 3, votedFor: null, log, snapshot })).toBe(
    '&contract.PersistentState{CurrentTerm: 3, ' +
      'Log: []contract.LogEntry{{Term: 1, Payload: contract.Payload{Kind: "command", Command: "null"}}}, ' +
      'Snapshot: &contract.Snapshot{LastIncludedIndex: 2, Servers: []contract.ServerID{"a"}, Data: `{"x":1}`}}',
  );
});

it('writes the arguments of a service and a client', () => {
  expect(go.call('Proposed', [1, { accepted: true, index: 2, term: 3 }])).toBe(
    'Proposed("1", contract.ProposalResult{Accepted: true, Index: 2, Term: 3})',
  );
  expect(go.of('RaftStatus', { leaderId: 'a' })).toBe('contract.RaftStatus{LeaderID: "a"}');
  expect(go.call('Call', [{ type: 'cas', expected: '' }])).toBe(
    'Call(contract.Operation{Type: "cas", Expected: &[]string{""}[0]})',
  );
});

it('keeps any text a text', () => {
  expect(go.call('TakeSnapshot', [3, '`'])).toBe('TakeSnapshot(3, "\\"`\\"")');
  expect(go.of('ServerID', 'é"\r\0\ufeff\ud800😀')).toBe('"é\\"\\r\\u0000\\ufeff\ufffd😀"');
});
