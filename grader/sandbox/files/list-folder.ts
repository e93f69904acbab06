/** Lists a folder without the files that the operating system has left in it. */
import { readdirSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { isSystemFile } from './system-files.ts';

export async function listFolder(folder: string, { recursive = false } = {}): Promise<string[]> {
  return (await readdir(folder, { recursive })).filter((path) => !isSystemFile(path));
}

export function listFolderSync(folder: string, { recursive = false } = {}): string[] {
  return readdirSync(folder, { recursive, encoding: 'utf8' }).filter((path) => !isSystemFile(path));
}
