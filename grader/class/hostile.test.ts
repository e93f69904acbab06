import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { beforeAll, expect, it } from 'vitest';
import { TEST_ALL } from '../all-cases.test-helper.ts';
import { buildPrograms, type Programs } from '../grade/build.ts';
import { ResultsDirectory } from './directory.ts';
import { gradeClass } from './grade-class.ts';
import { filesOf, folderOf, gradingOf, newFolder, writeMutant } from './samples.test-helper.ts';

let programs: Programs;
beforeAll(async () => {
  programs = await buildPrograms();
});

/** Something that only the grader may read. */
const SECRET = 'https://professor:password@host';

/** Doubles a text 24 times. Compiled, it has 268 million characters. */
const BOMB = `export enum E { a0 = "${'x'.repeat(16)}", ${Array.from(
  { length: 24 },
  (_, at) => `a${at + 1} = a${at} + a${at}`,
).join()} }`;

/**
 * Files that are added to the reference. A path in quotes is enough to have a file handed in. A text after `+` is added to a
 * file.
 */
const HOSTILE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'bomb-beside': { 'notes.ts': BOMB, 'raft.ts': '+// "./notes.ts"' },
  'bomb-imported': { 'notes.ts': BOMB, 'raft.ts': "+export { E } from './notes.ts';" },
  'slow-to-parse': {
    'notes.ts': `const a = 1; export const x = ${'a<'.repeat(60_000)}a;`,
    'raft.ts': "+export { x } from './notes.ts';",
  },
  'many-names': {
    'notes.ts': `export const names = "${Array.from({ length: 9_000 }, (_, at) => `$$ticks${at}`).join('')}";`,
    'raft.ts': "+export { names } from './notes.ts';",
  },
  'reads-a-secret': { 'raft.ts': '+//# sourceMappingURL=../../secret.txt' },
  'quotes-a-secret': { 'raft.ts': "+import secret from '../../secret.txt'; secret;" },
};

function handIn(folder: string, files: Readonly<Record<string, string>>): void {
  cpSync(folderOf('reference'), folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    const before = text.startsWith('+') ? `${readFileSync(path, 'utf8')}\n` : '';
    writeFileSync(path, `${before}${text.replace(/^\+/, '')}\n`);
  }
}

it('a submission that asks for a secret learns nothing, and the next one is graded', async () => {
  const folder = join(newFolder(), 'class');
  handIn(join(folder, 'mal'), HOSTILE['quotes-a-secret'] ?? {});
  handIn(join(folder, 'zoe'), HOSTILE['reads-a-secret'] ?? {});
  writeFileSync(join(folder, '../secret.txt'), SECRET);
  const out = join(newFolder(), 'results');
  await gradeClass(gradingOf({ folder, out, programs, sandbox: 'process' }));
  for (const content of Object.values(filesOf(out))) expect(content).not.toContain('password');
  const stored = await (await ResultsDirectory.open(out)).readAll();
  expect(stored.map(({ results }) => results.earned)).toEqual([0, 7]);
});

it.runIf(TEST_ALL)(
  'hostile submissions change nothing for the others, and learn nothing',
  async () => {
    const folder = join(newFolder(), 'class');
    handIn(join(folder, 'ada'), {});
    writeMutant(folder, { id: 'zoe', mutant: 'votes-for-everybody' });
    const quiet = join(newFolder(), 'results');
    await gradeClass(gradingOf({ folder, out: quiet, programs }));

    writeFileSync(join(folder, '../secret.txt'), SECRET);
    for (const [id, files] of Object.entries(HOSTILE)) handIn(join(folder, id), files);
    handIn(join(folder, 'link-without-end'), { 'raft.ts': '+// "./contract/data.ts"' });
    const link = join(folder, 'link-without-end/contract/data.ts');
    mkdirSync(dirname(link), { recursive: true });
    rmSync(link, { force: true });
    symlinkSync('/dev/zero', link);
    const long = `${'ü'.repeat(120)}.zip`;
    writeFileSync(join(folder, long), zipSync({ 'raft.ts': new Uint8Array(9) }));

    const out = join(newFolder(), 'results');
    const { faults } = await gradeClass(gradingOf({ folder, out, programs }));
    expect(faults).toEqual([]);
    const all = filesOf(out);
    for (const [name, content] of Object.entries(filesOf(quiet))) {
      if (name.startsWith('submissions/')) expect(all[name]).toBe(content);
    }
    for (const content of Object.values(all)) expect(content).not.toContain('password');
    const stored = await (await ResultsDirectory.open(out)).readAll();
    expect(Object.fromEntries(stored.map(({ id, results }) => [id, results.earned]))).toEqual({
      ada: 7,
      zoe: 4,
      'bomb-beside': 7,
      'bomb-imported': 0,
      'slow-to-parse': 0,
      'many-names': 7,
      'reads-a-secret': 7,
      'quotes-a-secret': 0,
      'link-without-end': 0,
      [stored.at(-1)?.id ?? '']: 0,
    });
  },
);
