import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readModule } from './module-file.ts';

const TEXT = '---- MODULE Specify ----\n\\* §5.2\n====\n';

async function read(write: (path: string) => void): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-module-'));
  write(join(folder, 'Specify.tla'));
  const module = await readModule(folder, 'Specify.tla');
  return typeof module === 'string' ? module : `${module.verdict}: ${module.message}`;
}

it.each([
  ['a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['CRLF', Buffer.from(TEXT.replaceAll('\n', '\r\n'))],
  ['CR', Buffer.from(TEXT.replaceAll('\n', '\r'))],
  ['UTF-16', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
])('a module with %s has the same text', async (_, bytes) => {
  expect(await read((path) => writeFileSync(path, bytes))).toBe(TEXT);
});

it.each<[string, (path: string) => void]>([
  ['crashed: there is no Specify.tla', () => {}],
  ['crashed: Specify.tla: this is not a regular file', (path) => mkdirSync(path)],
  ['crashed: Specify.tla: this is not text', (path) => writeFileSync(path, 'PK\0\0')],
  ['crashed: Specify.tla: the file has 196 KB', (path) => writeFileSync(path, ' '.repeat(200_000))],
])('%s', async (start, write) => {
  expect((await read(write)).slice(0, start.length)).toBe(start);
});
