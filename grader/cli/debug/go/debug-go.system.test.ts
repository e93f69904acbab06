import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesOfRelease } from '../../../testing/releases/releases.test-helper.ts';
import { withoutDelve } from './debug-go.test-helper.ts';

const at = filesOfRelease('0.5.0');

it("runs the test with the contract of 0.5.0, and replaces no file of the student's", async () => {
  const [own, written] = [at('go/failing_step_test.go'), at('go/failing_step2_test.go')];
  writeFileSync(own, 'package main\n');
  const debug = (step: string) => withoutDelve(at('go'), '2A.1', '--step', step);
  expect((await debug('1')).stdout).toMatch(/SetTimer.*Role:follower.*PASS.*go install .*dlv/s);
  await debug('2');
  const changed = `${readFileSync(written, 'utf8')}// Mine.\n`;
  expect(changed).toContain('// Event #2');
  writeFileSync(written, changed);
  const stderr = expect.stringContaining('has your own changes');
  expect(await debug('1')).toMatchObject({ exitCode: 2, stderr });
  expect([own, written].map((path) => `${readFileSync(path)}`)).toEqual([
    'package main\n',
    changed,
  ]);
});
