/** Turns the pages of the site into TypeDoc documents. */
import { dirname, join } from 'node:path';
import {
  type CommentDisplayPart,
  DocumentReflection,
  normalizePath,
  type ProjectReflection,
} from 'typedoc';
import { ROOT } from '../../grade/root.ts';
import { kitText } from '../handout/kit-files.ts';
import type { SitePage } from './page.ts';

/** A link or a picture with a relative path. */
const LINK = /(!?)\[([^\]]*)\]\((?!https?:)([^)#\s]+)(?:#([^)\s]+))?\)/g;

/** The search shows pages before the types and functions of the API. */
const PAGE_BOOST = 10;

export async function addDocuments(
  project: ProjectReflection,
  pages: readonly SitePage[],
): Promise<ReadonlyMap<DocumentReflection, SitePage>> {
  const documents = new Map<DocumentReflection, SitePage>();
  for (const page of pages) {
    const document = new DocumentReflection(page.title, project, [], {});
    const path = 'source' in page ? normalizePath(join(ROOT, page.source)) : undefined;
    document.relevanceBoost = PAGE_BOOST;
    project.registerReflection(document, undefined, path);
    project.addChild(document);
    documents.set(document, page);
  }
  const sources = new Set(pages.flatMap((page) => ('source' in page ? [page.source] : [])));
  for (const [document, page] of documents) {
    document.content =
      'source' in page
        ? partsOf(await kitText(page.source), {
            page: page.source,
            sources,
            project,
          })
        : [{ kind: 'text', text: page.text }];
  }
  return documents;
}

interface LinkTargets {
  /** The path of the page with the links. */
  readonly page: string;
  /** The paths of all pages. */
  readonly sources: ReadonlySet<string>;
  readonly project: ProjectReflection;
}

/** Points Markdown links at the site's pages. A link to a file outside the site becomes plain text. */
function partsOf(text: string, { page, sources, project }: LinkTargets): CommentDisplayPart[] {
  const parts: CommentDisplayPart[] = [];
  let end = 0;
  for (const { index, 0: whole, 1: mark, 2: label = '', 3: to = '', 4: anchor } of text.matchAll(
    LINK,
  )) {
    parts.push({ kind: 'text', text: text.slice(end, index) });
    end = index + whole.length;
    const path = join(dirname(page), to);
    if (mark === '' && !sources.has(path)) {
      parts.push({ kind: 'text', text: label });
      continue;
    }
    const { target } = project.files.registerAbsolute(normalizePath(join(ROOT, path)));
    parts.push(
      { kind: 'text', text: `${mark}[${label}](` },
      { kind: 'relative-link', text: to, target, targetAnchor: anchor },
      { kind: 'text', text: ')' },
    );
  }
  return [...parts, { kind: 'text', text: text.slice(end) }];
}
