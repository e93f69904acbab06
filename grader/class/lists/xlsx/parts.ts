/** The XML files in a workbook, and the links between them (ECMA-376, part 2). */
import { posix } from 'node:path';
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { decodeText } from '../../../base/decode.ts';
import type { HandedInFile } from '../../intake/handed-in.ts';

export interface PartLink {
  readonly id: string | undefined;
  /** Such as `worksheet` or `styles`. */
  readonly type: string;
  readonly path: string;
}

/** Returns the root element of a file, if it exists. The case of a path does not matter. */
export async function partAt(
  files: readonly HandedInFile[],
  path: string | undefined,
): Promise<XmlElement | null> {
  const file = files.find((one) => one.path.toLowerCase() === path?.toLowerCase());
  return file === undefined ? null : parseXml(decodeText(await file.read()).trim()).root;
}

/** @param path - The file in which the links start; empty for the whole workbook. */
export async function linksOf(
  files: readonly HandedInFile[],
  path: string,
): Promise<readonly PartLink[]> {
  const { dir, base } = posix.parse(path);
  const links = await partAt(files, posix.join(dir, '_rels', `${base}.rels`));
  return below(links, 'Relationship').map(({ attributes }) => ({
    id: attributes['Id'],
    type: posix.basename(attributes['Type'] ?? ''),
    path: posix.resolve('/', dir, attributes['Target'] ?? '').slice(1),
  }));
}

/** Returns the elements at a path of names, whatever prefix their namespace has. */
export function below(parent: XmlElement | null, ...names: readonly string[]): XmlElement[] {
  if (parent === null) return [];
  const [name, ...rest] = names;
  if (name === undefined) return [parent];
  return parent.children.flatMap((child) =>
    child instanceof XmlElement && child.name.replace(/^.*:/, '') === name
      ? below(child, ...rest)
      : [],
  );
}

export function isSet(element: XmlElement | undefined, attribute: string): boolean {
  return /^(1|true)$/.test(element?.attributes[attribute] ?? '');
}
