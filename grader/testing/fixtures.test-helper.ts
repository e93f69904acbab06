/** Folders that take long to build. Each is built once in a run of vitest, on first use. Tests get a copy. */
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readFile, rename, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { LONG_MS } from './exam.test-helper.ts';

/** Copies what `kit students --with 2T` writes. Returns what that command has printed. */
export function copyStudentsFolder(to: string): Promise<string> {
  return copy('students', to, async (out) => {
    const { raftLab } = await import('./run.test-helper.ts');
    const { code, text } = await raftLab('kit', 'students', '--out', out, '--with', '2T');
    if (code !== 0) throw new Error(text);
    return text.replaceAll(out, '<folder>');
  });
}

/** Copies the site for everybody, without the API, and with the runs of only one mutant and one weakening. */
export async function copySmallSite(to: string): Promise<void> {
  await copy('site', to, async (out) => {
    const { makeSite } = await import('../publish/site/make.ts');
    await makeSite(out, 'everybody', { mutants: 1, weakenings: 1, hasApi: false });
    return '';
  });
}

type Build = (out: string) => Promise<string>;

/** The process that creates the fixture's folder builds it. The others wait for its file `built`. */
async function copy(name: string, to: string, build: Build): Promise<string> {
  // Watch mode shares nothing, because the sources can change.
  const shared = process.env['RAFT_LAB_BUILT'] ?? (await mkdtemp(join(tmpdir(), 'fixtures-')));
  const at = (path: string): string => join(shared, name, path);
  if ((await mkdir(at(''), { recursive: true })) !== undefined) {
    const ending = await build(at('files')).then(
      (text) => ({ text }),
      (error: Error) => ({ error: error.stack }),
    );
    await writeFile(at('draft'), JSON.stringify(ending));
    await rename(at('draft'), at('built'));
  }
  await vi.waitUntil(() => existsSync(at('built')), LONG_MS);
  const { text, error } = JSON.parse(await readFile(at('built'), 'utf8'));
  if (error !== undefined) throw new Error(`The fixture "${name}" cannot be built: ${error}`);
  await cp(at('files'), to, { recursive: true });
  return text;
}
