import { describe, expect, it } from 'vitest';
import { AUDIENCES } from './audience.ts';
import { gradescope } from './gradescope.ts';
import { formatsOfOne } from './index.ts';
import { redactFor } from './redact.ts';
import { context, partlyLoaded } from './samples.test-helper.ts';
import { sarif } from './sarif.ts';
import { testResults, unplayable } from './test-result.ts';

const errors = {
  raft: 'raft.ts:1: Expected identifier',
  module: 'IsQuorum cannot be evaluated (Specify.tla, line 2, column 20): syntax error',
  service: 'kv.ts:24: there is no such file',
};
const results = partlyLoaded(errors);

describe.each([1, null])('with the first seed %s', (firstSeed) => {
  describe.each(AUDIENCES)('the audience %s', (audience) => {
    const shown = redactFor(audience, { ...results, firstSeed });
    const about = { ...context, audience };

    // The result of Classroom 50 has no texts. Its students read the summary of the step.
    const formats = [...formatsOfOne].filter(([name]) => name !== 'classroom50');
    it.each(formats)('sees each error in %s', (name, format) => {
      const document = format(shown, about);
      const text = name === 'github-classroom' ? atob(document) : document;
      for (const error of ['Expected identifier', errors.module, 'there is no such file']) {
        expect(text).toContain(error);
      }
    });

    it('sees each error at once in Gradescope', () => {
      expect(JSON.parse(gradescope(shown, about)).output.split('\n').slice(-3)).toEqual([
        `Labs 2A, 2B cannot be graded: ${errors.raft}`,
        `Lab 2S has an error: ${errors.module}`,
        `Lab 3A cannot be graded: ${errors.service}`,
      ]);
    });

    it('gets no command for a trace, because nothing has run', () => {
      expect(
        testResults(shown, about)
          .map(({ text }) => text)
          .join(),
      ).not.toContain('--trace');
    });

    it('keeps the points of a module with an error', () => {
      expect(unplayable({ labs: shown.labs.filter(({ id }) => id === '2S') })).toBe(null);
    });
  });
});

it('SARIF has each error once, in its file', () => {
  const places = sarif(results, context).match(
    /[\w.]+(?="\s*},\s*"region)|(?<="startLine": ?)\d+/g,
  );
  expect(places).toEqual(['raft.ts', '1', 'Specify.tla', '2', 'kv.ts', '24']);
});
