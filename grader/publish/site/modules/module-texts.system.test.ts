import { posix } from 'node:path';
import MarkdownIt from 'markdown-it';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { tlaParser } from '../../../formal/tla/load.ts';
import { definitionsIn } from '../../../viewer/spec/definitions.ts';
import { kitText } from '../../handout/kit-files.ts';
import { reference } from '../chapters/chapters.ts';
import { referenceService } from '../chapters/service-chapters.tsx';
import { splitIntoSections } from '../html/sections.ts';
import type { SitePage } from '../page.ts';
import { weakeningsIn } from '../plan.ts';
import { specification } from '../specification.tsx';
import { modulePage } from './module-page.tsx';

const { pages } = await specification(await weakeningsIn({ audience: 'everybody', hasApi: false }));
const chapters = (await reference([])).pages;
const modules = pages.flatMap((page) =>
  'render' in page && /\.(tla|cfg)$/.test(page.file ?? '')
    ? [[page.file ?? '', page] as const]
    : [],
);
const { unescapeAll } = new MarkdownIt().utils;

function render(page: SitePage | undefined): string {
  if (page === undefined || !('render' in page)) throw new Error('no generated page');
  return renderToString(page.render({ toRoot: '../', markdown: (text) => text }));
}

const pageAt = (name: string) => render(pages.find(({ path }) => path === `specification/${name}`));
const all = (html: string, pattern: RegExp) =>
  [...html.matchAll(pattern)].map(([, one = '']) => one);
