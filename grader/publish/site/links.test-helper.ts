import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The pages of a site, and the pictures with parts that pages name. */
export function pagesOf(site: string): readonly string[] {
  const names = readdirSync(site, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /\.(html|svg)$/.test(name));
}

/** The links and pictures of a site that lead nowhere. */
export function deadLinks(site: string): readonly string[] {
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
        // These fragments name no element: the playground gets the name of a story, and a field describes a view.
        const isView = target === 'play.html' || anchor?.includes('=');
        if (anchor === undefined || isView) return !existsSync(join(site, target));
        return ids.get(target)?.has(decodeURIComponent(anchor)) !== true;
      })
      .map(([link]) => `${page}: ${link}`),
  );
}

/** The pages that still wait for a finding. */
export function unfinishedPages(site: string): readonly string[] {
  return pagesOf(site).filter((page) =>
    readFileSync(join(site, page), 'utf8').includes('data-awaited'),
  );
}
