import { describe, expect, it } from 'vitest';
import { formatsOfOne } from './index.ts';
import type { Results } from './results.ts';
import { context, interrupted, perfect, sample, unloaded } from './samples.test-helper.ts';

/** The text by which each platform shows a failure. A new format needs an entry. */
const RED: Readonly<Record<string, RegExp>> = {
  gradescope: /"status": "failed"/,
  classroom50: /"passed": false/,
  'github-classroom': /^\{"version":1,"status":"fail"/,
  prairielearn: /The grading did not finish/,
  autolab: /"passed":false/,
  check50: /"passed": false/,
  exercism: /^ {2}"status": "fail"/m,
  junit: /<testsuites [^>]*failures="1"/,
  tap: /^not ok 2/m,
  ctrf: /"name": "2A.2 re-election",\s+"status": "failed"/,
  sarif: /"executionSuccessful": false/,
  'step-summary': /The grading did not finish.*❌/s,
};

const ESCAPES =
  '\u001b[2J\u001b[1;31mred\u001b[0m \u001b]0;title\u0007\u009b1Aalert\u0007\u001bc\u202e';

/** A control character, or its notation in JSON, XML, Markdown or a URI. */
const CONTROL = /[^\P{Cc}\n]|\u202e|\\u00[019]|&#(7|27|155|8238);|%1B/u;

describe.each([...formatsOfOne])('%s', (name, format) => {
  function documentOf(results: Results, more: Partial<typeof context> = {}): string {
    const document = format(results, { ...context, ...more });
    return name === 'github-classroom' ? Buffer.from(document, 'base64').toString() : document;
  }

  it('shows an interrupted grading as failed, even if no points are missing', () => {
    const red = RED[name] ?? /an entry in RED/;
    expect(documentOf(interrupted())).toMatch(red);
    expect(documentOf(interrupted(0))).toMatch(red);
    expect(documentOf(perfect())).not.toMatch(red);
  });

  it('offers no replay of a scenario that was not played', () => {
    expect(documentOf(interrupted())).not.toContain('--seed');
  });

  it('has no terminal escapes from messages, names and notes', () => {
    const more = { folder: ESCAPES, notes: new Map([[ESCAPES, ESCAPES]]) };
    for (const results of [sample({ text: ESCAPES, submission: ESCAPES }), unloaded(ESCAPES)]) {
      const document = documentOf(results, more);
      expect(document).not.toMatch(CONTROL);
      expect(document).not.toContain('1;31m');
    }
    if (name !== 'classroom50') expect(documentOf(unloaded(ESCAPES))).toContain('red alert');
  });
});
