/**
 * Splits a file of a skeleton (a "chapter") into its declarations, so that a model solution can replace single
 * functions. It works for TypeScript and for Go.
 *
 * It needs no parser, because the files are formatted: a blank line before an unindented line always separates two
 * declarations.
 */

/** A top-level function, constant or type. */
export interface ChapterDeclaration {
  readonly name: string;
  /** The doc comment, without its stars or slashes. */
  readonly comment: string;
  /** The lines at the end of the comment that name the work of a later lab, such as `Lab 2C: persist.` */
  readonly pointers: readonly string[];
  readonly code: string;
}

/** A file without its imports. */
export interface SkeletonChapter {
  readonly header: string;
  readonly declarations: readonly ChapterDeclaration[];
}

/** A doc comment at the start of a text: one with stars in TypeScript, or consecutive `//` lines in Go. */
const DOC_COMMENT = /^(?:\/\*\*.*?\*\/\n|(?:\/\/[^\n]*\n)+)/s;
/** The start of a file: its doc comment in TypeScript, or everything up to `package main` in Go. */
const HEADER = /^(?:\/\*\*.*?\*\/\n|(?:\/\/[^\n]*\n|\n)*package main\n)/s;
/** The start of a declaration, such as `export function vote` or `func (s *Server) vote`. The group is the name. */
const NAME = /^(?:export )?(?:function|func(?: \(.*?\))?|const(?: \()?|interface|type)\s+(\w+)/;
/** The end of a stub's comment, which tells the student what to write. */
const TASK = /(Write this in lab|^Lab \w+:).*/ms;
/** A line such as `Lab 2C: persist.` */
const POINTER = /^Lab (\w+): .*$/gm;

export function parseChapter(text: string): SkeletonChapter {
  const header = HEADER.exec(text)?.[0] ?? '';
  return { header, declarations: declarationsIn(text.slice(header.length)) };
}

/** Returns the declarations of a text without a header. */
export function declarationsIn(text: string): readonly ChapterDeclaration[] {
  const blocks = text.trim().split(/\n\n(?=\S)/);
  return blocks.filter((block) => !block.startsWith('import ')).map(parseDeclaration);
}

/**
 * Applies the declarations of a file in `labs/solutions/` to a chapter.
 *
 * Each replaces the declaration of the same name. A new one follows the change before it. New ones at the top come
 * before the first declaration that is replaced, or at the end if there is none.
 */
export function withChanges(
  chapter: SkeletonChapter,
  changed: readonly ChapterDeclaration[],
): SkeletonChapter {
  const declarations = [...chapter.declarations];
  const placeOf = (name: string): number =>
    declarations.findIndex((declaration) => declaration.name === name);
  const firstKnown = changed.map(({ name }) => placeOf(name)).find((place) => place !== -1);
  let placeForNew = firstKnown ?? declarations.length;
  for (const change of changed) {
    const place = placeOf(change.name);
    const old = declarations[place];
    if (old === undefined) declarations.splice(placeForNew, 0, merged(change));
    else declarations[place] = merged(change, old);
    placeForNew = placeOf(change.name) + 1;
  }
  return { ...chapter, declarations };
}

/** Returns the declarations as text. It leaves out each line such as `Lab 2C: persist.` whose lab is solved. */
export function bodyOf(
  { declarations }: SkeletonChapter,
  solved: readonly string[],
  docComment = starComment,
): string {
  const texts = declarations.map(({ comment, pointers, code }) => {
    const unsolved = pointers.filter(
      (line) => !solved.some((lab) => line.startsWith(`Lab ${lab}:`)),
    );
    return `${docComment(paragraphs(comment, unsolved.join('\n')))}${code}\n`;
  });
  return texts.join('\n');
}

/**
 * Returns the changed declaration, with the old comment in front of its own. The old comment loses the stub's task.
 * Lines such as `Lab 2C: persist.` move to `pointers`.
 */
function merged(change: ChapterDeclaration, old?: ChapterDeclaration): ChapterDeclaration {
  return {
    ...change,
    comment: paragraphs(old?.comment.replace(TASK, '') ?? '', change.comment.replace(POINTER, '')),
    pointers: [...(old?.pointers ?? []), ...(change.comment.match(POINTER) ?? [])],
  };
}

function parseDeclaration(block: string): ChapterDeclaration {
  const doc = DOC_COMMENT.exec(block)?.[0] ?? '';
  const code = block.slice(doc.length);
  const name = NAME.exec(code)?.[1];
  if (name === undefined) throw new Error(`Expected a declaration, but found:\n${block}`);
  const withoutDelimiters = doc.replace(/^\/\*\*|\*\/\n$/g, '');
  // Removes the ` * ` or `// ` in front of each line.
  const comment = withoutDelimiters.replace(/^(?: \*|\/\/) ?/gm, '');
  return { name, comment: comment.trim(), pointers: [], code };
}

function paragraphs(...texts: readonly string[]): string {
  return texts
    .map((text) => text.trim())
    .filter((text) => text !== '')
    .join('\n\n');
}

/** Formats a text as a doc comment of TypeScript. */
function starComment(text: string): string {
  if (text === '') return '';
  if (!text.includes('\n')) return `/** ${text} */\n`;
  const lines = text.split('\n').map((line) => ` * ${line}`.trimEnd());
  return ['/**', ...lines, ' */\n'].join('\n');
}
