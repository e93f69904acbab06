import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../samples.test-helper.ts';
import { DamagedRepository, GitFolder } from './git-folder.ts';
import { Refs } from './refs.ts';

/** Git 2.56 wrote these: one with a tag and two branches, one that moves `main`, and one that deletes `old`. */
const TABLES = [
  'UkVGVAEAEAAAAAAAAAAAAQAAAAAAAAAEcgAAswAjSEVBRAAPcmVmcy9oZWFkcy9tYWluAHlyZWZzL2hlYWRzL21haW4BSIiPrfh25OMx1opdQA53DnZNBZcLGW9sZANIiI+t+Hbk4zHWil1ADncOdk0FlwVqdGFncy9zdWJtaXQvMQJFKVpQAjln2iMt8+4+8NtgMI2Jj0iIj634duTjMdaKXUAOdw52TQWXAAAcAAAzAAJSRUZUAQAQAAAAAAAAAAABAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAASBQpLQ==',
  'UkVGVAEAEAAAAAAAAAAABQAAAAAAAAAFcgAARwB5cmVmcy9oZWFkcy9tYWluAJo7HInWSvvAadVqQTFCPzpU4j8tAAAcAAFSRUZUAQAQAAAAAAAAAAAFAAAAAAAAAAUAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA8PAPAw==',
  'UkVGVAEAEAAAAAAAAAAABgAAAAAAAAAGcgAAMgBwcmVmcy9oZWFkcy9vbGQAAAAcAAFSRUZUAQAQAAAAAAAAAAAGAAAAAAAAAAYAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAWSDP1Q==',
].map((text) => Buffer.from(text, 'base64'));

function refsIn(files: Readonly<Record<string, string | Buffer>>): Refs {
  const folder = join(newFolder(), 'git');
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return new Refs(new GitFolder(folder));
}

function withTables(tables: readonly Buffer[]): Refs {
  return refsIn({
    HEAD: 'ref: refs/heads/.invalid\n',
    'reftable/tables.list': tables.map((_, at) => `${at}.ref\n`).join(''),
    ...Object.fromEntries(tables.map((table, at) => [`reftable/${at}.ref`, table])),
  });
}

it('reads reftables, of which the later ones count', () => {
  const refs = withTables(TABLES);
  expect(
    ['HEAD', 'refs/tags/submit/1', 'refs/heads/old'].map((name) => refs.resolve(name)),
  ).toEqual([
    '9a3b1c89d64afbc069d56a4131423f3a54e23f2d',
    '45295a50023967da232df3ee3ef0db60308d898f',
    null,
  ]);
  expect(withTables(TABLES.slice(0, 1)).resolve('refs/heads/old')).toMatch(/^48888fa/);
});

it('refuses a reftable that is cut short', () => {
  expect(() => withTables(TABLES.map((table) => table.subarray(0, 100)))).toThrow(
    DamagedRepository,
  );
});

it('prefers a single file to packed-refs', () => {
  const [old, now] = ['a'.repeat(40), 'b'.repeat(40)];
  const packed = `# pack-refs\n${old} refs/heads/main\n${old} refs/heads/other\n^${now}\n`;
  const refs = refsIn({ 'packed-refs': packed, 'refs/heads/main': `${now}\n` });
  expect([refs.resolve('refs/heads/main'), refs.resolve('refs/heads/other')]).toEqual([now, old]);
});

it.each(['ref: HEAD', 'ref: ../outside', 'no id'])('a HEAD with "%s" leads nowhere', (text) => {
  expect(refsIn({ HEAD: text, '../outside': 'a'.repeat(40) }).resolve('HEAD')).toBeNull();
});
