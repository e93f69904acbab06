import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { usageOf } from './usage.ts';

it.runIf(process.platform === 'linux')(
  'includes children, memory outside the heap, and programs with strange names',
  async () => {
    const script = `
      process.title = 'a) R 1 (b';
      const kept = Buffer.alloc(100_000_000, 1);
      if (process.argv[1] === 'parent') {
        const args = ['-e', process.env.SCRIPT];
        require('node:child_process').spawn(process.execPath, args, { stdio: 'inherit' });
      } else console.log('ready');
      process.stdin.resume();`;
    const child = spawn(process.execPath, ['-e', script, 'parent'], {
      env: { SCRIPT: script },
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    await once(child.stdout, 'data');
    const usage = usageOf(child.pid ?? 0);
    child.stdin.end();
    expect(usage?.memoryMb).toBeGreaterThan(200);
    expect(usage?.memoryMb).toBeLessThan(600);
    expect(usage?.processorMs).toBeGreaterThan(40);
    expect(usage?.processorMs).toBeLessThan(60_000);
    await once(child, 'close');
    expect(usageOf(child.pid ?? 0)).toBeNull();
  },
);
