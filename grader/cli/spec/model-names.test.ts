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

it.each([
  ['steps.json', '[{ "modules": [] "through": [] }]', 'steps.json: line 1, column 18'],
  ['steps.json', '[{ "modules": "Raft" }]', 'steps.json, row 1, modules: Invalid type'],
  ['weakenings/weakenings.json', '[{ "name": "A" }]', 'row 1, breaks: this field is missing'],
  ['weakenings/weakenings.json', '{}', 'weakenings.json: Invalid type: Expected Array'],
])('a mistake in %s is named: %s', async (file, text, message) => {
  const read = file === 'steps.json' ? readRelations : readWeakenings;
  await expect(async () => read(folderOf({ [file]: text }))).rejects.toThrow(message);
});