const visibleText = (html: string) =>
  html.replace(/<[^>]*>/g, '').replace(/&#?\w+;/g, (entity) => unescapeAll(entity));

describe.each(modules)('the page of %s', (file, page) => {
  it('has every line of the file, in order', async () => {
    // Titles change their case and lose their full stop, and the browser numbers a list.
    const squeezed = (text: string) => text.toLowerCase().replace(/[\s`.]/g, '');
    const shown = squeezed(visibleText(render(page).replace(/<nav.*?<\/nav>/s, '')));
    let end = 0;
    for (const line of (await kitText(file)).split('\n')) {
      if (/^(----|====|\(\*\*\*)/.test(line)) continue;
      for (const part of line.replace(/^\(\*( \d+\.)?|\*\)$/g, '').split('\\*')) {
        const start = shown.indexOf(squeezed(part), end);
        expect(start, line).not.toBe(-1);
        end = start + squeezed(part).length;
      }
    }
  });

  it('has each definition unchanged, under an anchor of its name', async () => {
    const html = render(page);
    const code = all(html, /<pre class="tla">(.*?)<\/pre>/gs)
      .map(visibleText)
      .join('\n');
    const ids = all(html, / id="([^"]+)"/g);
    for (const [name, { text }] of definitionsIn(await kitText(file))) {
      expect(ids).toContain(name);
      expect(code).toContain(text);
    }
    expect(ids).toEqual([...new Set(ids)]);
    expect(code).not.toMatch(/^(\\\*|\(\*)/m);
  });

  it('gives the search each definition with its body', async () => {
    const sections = splitIntoSections('', file, render(page));
    for (const [name, { text }] of definitionsIn(await kitText(file))) {
      const body = text.slice(text.indexOf('==')).replace(/\s+/g, ' ').trim();
      expect(sections.find(({ url }) => url === `#${name}`)?.text, name).toContain(body);
    }
  });
});

it.each(modules.filter(([file]) => file.endsWith('.tla')))(
  'keeps the syntax tree of %s on a phone',
  async (file, page) => {
    const parse = await tlaParser();
    const listings = all(render(page), /<pre class="tla">(.*?)<\/pre>/gs).join('\n');
    const narrow = listings.replace(/<span data-narrow="(\s+)"><span>\s+<\/span><\/span>/g, '$1');
    const [wideTree, narrowTree] = [listings, narrow].map((html) => {
      const { units } = parse(`---- MODULE M ----\n${visibleText(html)}\n====`, file);
      return JSON.stringify(units, (key, value) => (key === 'at' ? undefined : value));
    });
    expect(narrow).not.toContain('data-narrow');
    expect(narrowTree).toBe(wideTree);
  },
);

it('keeps the addresses of the modules', () => {
  const further = 'logs core proof link steadylink jointlink disklink atomicstore service ideallog';
  const names = ['raft', 'raftproperties', ...further.split(' ').map((name) => `${name}-tla`)];
  expect(modules.map(([, { path }]) => posix.basename(path))).toEqual(
    expect.arrayContaining(names),
  );
});

it('has a page for each file of the reading order, and a link to it in the guide', async () => {
  const [order = ''] = /^1\. .*?\n\n/ms.exec(await kitText('spec/README.md')) ?? [];
  const files = [...new Set(all(order, /`([\w/]+\.\w+)`/g))];
  expect(files).toHaveLength(7);
  for (const file of files) {
    expect(order).toContain(`[\`${file}\`](${file})`);
    expect(pages).toContainEqual(expect.objectContaining({ file: `spec/${file}` }));
  }
  expect(order).toContain('](../reference/raft.ts)');
  expect(chapters).toContainEqual(expect.objectContaining({ file: 'reference/raft.ts' }));
  const followed = ['raft'];
  for (const name of followed) {
    if (name !== 'proof') followed.push(...all(pageAt(name), /Next: <a href="(.*?)\.html"/g));
  }
  const shown = followed.map((name) => pages.find(({ path }) => path === `specification/${name}`));
  const titles = files
    .filter((file) => !file.endsWith('.json'))
    .map((file) => posix.basename(file));
  expect(shown.slice(0, -1).map((page) => page?.title)).toEqual(titles);
});

describe('the page of Raft.tla', () => {
  it('lists its sections', () => {
    const html = pageAt('raft');
    const listed = all(html, /<li><a href="#([^"]+)"/g);
    expect(listed).toHaveLength(12);
    expect(listed).toEqual(all(html, /<h2 id="([^"]+)"/g));
    expect(html).toContain('>7. Election</h2> <small>(Sections 5.2, 5.4.1)</small>');
  });

  it('links each action to its handler, and the handler back', async () => {
    const rows = [...(await kitText('spec/comparison.md')).matchAll(/^\| `(\w+)\(.*?\| `(\w+)`/gm)];
    expect(rows).toHaveLength(12);
    const html = pageAt('raft');
    const listed = all(html, /<a class="action" href="#(\w+)"/g);
    expect(listed.toSorted()).toEqual(rows.map(([, action]) => action).toSorted());
    for (const [, action, handler] of rows) {
      const passage = html
        .split('<div class="passage')
        .find((one) => one.includes(`id="${action}"`));
      const [chapter] = all(
        passage ?? '',
        new RegExp(`href="\\.\\./(.*?)\\.html#${handler}"`, 'g'),
      );
      const rule = render(chapters.find(({ path }) => path === chapter))
        .split('<section')
        .find((one) => one.includes(`<h2 id="${handler}"`));
      expect(rule).toContain(`href="../specification/raft.html#${action}"`);
    }
  });
});

it('links each quote of the specification in a chapter to its definition', async () => {
  const shown = [...chapters, ...(await referenceService()).pages].filter(
    (page) => 'render' in page,
  );
  const captions = shown.flatMap((page) =>
    all(render(page), /<figcaption>(The specification.*?)<\/figcaption>/g),
  );
  expect(captions.join()).toContain('RequestPreVotes in RaftSteady.tla');
  const htmlOf = new Map(modules.map(([, page]) => [page.path, render(page)]));
  for (const caption of captions) {
    const [, path = '', name] = /href="\.\.\/(.*?)\.html#(\w+)"/.exec(caption) ?? [];
    expect(htmlOf.get(path)?.includes(` id="${name}"`), caption).toBe(true);
  }
});

it('links a name to the module that defines it, and a wrong operator to its weakening', () => {
  const html = pageAt('weakenings-tla');
  expect(html).toContain('<a href="raft.html#LastTerm">LastTerm</a>');
  expect(html).toContain('href="without.html#ForgetsItsVote"');
});

describe('a comment', () => {
  function shown(...lines: string[]): string {
    const text = `---- MODULE M ----\n${lines.join('\n')}\nEntries == 1\n====\n`;
    const module = { name: 'M', file: 'spec/M.tla', path: 'specification/m', text };
    return render(modulePage(module, { modules: [module], links: [], next: undefined }));
  }

  it('links a definition, but not the first word of a sentence', () => {
    expect(shown('\\* Entries stay. See Entries, `after` and votedFor.')).toContain(
      '<p>Entries stay. See <code><a href="#Entries">Entries</a></code>, <code>after</code> and <code>votedFor</code>.',
    );
  });

  it('stays text', () => {
    expect(shown('\\* <b> & *c*')).toContain('<p>&lt;b> &amp; *c*');
  });

  it('keeps its paragraphs, lists and formulas', () => {
    const lines = ['One', 'two.', '', '1. A', '   b.', '2. C', '', 'So:', '  x => y'];
    const html = shown(...lines.map((line) => `(* ${line} *)`));
    expect(html.replace(/\s+/g, ' ')).toContain(
      '<p>One two. </p><ol><li>A b. </li><li>C </li></ol><p>So: </p><pre> x => y </pre>',
    );
  });
});
