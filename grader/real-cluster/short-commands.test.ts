import { expect, it } from 'vitest';
import { withShortCommands } from './short-commands.ts';

it.each([
  [
    [
      { operation: { type: 'put', key: 'x', value: '1' } },
      { operation: { type: 'get', key: 'y' } },
    ],
    '"x=1, get y"',
  ],
  [[{ type: 'write', operation: { type: 'append', key: 'x', value: '1' } }], '"x+=1"'],
  [[{ type: 'register' }, { type: 'read', key: 'x' }], '"register, read x"'],
  [['noop'], '["noop"]'],
  [[], '"no-op"'],
  [{ requests: [] }, '"no-op"'],
  [[0], '[0]'],
  ['text', '"text"'],
])('the command %j is shown as %s', (command, text) => {
  expect(JSON.stringify({ command }, withShortCommands)).toBe(`{"command":${text}}`);
});
