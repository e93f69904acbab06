import { expect, it } from 'vitest';
import { withPaperLinks } from './paper-links.ts';

it('links a citation in the text of a page', () => {
  expect(withPaperLinks('<p>Votes (§5.2) &amp; more</p>')).toBe(
    '<p>Votes (<a href="https://raft.github.io/raft.pdf#page=5">§5.2</a>) &amp; more</p>',
  );
});

it.each([
  '<a href="figure-8.html"><b>Figure 8</b></a>',
  '<pre><code>// §5.2</code>\n§5.3</pre>',
  '<h2>Figure 8</h2>',
  '<iframe title="a > b, Figure 8"></iframe>',
])('leaves %s alone', (html) => {
  expect(withPaperLinks(html)).toBe(html);
});
