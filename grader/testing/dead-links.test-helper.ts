import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LINK } from '../publish/handout/links.ts';

/** The links of the Markdown files among these paths that lead to no file, or to no heading. */
export function deadMarkdownLinks(folder: string, paths: readonly string[]): readonly string[] {
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  return paths
    .filter((path) => path.endsWith('.md'))
    .flatMap((page) =>
      [...read(page).matchAll(LINK)]
        .filter(([, , , to = '', anchor]) => {
          const target = to === '' ? page : join(dirname(page), to);
          if (!existsSync(join(folder, target))) return true;
          // The site gives anchors to the definitions of a module.
          if (anchor === undefined || !target.endsWith('.md')) return false;
          return !anchorsOf(read(target)).includes(anchor);
        })
        .map(([link]) => `${page}: ${link}`),
    );
}

/** The anchors that GitHub gives to the headings of a page. */
function anchorsOf(text: string): readonly string[] {
  return [...text.matchAll(/^#+ (.*)/gm)].map(
    ([, heading = '']) =>
      `#${heading
        .toLowerCase()
        .replace(/[^\w -]/g, '')
        .replaceAll(' ', '-')}`,
  );
}
