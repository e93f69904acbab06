import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { expect, it, vi } from 'vitest';
import { wrongRaftLines } from './submission/demo-run.ts';

it('the README quotes the failure report of the demo', async () => {
  vi.stubEnv('NO_COLOR', '1');
  const lines = (await wrongRaftLines()) ?? [];
  vi.unstubAllEnvs();
  const report = lines.slice(lines.indexOf('') + 1).join('\n');
  expect(report).toContain('The shortest run that breaks this rule: 2 steps');
  expect(readFileSync('README.md', 'utf8')).toContain(`\`\`\`text\n${report}\n\`\`\``);
});

it('the demo fits on one screen', async () => {
  const demo = execa({ env: { NO_COLOR: '1' } })`npm run demo`;
  const lines = (await demo).stdout.split('\n');
  expect(lines).toContain('  Total: 500 of 500 points');
  expect(lines.length).toBeLessThanOrEqual(45);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});
