import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { GO_SKELETON, goCopy } from '../../testing/go.test-helper.ts';

it('Encode and Decode keep a value, or say why they cannot', async () => {
  const replace = readFileSync(new URL('values_test.go', import.meta.url), 'utf8');
  const cwd = goCopy([{ file: 'contract/values_test.go', find: '', replace }], GO_SKELETON);
  const { stdout } = await execa('go', ['test', '-vet=off', './contract'], { cwd });
  expect(stdout).toMatch(/^ok/);
});
