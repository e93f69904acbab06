import { cpSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../sandbox/root.ts';
import { codeIn } from './code.ts';

function folderWith(files: Record<string, string>, hasStubs = false): string {
  const folder = mkdtempSync(join(tmpdir(), 'code-'));
  for (const name of hasStubs ? ['kv.ts', 'service'] : []) {
    cpSync(join(ROOT, 'skeleton', name), join(folder, name), { recursive: true });
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const IN_GO = { 'kv/kv.go': 'package main' };

it.each<[string, Record<string, string>, boolean, string, string[]]>([
  ['in Go beside a Raft in TypeScript', { 'raft.ts': '', ...IN_GO }, false, 'kv/kv.go', []],
  ['in TypeScript beside a Raft in Go', { 'raft.go': '' }, true, 'kv.ts', []],
  ['in Go beside the stubs of the skeleton', IN_GO, true, 'kv/kv.go', []],
  [
    'in TypeScript once a stub is changed',
    { ...IN_GO, 'service/store.ts': 'x' },
    true,
    'kv.ts',
    ['kv/kv.go'],
  ],
])('finds the service %s', (_, files, hasStubs, file, ignored) => {
  expect(codeIn(folderWith(files, hasStubs), 'kv.ts')).toMatchObject({
    exists: true,
    file,
    ignored,
  });
});

it.each([
  ['raft.go', 'kv/kv.go'],
  ['raft.ts', 'kv.ts'],
  ['raft.wasm', 'kv.ts'],
])('expects the missing service beside %s in %s', (raft, file) => {
  expect(codeIn(folderWith({ [raft]: '' }), 'kv.ts')).toMatchObject({ exists: false, file });
});

it('remarks on a stray copy in the package of the service', async () => {
  const text = 'package main\nfunc main() {}\n';
  const { compiler } = codeIn(folderWith({ 'kv/kv.go': text, 'kv/kv copy.go': text }), 'kv.ts');
  expect(await compiler?.notes()).toEqual([expect.stringMatching(/^kv.kv copy.go was left out/)]);
});
