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

it('keeps any text a text', () => {
  expect(go.call('TakeSnapshot', [3, '`'])).toBe('TakeSnapshot(3, "\\"`\\"")');
  expect(go.of('ServerID', 'é"\r\0\ufeff\ud800😀')).toBe('"é\\"\\r\\u0000\\ufeff\ufffd😀"');
});
