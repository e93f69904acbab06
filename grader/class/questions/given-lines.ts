/** Reads the code that a course has given its students, so that no question is about it. */
import { join } from 'node:path';
import { bareLine, type SheetOrder } from '../../grade/questions/sheet.ts';
import { listFolder } from '../../sandbox/files/list-folder.ts';
import { readSource } from '../../sandbox/files/source.ts';

/** @param folders - The skeletons and the released solutions. The files of a Raft lie directly in them. */
export async function readGivenLines(
  folders: readonly string[],
): Promise<NonNullable<SheetOrder['givenLines']>> {
  const byFile = new Map<string, readonly string[]>();
  for (const folder of folders) {
    for (const name of await listFolder(folder)) {
      if (!/\.(ts|go)$/.test(name)) continue;
      const { text = '' } = await readSource(join(folder, name));
      const lines = text.split('\n').map(bareLine);
      byFile.set(name, [...new Set([...(byFile.get(name) ?? []), ...lines])]);
    }
  }
  return Object.fromEntries(byFile);
}
