import { describe, expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import { sample } from './samples.test-helper.ts';

describe('results are refused', () => {
  it.each([
    [
      'that are not JSON',
      '{',
      /^it is not JSON \(line 1, column \d: .*\); name a file that `raft-lab grade --json` wrote$/,
    ],
    [
      'of another version',
      '{"version": 10}',
      /^its version is 10; this kit reads versions 1 to 9$/,
    ],
    ['without fields', '{"version": 1}', /it must have required property 'submission'$/],
    ['that are no object', '[]', /it must be object$/],
  ])('%s', (_what, text, message) => {
    expect(() => readResults(text)).toThrow(message);
  });

  it('with a field of the wrong type, and the message names it', () => {
    const text = JSON.stringify({ ...sample(), earned: 'all' });
    expect(() => readResults(text)).toThrow(/\/earned must be number$/);
  });
});
