import { expect, it } from 'vitest';
import { onDisk } from '../../class/intake/shapes.test-helper.ts';
import { obsoleteFiles } from './upgrade.ts';

it("an update deletes the old helpers of lab 2T, but no student's file of the same name", async () => {
  const own = { 'labs/puppets.ts': new Uint8Array() };
  const old = { ...own, 'labs/old-names.ts': new Uint8Array() };
  expect(await obsoleteFiles(onDisk(old))).toEqual(expect.arrayContaining(Object.keys(old)));
  expect(await obsoleteFiles(onDisk(own))).not.toContain('labs/puppets.ts');
});
