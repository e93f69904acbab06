import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { h } from 'preact';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { LONG_MS, TEST_ALL } from '../all-cases.test-helper.ts';
import { KIT } from '../handout/kit-files.ts';
import { leaksIn } from '../handout/leaks.ts';
import { homeFor } from './home.tsx';
import { makeSite } from './make.ts';
import type { MadePage } from './page.ts';
import { buildSite } from './site.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-lab-site-'));
const everybody = join(folder, 'everybody');
const students = join(folder, 'students');
afterAll(() => rmSync(folder, { recursive: true }));

beforeAll(async () => {
  const some = { mutants: 2, weakenings: 2, hasApi: false };
  await makeSite(everybody, 'everybody', TEST_ALL ? {} : some);
}, LONG_MS);

/** The pages of a site, and the pictures with parts that pages name. */
function pagesOf(site: string): readonly string[] {
  const names = readdirSync(site, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /\.(html|svg)$/.test(name));
}

/** The links and pictures of a site that lead nowhere. */
function deadLinks(site: string): readonly string[] {
  const texts = new Map(
    pagesOf(site).map((name) => [name, readFileSync(join(site, name), 'utf8')]),
  );
  const ids = new Map(
    [...texts].map(([name, text]) => {
      return [name, new Set([...text.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id))];
    }),
  );
  return [...texts].flatMap(([page, text]) =>
    [...text.matchAll(/ (?:href|src)="(?!https?:|data:)([^"#]*)(?:#([^"]*))?"/g)]
      .filter(([, path = '', anchor]) => {
        const target = path === '' ? page : join(dirname(page), decodeURIComponent(path));
        // The playground gets the name of a story.
        if (anchor === undefined || target === 'play.html') return !existsSync(join(site, target));
        return ids.get(target)?.has(decodeURIComponent(anchor)) !== true;
      })
      .map(([link]) => `${page}: ${link}`),
  );
}

describe('the site for everybody', () => {
  it('has the reference, the stories, the specification and the guides', () => {
    const pages = pagesOf(everybody);
    for (const page of [
      'index',
      'reference/election',
      'reference/left-out',
      'service/sessions',
      'stories/figure-8',
      'specification/without',
      'labs/2a',
      'specification/service',
      'labs/2s',
      'labs/3a',
    ]) {
      expect(pages).toContain(`${page}.html`);
    }
  });

  it('has only links that lead somewhere', () => {
    expect(deadLinks(everybody)).toEqual([]);
  });

  it('has every finding in its page', () => {
    const awaits = (page: string): boolean =>
      readFileSync(join(everybody, page), 'utf8').includes('data-awaited');
    expect(pagesOf(everybody).filter(awaits)).toEqual([]);
  });

  it('shows the rule, the mistake, and the run that it causes', () => {
    const page = readFileSync(join(everybody, 'specification/without.html'), 'utf8');
    expect(page).toContain('Disk(i) ==');
    expect(page).toContain('<mark>Nil</mark>');
    expect(page).toContain('href="../runs/without/ForgetsItsVote.html"');
  });

  it.runIf(TEST_ALL)('says where the API begins, and what each module is for', () => {
    const page = readFileSync(join(everybody, 'modules.html'), 'utf8');
    expect(page).toMatch(/Where to begin.*href="[^"]*gradeFolder\.html"/s);
    expect(page).toContain('The contract between a Raft server and everything around it.');
    expect(page).not.toContain('<dd class="tsd-member-summary"></dd>');
  });
});

describe('the site for students', () => {
  it.runIf(TEST_ALL)('has no part of the solution, and no link to one', async () => {
    expect(await makeSite(students, 'students')).toEqual([]);
    expect(deadLinks(students)).toEqual([]);
    expect(existsSync(join(students, 'specification'))).toBe(false);
  });

  it.runIf(TEST_ALL)('is refused if a page quotes the reference', async () => {
    const code = readFileSync(join(KIT, 'reference/election.ts'), 'utf8');
    const planted: MadePage = {
      path: 'notes/planted',
      title: 'Planted',
      text: '',
      render: ({ markdown }) => {
        const __html = markdown(`\`\`\`ts\n${code}\n\`\`\``);
        return h('div', null, h('div', { dangerouslySetInnerHTML: { __html } }));
      },
    };
    const out = join(folder, 'planted');
    await buildSite(out, {
      home: await homeFor('students'),
      parts: [{ title: 'Notes', pages: [planted] }],
      hasApi: false,
    });
    expect(await leaksIn(out, KIT)).toContainEqual({
      file: 'notes/planted.html',
      what: 'code of reference/election.ts',
    });
  });
});
