import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { GO_SKELETON, goCopy } from '../../testing/go.test-helper.ts';

it('Encode and Decode keep a value, or say why they cannot', async () => {
  const tests = ['values_test.go', 'generated_values_test.go'].map((name) => ({
    file: `contract/${name}`,
    find: '',
    replace: readFileSync(new URL(name, import.meta.url), 'utf8'),
  }));
  const env = { NODE: process.execPath, SEED: process.env['RAFT_LAB_TEST_SEED'] ?? '1' };
  const cwd = goCopy(tests, GO_SKELETON);
  const { stdout } = await execa('go', ['test', '-vet=off', './contract'], { cwd, env });
  expect(stdout).toMatch(/^ok/);
});
