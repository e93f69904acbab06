import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WAYS_TO_SAVE } from './saves.test-helper.ts';
import { watchSaves } from './saves.ts';

/** Watches a new folder. `saved` does something in it, and expects exactly one more save. */
function watched(prepare = (_folder: string): void => {}) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-lab-watch-'));
  writeFileSync(join(folder, 'log.ts'), '');
  prepare(folder);
  const seen: string[] = [];
  const expected: string[] = [];
  onTestFinished(watchSaves(folder, (file) => seen.push(file)));
  const saved = async (file: string, save: (path: string) => void): Promise<void> => {
    expected.push(file);
    save(join(folder, file));
    await vi.waitFor(() => expect(seen).toEqual(expected), { timeout: 240_000, interval: 5 });
  };
  return { folder, saved };
}

it('each save counts once, however the editor saves, and other files do not count', async () => {
  const { folder, saved } = watched();
  for (const [way, save] of [...Object.entries(WAYS_TO_SAVE), ...Object.entries(WAYS_TO_SAVE)]) {
    for (const other of ['trace.jsonl', '.#log.ts']) writeFileSync(join(folder, other), way);
    await saved('log.ts', (path) => save(path, way));
  }
  await saved('log.ts', rmSync);
});

it('a new folder is watched too', async () => {
  const { folder, saved } = watched();
  mkdirSync(join(folder, 'parts'));
  for (const text of ['1', '22']) {
    await saved(join('parts', 'term.ts'), (path) => writeFileSync(path, text));
  }
});

it('a save without an event counts: behind a link, or in a replaced folder', async () => {
  const target = join(mkdtempSync(join(tmpdir(), 'raft-lab-watch-')), 'term.ts');
  writeFileSync(target, '');
  const { folder, saved } = watched((made) => symlinkSync(target, join(made, 'term.ts')));
  await saved('term.ts', () => writeFileSync(target, '1'));
  await saved('log.ts', (path) => {
    renameSync(folder, `${folder}-old`);
    mkdirSync(folder);
    writeFileSync(path, '1');
  });
  await saved('log.ts', (path) => writeFileSync(path, '22'));
});
