import { expect, it } from 'vitest';
import { fileOf } from '../class/intake/exports.test-helper.ts';
import { onDisk } from '../class/intake/shapes.test-helper.ts';
import { raftLab } from '../testing/run.test-helper.ts';

const out = onDisk(fileOf('notes.txt', 'mine'));

it("the students' folder is not written into a folder with files", async () => {
  const { code, text } = await raftLab('kit', 'students', '--out', out);
  expect(text).toBe(`error: ${out} is not an empty folder. Name a new folder.\n`);
  expect(code).toBe(2);
});

it("an update needs a students' folder", async () => {
  const { code, text } = await raftLab('kit', 'students', '--out', out, '--update');
  expect(text).toMatch(/is not a students' folder\. To make one, leave out --update\.\n$/);
  expect(code).toBe(2);
});
