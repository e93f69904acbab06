import { expect, it } from 'vitest';
import { withShortRequests } from './key-service.ts';

it.each([
  [
    [
      { operation: { type: 'put', key: 'x', value: '1' } },
      { operation: { type: 'get', key: 'y' } },
    ],
    '"x=1, get y"',
  ],
  [['noop'], '["noop"]'],
  [[null], '[null]'],
  ['text', '"text"'],
])('the command %j is shown as %s', (command, text) => {
  expect(JSON.stringify({ command }, withShortRequests)).toBe(`{"command":${text}}`);
});
