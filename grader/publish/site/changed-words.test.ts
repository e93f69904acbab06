import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { changedWords } from './changed-words.tsx';
import { RulePair } from './without-page.tsx';

const htmlOf = (...args: Parameters<typeof changedWords>) =>
  changedWords(...args).map((text) => renderToString(h('p', null, text)).slice(3, -4));

it.each([
  ['a + b >= c', 'a + b > c', ['a + b <mark>>=</mark> c', 'a + b <mark>></mark> c']],
  ['f(x) /\\ g(y)', 'f(x)', ['f(x) <mark>/\\ g(y)</mark>', 'f(x)']],
  ['a\n  b', 'a b', ['a\n  b', 'a b']],
  ['', 'x<y', ['', '<mark>x&lt;y</mark>']],
])('marks the difference between %j and %j', (before, after, expected) => {
  expect(htmlOf(before, after)).toEqual(expected);
});

it('a replacement gets the name of its rule, and keeps its alignment', () => {
  const rule = 'Fits(m) == /\\ m.term = 1\n           /\\ m.ok';
  const replacement = 'FitsNothing(m) == /\\ m.term = 2\n                  /\\ m.ok';
  const html = renderToString(h(RulePair, { rule, replacement }));
  expect(html).toContain(rule.replace('1', '<mark>1</mark>'));
  expect(html).toContain(rule.replace('1', '<mark>2</mark>'));
});
