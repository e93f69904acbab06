import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeFiles } from '../../output/folder.ts';
import { readFiles, unzipped } from './files.ts';
import { isBuilt } from './students.ts';
import { updateFiles } from './update.ts';

/** Updates a file twice. */
async function updated(path: string, old: string, ofKit: string) {
  const out = mkdtempSync(join(tmpdir(), 'update-'));
  await writeFiles(out, new Map([[path, old]]));
  const notes = await updateFiles(out, new Map([[path, ofKit]]));
  await updateFiles(out, new Map([[path, ofKit]]));
  const files = await readFiles(out);
  const archives = [...files].filter(([name]) => name.endsWith('.zip'));
  const saved = archives.map(
    ([, zip]) => `${Buffer.from(unzipped(Buffer.from(zip)).get(path) ?? '')}`,
  );
  return { text: `${files.get(path)}`, notes: notes.join('\n'), saved };
}

it.each(['.gitignore', '.gitattributes'])('keeps the own lines of %s', async (path) => {
  const { text } = await updated(path, '\uFEFFout/\r\n# mine\r\ngröße/', 'out/\nnew/\n');
  expect(text).toBe('new/\nout/\r\n# mine\r\ngröße/');
});

it('keeps own scripts and packages, with the versions of the kit', async () => {
  const own = { scripts: { mine: 'a' }, devDependencies: { prettier: '3', vitest: '3' } };
  const ofKit = '{ "devDependencies": { "vitest": "4" } }';
  const { text, notes } = await updated('package.json', JSON.stringify(own), ofKit);
  expect(JSON.parse(text)).toEqual({ ...own, devDependencies: { prettier: '3', vitest: '4' } });
  expect(notes).toContain('npm install');
});

it('saves an obsolete file before it deletes it', async () => {
  const out = mkdtempSync(join(tmpdir(), 'update-'));
  await writeFiles(
    out,
    new Map([
      ['old.go', 'mine'],
      ['same.go', 'kit'],
    ]),
  );
  await updateFiles(out, new Map([['same.go', 'kit']]), ['old.go', 'same.go', 'missing.go']);
  const files = await readFiles(out);
  expect([...files.keys()]).toEqual([expect.stringMatching(/\.zip$/), 'same.go']);
  const [zip = ''] = files.values();
  expect([...unzipped(Buffer.from(zip))]).toEqual([['old.go', new TextEncoder().encode('mine')]]);
});

it.each(['README.md', 'tsconfig.json', 'package.json'])('saves a replaced %s', async (path) => {
  const notes = expect.stringMatching(/^Replaced 1 file .*replaced-\w+\.zip\.$/);
  expect(await updated(path, 'mine', '{}\n')).toEqual({ text: '{}\n', saved: ['mine'], notes });
});

it("saves a user's files in the grader's folder, but not the old grader", async () => {
  const out = mkdtempSync(join(tmpdir(), 'update-'));
  const mine = ['grader/engine/notes.txt', 'grader/engine/votes.ts'];
  const all = [...mine, 'grader/engine/commands.mjs', 'grader/engine/server.mjs.gz'];
  await writeFiles(out, new Map(all.map((path) => [path, 'old'])));
  await updateFiles(out, new Map(), all, isBuilt);
  const [zip = ''] = (await readFiles(out)).values();
  expect([...unzipped(Buffer.from(zip)).keys()]).toEqual(mine);
});
