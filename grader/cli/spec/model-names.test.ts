import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { onDisk } from '../../class/intake/shapes.test-helper.ts';
import { readExtensionWeakenings, readWeakenings } from '../../formal/tla/tlc/models.ts';
import { readRelations } from '../../formal/tla/tlc/steps.ts';
import { findByName } from './model-names.ts';

function folderOf(files: Readonly<Record<string, string>>): string {
  const bytes = Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]);
  return onDisk(Object.fromEntries(bytes));
}

const LARGE = { 'MCLarge.tla': '---- MODULE MCLarge ----\n====\n', 'MCLarge.cfg': 'INIT Init\n' };

it('the default check has a model that only shares its name with a long one of the kit', async () => {
  expect(await findByName(folderOf(LARGE), [], {})).toMatchObject([{ name: 'MCLarge' }]);
});

it('a check of nothing is refused', async () => {
  const copy = folderOf({ ...LARGE, 'MCRaft.tla': '' });
  await expect(findByName(copy, [], {})).rejects.toThrow('has no model of the default check');
  await expect(findByName(copy, [], { weakenings: true })).rejects.toThrow('has no weakenings');
});

it('the tables of a specification may have a byte order mark', async () => {
  const tables = [
    'steps.json',
    'weakenings/weakenings.json',
    'weakenings/extension-weakenings.json',
  ];
  const marked = tables.map((path) => [path, `\uFEFF${readFileSync(`spec/${path}`, 'utf8')}`]);
  const copy = folderOf(Object.fromEntries(marked));
  for (const read of [readRelations, readWeakenings, readExtensionWeakenings])
    expect(await read(copy)).toEqual(await read('spec'));
});
