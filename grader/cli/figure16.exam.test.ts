import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { describeSlow } from '../testing/exam.test-helper.ts';

const cwd = mkdtempSync(join(tmpdir(), 'raft-figure16-'));
const script = ['--tsconfig', resolve('tsconfig.json'), resolve('docs/examples/figure16.mts')];
const figure16 = (...args: string[]) =>
  execa(resolve('node_modules/.bin/tsx'), [...script, ...args], { cwd, reject: false });

describeSlow('the example of Figure 16', () => {
  it('draws eleven curves, in which short and random timeouts end the downtime sooner', async () => {
    const { stdout } = await figure16(resolve('reference'), '25');
    const median = (range: string) =>
      Number(new RegExp(`${range} ms: median (\\d+)`).exec(stdout)?.[1]);
    expect(median('25-50')).toBeLessThan(75);
    expect(median('150-175')).toBeGreaterThan(75);
    expect(median('150-175')).toBeLessThan(median('150-150'));
    expect(readFileSync(join(cwd, 'figure16.svg'), 'utf8').match(/points="\d/g)).toHaveLength(11);
  });

  it('prints the verdict of a Raft that cannot be loaded', async () => {
    writeFileSync(join(cwd, 'raft.ts'), 'export const other = 1;');
    const { exitCode, stderr } = await figure16(cwd);
    expect(stderr).toMatch(/Seed 1: .*raft.ts must have/);
    expect(exitCode).toBe(1);
  });
});
