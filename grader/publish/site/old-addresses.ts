/** Keeps the addresses of pages that were renamed, or merged into another page. */
import { posix } from 'node:path';
import { htmlPage } from '../../viewer/bundles/html-page.ts';
import type { FileMap } from '../handout/files.ts';
import type { PageHead } from './page.ts';

/** The old path, the new path, and the section there. */
const MOVED = [
  ['decisions/0018-book', 'decisions/0018-site', ''],
  ['labs/service-trace-format', 'labs/trace-format', '#the-trace-of-a-service'],
  ['reference/left-out', 'reference/pre-vote', ''],
  ['teaching/class-options', 'teaching/class-grading', ''],
  ['teaching/github-classroom', 'teaching/autograders', '#github'],
  ['teaching/regrading', 'teaching/class-grading', '#disputes'],
  ['teaching/results-folder', 'teaching/class-grading', '#the-results-folder'],
  ['teaching/rubric', 'teaching/course', '#rubric'],
  ['teaching/schedule', 'teaching/course', '#schedule'],
  ['teaching/solutions', 'teaching/course', '#policy-on-solutions'],
] as const;

/** Returns a redirect for each old address that leads to one of these pages. */
export function redirectsTo(pages: readonly PageHead[]): FileMap {
  const redirects = MOVED.flatMap(([old, path, section]) => {
    const title = pages.find((page) => page.path === path)?.title;
    if (title === undefined) return [];
    const to = `${posix.relative(posix.dirname(old), path)}.html${section}`;
    const head = [`<meta http-equiv="refresh" content="0; url=${to}">`];
    const body = [`<a href="${to}">This page has moved.</a>`];
    return [
      [`${old}.html`, htmlPage({ title, policy: "default-src 'none'", head, body })] as const,
    ];
  });
  return new Map(redirects);
}
