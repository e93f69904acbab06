import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { GO_SKELETON } from '../../testing/go.test-helper.ts';
import { generatedGo } from './generate.test-helper.ts';

it.each([...generatedGo()])(
  'contract/%s is generated from the contract',
  { tags: 'renew' },
  async (name, input) => {
    const { stdout } = await execa('gofmt', { input, stripFinalNewline: false });
    await expect(stdout).toMatchFileSnapshot(join(GO_SKELETON, 'contract', name));
  },
);
