import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename, join } from 'node:path';
import timers from 'node:timers/promises';
import { beforeAll, expect, it, vi } from 'vitest';
import { owning } from './folder-lock.ts';
import { newFolder } from './samples.test-helper.ts';

/** Calls back in each pause of the lock, which then takes no time. */
const pause = vi.hoisted(() => vi.fn());
beforeAll(() => {
  const wait = vi.spyOn(timers, 'setTimeout').mockImplementation(async () => pause());
  syncBuiltinESMExports();
  return () => {
    wait.mockRestore();
    syncBuiltinESMExports();
  };
});

const work = async (): Promise<string> => 'done';

/** Returns a folder with a changed copy of a claim of this process, and the file of that claim. */
async function claimed(change: object): Promise<{ folder: string; file: string }> {
  const folder = newFolder();
  const text = await owning(folder, async () =>
    readFileSync(join(folder, `${readdirSync(folder)}`), 'utf8'),
  );
  const file = join(folder, `.lock-${randomUUID()}`);
  writeFileSync(file, JSON.stringify({ ...JSON.parse(text), ...change }));
  pause.mockReset();
  return { folder, file };
}

it('refuses a folder while its owner on another machine renews the claim', async () => {
  const { folder, file } = await claimed({ system: 'other' });
  pause.mockImplementation(() => writeFileSync(file, '{"host":"node7","pid":42,"isOwner":true}'));
  await expect(owning(folder, work)).rejects.toThrow(
    `${folder} is in use by another grading (process 42 on node7)`,
  );
  expect(readdirSync(folder)).toEqual([basename(file)]);
});

it('takes a folder from a silent machine, after a wait', async () => {
  const { folder } = await claimed({ system: 'other' });
  expect(await owning(folder, work)).toBe('done');
  expect(pause).toHaveBeenCalledTimes(100);
  expect(readdirSync(folder)).toEqual([]);
});

it('takes a folder from an ended process at once', async () => {
  const { folder } = await claimed({ pid: 2 ** 30 });
  expect(await owning(folder, work)).toBe('done');
  expect(pause).not.toHaveBeenCalled();
});

it('takes a folder from a process whose id is in use again', async () => {
  const { folder } = await claimed({ start: 'earlier' });
  expect(await owning(folder, work)).toBe('done');
});

it("leaves another program's lock alone", async () => {
  const folder = newFolder();
  writeFileSync(join(folder, '.lock-waf'), 'mine');
  expect(await owning(folder, work)).toBe('done');
  expect(readdirSync(folder)).toEqual(['.lock-waf']);
});

it('tells an owner that it has lost the folder, and leaves no claim after an error', async () => {
  const folder = newFolder();
  const lost = owning(folder, async (checkOwner) => {
    checkOwner();
    rmSync(join(folder, `${readdirSync(folder)}`));
    checkOwner();
  });
  await expect(lost).rejects.toThrow('another grading has taken over');
  await expect(owning(folder, () => Promise.reject(new Error('full')))).rejects.toThrow('full');
  expect(readdirSync(folder)).toEqual([]);
});
